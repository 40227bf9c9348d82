import { utils, write } from '@e965/xlsx';
import type { ListKind } from './kind';
import { readList } from './read-list';

const each: ListKind<'name' | 'document' | 'amount', string, null> = {
  name: 'opening',
  file: '',
  meanings: ['name', 'document', 'amount'],
  needs: [['name'], ['amount']],
  rowReader: () => (line) => each.meanings.map((meaning) => line.text(meaning)).join('|'),
};
const once: typeof each = { ...each, countsOnce: ['amount'] };

const rows = [
  ['Debts'],
  ['Name', 'Invoice', 'Amount', 'Note'],
  ['Ada', 'A-1', 5],
  [null, 'A-2', 6],
  ['Bo', 'B-1', 7],
  [null, 'B-2'],
  [null, null, null, 'late'],
  ['Suppliers'],
  [null, 'C-1', 8],
];

function saved(bookType: 'xlsx' | 'xls' | 'ods' | 'html'): Uint8Array {
  const sheet = utils.aoa_to_sheet(rows);
  sheet['!merges'] = ['A1:D1', 'A3:A4', 'A5:A7', 'C5:C7', 'A8:D8'].map((cells) => utils.decode_range(cells));
  return write(utils.book_new(sheet, 'Debts'), { bookType, type: 'buffer' }) as Uint8Array;
}

describe.each(['xlsx', 'xls', 'ods', 'html'] as const)('A cell that is merged across rows in an .%s file', (type) => {
  const read = async (kind: typeof each) =>
    (await readList(kind, { content: saved(type), known: null })).rows.map(({ value, remarks }) =>
      [value, ...remarks.map(({ code }) => code)].join(' '),
    );

  it('is repeated in each of those rows that has other data, while a merged title is not repeated', async () =>
    expect(await read(each)).toEqual([
      'Ada|A-1|5',
      'Ada|A-2|6',
      'Bo|B-1|7',
      'Bo|B-2|7 MERGED_FIGURE',
      '||',
      'Suppliers||',
      '|C-1|8',
    ]));

  it('is read only in its first row if it is an amount of money', async () =>
    expect((await read(once)).slice(0, 4)).toEqual(['Ada|A-1|5', 'Ada|A-2|6', 'Bo|B-1|7', '|B-2|']));
});
