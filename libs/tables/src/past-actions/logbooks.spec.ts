import { preview } from './reading.fixture';

const list = (headings: string, ...rows: string[]) => [`Date;What;${headings}`, ...rows].join('\n2025-10-14;');

it.each([
  [['Van;1', 'Van;2', 'Van (2);3'], 'Van: Alder 1 | Van (3): Alder 2 | Van (2): Alder 3'],
  [['van(2);3', 'Van;1', 'Van;2'], 'van(2): Alder 3 | Van: Alder 1 | Van (3): Alder 2'],
])('The rows %j of one day get different titles', async (rows, shares) => {
  expect(await preview(list('Alder €', ...rows))).toMatchObject({ isReady: true, shares: shares.split(' | ') });
});

it.each([
  [80, []],
  [20, ['MISMATCH:METER']],
])('A use of %d minutes from 8:00 to 9:20 raises the questions %j', async (minutes, open) => {
  const logbook = list('Member;From;To;Duration;Price per hour', `Van;Alder;8:00;9:20;${minutes} min;6`);
  expect(await preview(logbook)).toMatchObject({ open, wrong: [] });
});
