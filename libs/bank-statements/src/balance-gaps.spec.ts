import * as fc from 'fast-check';
import type { ListChoices } from '@jointly/tables';
import { readStatement } from './read.fixture';

const books = { currency: 'EUR', decimals: 2, isPreview: true };

/** Returns the signed amount and the remarks of each row that is no balance. */
async function read(rows: readonly string[], choices: ListChoices = {}, headings = 'Date,Text,Amount,Balance') {
  const reading = await readStatement([headings, ...rows].join('\n'), books, choices);
  expect(reading.questions.filter(({ answer }) => !answer)).toEqual([]);
  return reading.rows
    .map(({ amount, remarks }) => [...(amount ? [amount] : []), ...remarks.map(({ code }) => code)].join(' '))
    .filter((result) => result !== 'NO_PAYMENT');
}

const opening = '2026-03-13,Opening balance,,200';
const withGap = (amount: string) => [
  opening,
  '2026-03-14,Elm,60,260',
  '2026-03-15,Mill,25,235',
  `2026-03-16,Van,${amount},221`,
  '2026-03-17,Oak,35,256',
  '2026-03-18,Post,3,253',
];

describe('A statement without signs whose balance has a gap', () => {
  it.each([
    ['12', 'NO_DIRECTION'],
    ['-12', '-12 BALANCE'],
    ['+12', '12 BALANCE'],
  ])('puts only the row with %s at the gap in doubt', async (amount, result) => {
    const results = ['60', '-25', result, '35', '-3'];
    expect(await read(withGap(amount))).toEqual(results);
    expect(await read(withGap(amount).toReversed())).toEqual(results.toReversed());
  });

  it('fails one check', async () => {
    const { checks } = await readStatement(['Date,Text,Amount,Balance', ...withGap('12')].join('\n'), books);
    expect(checks).toEqual([{ code: 'BALANCE', passed: 4, failed: 1 }]);
  });

  it('guesses only the first row if all others came in', async () => {
    const rows = ['14,Elm,60,260', '15,Oak,25,285', '16,Van,12,270', '17,Ash,35,305'].map((row) => `2026-03-${row}`);
    expect(await read(rows)).toEqual(['60 DIRECTION', '25', 'NO_DIRECTION', '35']);
  });

  it('counts the fees', async () => {
    const rows = ['14,Mill,60,139,1', '15,Van,25,100,1', '16,Oak,12,110,2'].map((row) => `2026-03-${row}`);
    const answers = [{ question: 'FEES', answer: 'BESIDE_AMOUNT' }];
    const results = await read([opening, ...rows], { answers }, 'Date,Text,Amount,Balance,Fee');
    expect(results).toEqual(['-60', 'NO_DIRECTION', '12']);
  });

  it('doubts a lone row that fits among gaps', async () => {
    const rows = ['14,Elm,60,300', '15,Oak,25,275', '16,Van,12,500'].map((row) => `2026-03-${row}`);
    expect(await read([opening, ...rows])).toEqual(['NO_DIRECTION', '-25 DIRECTION', 'NO_DIRECTION']);
  });
});

describe('Equal amounts without signs on one day', () => {
  const dues = (...balances: number[]) => balances.map((balance) => `2026-03-14,Elm,10,${balance}`);
  const later = ['2026-03-15,Mill,7,233', '2026-03-16,Oak,5,238', '2026-03-17,Ash,3,241'];

  it('are read newest first if only that order fits the other days', async () => {
    expect(await read([opening, ...dues(240, 230, 220, 210), ...later])).toEqual('10 10 10 10 -7 5 3'.split(' '));
  });

  it('are in doubt if both orders fit', async () => {
    expect(await read(dues(230, 220, 210))).toEqual(['NO_DIRECTION', '-10 DIRECTION', '-10 DIRECTION']);
  });

  it('are in doubt if the day is out of order', async () => {
    expect(await read([opening, ...dues(210, 230, 220, 240), ...later])).not.toContain('-10');
  });

  it('are not in doubt for one missing row', async () => {
    const results = await read([opening, ...dues(210, 230, 240), ...later]);
    expect(results).toEqual(['10', 'NO_DIRECTION', '10', '-7', '5', '3']);
  });
});

const anyPayment = fc.record({
  size: fc.noBias(fc.integer({ min: 1, max: 90_000 })),
  sign: fc.constantFrom(1, -1),
  startsDay: fc.boolean(),
  followsMissingRow: fc.noBias(fc.integer({ min: 0, max: 4 })).map((number) => number === 0),
});

it.each([1, 2, 3])('Only the rows at gaps lack a direction in any long statement (seed %i)', async (seed) => {
  const anyStatement = fc.array(anyPayment, { minLength: 30, maxLength: 230, size: 'max' });
  const property = fc.asyncProperty(anyStatement, fc.boolean(), async (payments, isNewestFirst) => {
    let balance = 200;
    let day = 14;
    const rows = payments.map(({ size, sign, startsDay, followsMissingRow }) => {
      balance += size * sign + (followsMissingRow ? 0.5 : 0);
      day += Number(startsDay);
      return `${new Date(Date.UTC(2026, 2, day)).toISOString().slice(0, 10)},Elm,${size},${balance.toFixed(2)}`;
    });
    const arrange = (items: string[]) => (isNewestFirst ? items.toReversed() : items);
    const expected = payments.map((row) => (row.followsMissingRow ? 'NO_DIRECTION' : `${row.size * row.sign}`));
    expect(await read(arrange([opening, ...rows]))).toEqual(arrange(expected));
  });
  await fc.assert(property, { seed, numRuns: 15 });
});
