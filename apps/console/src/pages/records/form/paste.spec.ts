import { translatorFor } from '@jointly/languages';
import { Formatter } from '../../../texts/formatter';
import { Names } from '../../../parts/pickers/names';
import { readPastedRows } from './paste';

const members = new Names([
  { id: 'alder', name: 'Alder', memberNumber: '2' },
  { id: 'cedar', name: 'Cèdre & Fils', memberNumber: '001' },
  { id: 'total', name: 'Total Repairs' },
  { id: 'north', name: 'Oak', detail: 'North' },
  { id: 'south', name: 'OAK', detail: 'South' },
]);

function read(text: string) {
  const t = translatorFor('en');
  const format = new Formatter(t, 'UTC', '2026-01-05T00:00:00Z');
  const rows = readPastedRows(text, { t, format, members, unit: 'kg', currency: 'EUR' });
  if (!Array.isArray(rows)) return rows.code;
  return rows.map(({ name, day, quantity, amount, alone }) => [name, day, quantity, amount, alone].join('|'));
}

test.each([
  ['columns in the order of the form', 'Alder\t3\t20\t25', ['Alder||3|20|25']],
  ['columns by their headings', 'Amount alone\tName\tCost (EUR)\n25\tAlder\t20', ['Alder|||20|25']],
  [
    'a title, row numbers and a total',
    'Flour\n\nNo\tName\tkg\n1\tAlder\t3\n2\tElm\t4\n\tTotal\t7',
    ['Alder||3||', 'Elm||4||'],
  ],
  ['a member whose name begins like a total', 'Alder\t3\nTotal Repairs\t3', ['Alder||3||', 'Total Repairs||3||']],
  ['the decimal mark of the whole column', 'Alder\t1.250\nElm\t2,5', ['Alder||1,250||', 'Elm||2.5||']],
  ['days', '03/11/2025\tAlder\t2\n14/11/2025\tAlder\t1', ['Alder|2025-11-03|2||', 'Alder|2025-11-14|1||']],
  ['unclear cells, which stay as written', 'Alder\t03/11/2025\t-2', ['Alder|03/11/2025|-2||']],
  ['a column of unreadable figures, which stays', 'Alder\t1.3E+03\t20', ['Alder||1.3E+03|20|']],
  ['quantities that equal member numbers', 'Alder\t1\nElm\t2', ['Alder||1||', 'Elm||2||']],
  ['names alone', 'Alder\nElm', ['Alder||||', 'Elm||||']],
  ['figures alone, which are refused', '3\n4', 'PASTE_WITHOUT_NAMES'],
  ['an unknown column, which is refused', 'Name\tkg\tPrice per kg\nAlder\t3\t2', 'PASTE_COLUMN_UNCLEAR'],
])('Pasted rows can have %s', (_case, text, expected) => expect(read(text)).toEqual(expected));

test('A typed member number finds its member', () => {
  expect(['1', 'No. 02', '3'].map((number) => members.findId(number))).toEqual(['cedar', 'alder', undefined]);
});

test('A typed name counts only if it fits exactly one member', () => {
  const ids = ['cedre fils', 'Oak (South)', 'Oak', 'Alde', ''].map((name) => members.findId(name));
  expect(ids).toEqual(['cedar', 'south', undefined, undefined, undefined]);
  expect(members.suggest('oak').map(({ name }) => name)).toEqual(['Oak (North)', 'OAK (South)']);
});
