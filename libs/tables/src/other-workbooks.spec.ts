import { utils, write } from '@e965/xlsx';
import { strToU8, unzipSync, zipSync } from 'fflate';
import { readWorkbookSheets } from './workbook';
import { workbook } from './workbook.fixture';

function saved(bookType: 'xls' | 'ods'): Uint8Array {
  const book = utils.book_new();
  const day = { t: 'n', v: 46054, z: 'm/d/yy' };
  utils.book_append_sheet(book, utils.aoa_to_sheet([[' Élan ', 4.125, day], [], ['007']]), 'New');
  return write(book, { bookType, type: 'buffer' }) as Uint8Array;
}

/** An .ods workbook with this content, in which the style "old" hides a sheet. */
function ods(tables: string): Uint8Array {
  const style = '<style:style style:name="old"><style:table-properties table:display="false"/></style:style>';
  const content = `<office:document-content>${style}<office:spreadsheet>${tables}</office:spreadsheet></office:document-content>`;
  return zipSync({ ...unzipSync(saved('ods')), 'content.xml': strToU8(content) });
}

const row = (value: number, ofRow = '', ofCell = '') =>
  `<table:table-row ${ofRow}><table:table-cell office:value-type="float" office:value="${value}" ${ofCell}><text:p>${value}</text:p></table:table-cell></table:table-row>`;

describe('readWorkbookSheets', () => {
  it.each(['xls', 'ods'] as const)('gives the texts, numbers and days of an .%s file', async (type) => {
    const rows = [
      ['Élan', 4.125, '2026-02-01'],
      ['', '', ''],
      ['007', '', ''],
    ];
    expect(await readWorkbookSheets(saved(type))).toEqual({ sheets: [{ name: 'New', rows }], hidden: [] });
  });

  it('gives the text of a failed formula in an .xlsx file', async () => {
    const file = workbook(['<row r="1"><c r="A1" t="e"><f>1/0</f><v>#DIV/0!</v></c></row>']);
    expect((await readWorkbookSheets(file)).sheets).toMatchObject([{ rows: [['#DIV/0!']] }]);
  });

  it('leaves out and names what an .ods file hides', async () => {
    const old = `<table:table table:name="Old" table:style-name="old">${row(1)}</table:table>`;
    const rows = row(1, 'table:number-rows-repeated="2"') + row(2, 'table:visibility="collapse"');
    expect(await readWorkbookSheets(ods(`${old}<table:table table:name="New">${rows}</table:table>`))).toEqual({
      sheets: [{ name: 'New', rows: [[1], [1], ['']] }],
      hidden: [
        { sheet: 'Old', rows: [] },
        { sheet: 'New', rows: [3] },
      ],
    });
  });

  it('does not unpack a picture whose size an .ods file understates', async () => {
    const file = Buffer.from(zipSync({ ...unzipSync(saved('ods')), 'picture.png': new Uint8Array(2 ** 20) }));
    // The last entry of the directory has the unpacked size at this place.
    file.writeUInt32LE(1, file.lastIndexOf('PK\x01\x02') + 24);
    expect((await readWorkbookSheets(file)).sheets).toHaveLength(1);
  });

  it('refuses an .ods file that repeats a cell millions of times', async () => {
    const rows = row(1, 'table:number-rows-repeated="9000"', 'table:number-columns-repeated="9000"');
    const file = ods(`<table:table table:name="New">${rows}</table:table>`);
    await expect(readWorkbookSheets(file)).rejects.toMatchObject({ reason: 'TOO_MANY_CELLS' });
  });
});
