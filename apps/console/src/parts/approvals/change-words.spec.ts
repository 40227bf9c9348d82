import { visitBy } from '../../shown-pages.fixture';
import { combineChanges, valueInWords, type Value } from './change-words';

it.each([
  ['number', '008812', '008812'],
  ['registrationNumber', '12345', '12345'],
  ['article', '4711', '4711'],
  ['title', '2026', '2026'],
  ['shares', '8812', '8,812'],
  ['expected', '0.896', '89%'],
])('valueInWords writes the %s %s as %s', (field, text, words) => {
  expect(valueInWords(visitBy([]), { field, type: 'NUMBER', text } as Value)).toBe(words);
});

it('valueInWords writes the payment terms of an offer in words', () => {
  expect(valueInWords(visitBy([]), { field: 'payment', type: 'CODE', text: 'IN_30_DAYS' } as Value)).toBe('in 30 days');
});

it('The changes on an approval page list an end time directly after its start time', () => {
  const changes = ['endsAt', 'enterpriseId', 'startsAt'].map((field) => ({ field, label: '', before: [], after: [] }));
  expect(combineChanges(visitBy([]), changes).map(({ field }) => field)).toEqual(['enterpriseId', 'start', 'endsAt']);
});

it.each(['grade', 'grades', 'article', 'code'])('A %s in capitals is shown as it was typed', (field) => {
  expect(valueInWords(visitBy([]), { field, type: 'CODE', text: 'AA' } as Value)).toBe('AA');
});
