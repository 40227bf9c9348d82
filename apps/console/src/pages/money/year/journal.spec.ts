import { visitBy } from '../../../shown-pages.fixture';
import { describeEntry, getAccountNames, type Entry } from './journal.query';

it('The journal tells the two sides apart when the opening balances go to the reserve', () => {
  const visit = visitBy(['TREASURER'], () => ({}));
  const entry = { lines: ['opening', 'reserve'].map((account) => ({ account, group: 'RESERVES' })) } as Entry;
  expect(entry.lines.map((line) => getAccountNames(visit, { categories: [] } as never, line))).toEqual([
    { name: 'Reserves', subaccount: 'Opening balances' },
    { name: 'Reserves', subaccount: '' },
  ]);
  expect(describeEntry(visit, entry)).toBe('Sum of the opening balances, moved to the reserve');
});
