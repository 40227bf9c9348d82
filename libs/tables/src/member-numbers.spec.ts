import { readList } from './list/read-list';
import { memberNumberFinder } from './member-numbers';
import { pastActions } from './past-actions/kind';

it.each([
  ['007 70', '7', '007'],
  ['7 M-7', 'Member no. 07', '7'],
  ['7 M-7', 'm7', 'M-7'],
  ['7', '7.0', '7'],
  ['7', 'N° 7', '7'],
  ['KC-007 M-7', '7', 'KC-007'],
  ['KC-007', 'kc7', 'KC-007'],
  ['A-7 B-7', '7', 'A-7 B-7'],
  ['A-7 8', '7', ''],
  ['M-7', '7', ''],
  ['7', 'M-7', ''],
  ['1-23', '12-3', ''],
])('Among the member numbers %s, "%s" finds "%s"', (numbers, text, found) => {
  const find = memberNumberFinder(numbers.split(' ').map((memberNumber) => ({ memberNumber })));
  expect(
    find(text)
      .map(({ memberNumber }) => memberNumber)
      .join(' '),
  ).toBe(found);
});

it.each([
  ['Member;Amount', '0107;5', 'ivy'],
  ['Member no;Amount', '107;5', 'ivy'],
  ['Member no;Member;Amount', '107;Ivy;5', 'ivy'],
  ['Member no;Member;Amount', '215;Ivy;5', undefined],
  ['107 (EUR);215 (EUR)', '5;', 'ivy'],
])('A past action with %s and %s is for %s', async (headings, cells, memberId) => {
  const members = [
    { id: 'ivy', name: 'Ivy', memberNumber: '107' },
    { id: 'oak', name: 'Oak', memberNumber: '215' },
  ];
  const { rows } = await readList(pastActions, {
    content: `Date;Kind;Description;Product;${headings}\n2025-03-14;Purchase;Fine;Flour;${cells}`,
    known: { currency: 'EUR', decimals: 2, members, suppliers: [] },
  });
  expect(rows).toMatchObject([
    memberId ? { value: { head: { title: 'Flour' }, parts: [{ memberId }] } } : { status: 'WAITING' },
  ]);
});
