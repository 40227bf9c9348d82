import { utils, write } from '@e965/xlsx';
import { encode } from 'iconv-lite';
import { readWorkbookSheets } from './workbook';

/** A file of Excel 95 with one cell, which names no code page. */
function oldFile(text: string, codePage: number, characterSet: number): Uint8Array {
  const book = utils.book_new();
  const filler = 'x'.repeat(text.length);
  utils.book_append_sheet(book, utils.aoa_to_sheet([[filler]]), 'One');
  const file = write(book, { bookType: 'biff5', type: 'buffer' }) as Buffer;
  encode(text, `windows-${codePage}`).copy(file, file.indexOf(filler));
  // The record of the code page gets a type without meaning.
  file.writeUInt16LE(0xc1, file.indexOf(Buffer.from([0x42, 0, 2, 0])));
  // The character set stands three bytes before the font's name.
  file[file.indexOf('Arial') - 3] = characterSet;
  return file;
}

it.each([
  ['Гречка', 1251, 204],
  ['Mąka żytnia', 1250, 238],
  ['Ελιές', 1253, 161],
  ['Crème', 1252, 0],
])(
  'An old .xls file without a code page is decoded as "%s" by the character set of its font',
  async (text, ...numbers) => {
    expect((await readWorkbookSheets(oldFile(text, ...numbers))).sheets).toMatchObject([{ rows: [[text]] }]);
  },
);
