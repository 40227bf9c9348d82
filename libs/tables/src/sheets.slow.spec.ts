import { strToU8, zipSync } from 'fflate';
import { readTable } from './sheets.fixture';
import { office, workbook } from './workbook.fixture';

const rowsIn = async (content: Uint8Array | string) => (await readTable(content)).rows;
const latin = (text: string): Uint8Array => Buffer.from(text, 'latin1');

describe('An uploaded text table', () => {
  const rows = [
    ['Nom', 'Ville'],
    ['Élan & Fils', 'Thiès'],
  ];
  const text = 'Nom;Ville\r\nÉlan & Fils;Thiès\r\n';

  it.each([
    ['UTF-8', Buffer.from(text)],
    ['UTF-8 with a mark', Buffer.from(`\uFEFF${text}`)],
    ['windows-1252', latin(text)],
    ['UTF-16 with a mark', Buffer.from(`\uFEFF${text}`, 'utf16le')],
    ['UTF-16 without a mark', Buffer.from(text, 'utf16le')],
    ['UTF-16, high bytes first', Buffer.from(`\uFEFF${text}`, 'utf16le').swap16()],
  ])('is read correctly if it is encoded in %s', async (_, bytes) => {
    expect(await rowsIn(bytes)).toEqual(rows);
  });

  it('keeps the euro sign and curly quotes in windows-1252', async () => {
    expect(await rowsIn(Uint8Array.from([0x80, 0x3b, 0x93, 0x41, 0x94]))).toEqual([['€', '“A”']]);
  });

  it.each([
    ['Cyrillic', [0xcf, 0xe5, 0xea, 0xe0, 0xf0, 0xed, 0xff], 'Пекарня'],
    ['German, saved under DOS', [0x4d, 0x94, 0x68, 0x72, 0x65, 0x20, 0x73, 0x81, 0xe1], 'Möhre süß'],
    ['Turkish', [0xc7, 0xfd, 0x6e, 0x61, 0x72], 'Çınar'],
    ['UTF-8 with a damaged character', [0xc3, 0x87, 0xc4, 0xb1, 0x6e, 0xff], 'Çın\uFFFD'],
  ])('has its encoding detected if its text is %s', async (_, word, text) => {
    expect(await rowsIn(Uint8Array.from([...word, 0x3b, 0x31]))).toEqual([[text, '1']]);
  });

  it.each(['\t', ';', '|', ','])('is split into cells at the separator %j', async (separator) => {
    const lines = [`Name${separator}Town`, `"Ada${separator} ""Ltd"""${separator}Wenchi`];
    for (const end of ['\n', '\r\n', '\r'])
      expect(await rowsIn(lines.join(end))).toEqual([
        ['Name', 'Town'],
        [`Ada${separator} "Ltd"`, 'Wenchi'],
      ]);
  });

  it('is split correctly if every figure has a decimal comma, or if its columns are aligned with spaces', async () => {
    expect(await rowsIn('Tag;Betrag\n1.2.2026;12,50\n2.2.2026;3,10')).toMatchObject([{}, ['1.2.2026', '12,50'], {}]);
    const spaced = 'Day       Out        In\n1 Feb                1,250.00\n2 Feb     10.00\n';
    expect(await rowsIn(spaced)).toEqual([
      ['Day', 'Out', 'In'],
      ['1 Feb', '', '1,250.00'],
      ['2 Feb', '10.00', ''],
    ]);
  });

  it('keeps empty rows and line breaks in cells, so that a row has the number that a spreadsheet shows', async () => {
    expect(await rowsIn('a,b\n,\n"one\ntwo",c\n,\n')).toEqual([
      ['a', 'b'],
      ['', ''],
      ['one\ntwo', 'c'],
    ]);
  });

  it('keeps all rows after an unclosed quote', async () => {
    expect(await rowsIn('a,b\n"12" pipe,c\nd,e')).toEqual([
      ['a', 'b'],
      ['"12" pipe', 'c'],
      ['d', 'e'],
    ]);
  });

  it('is read with the separator that a "sep=" line names, and with figures that are marked as text', async () => {
    expect(await rowsIn('sep=,\nx,="0911"\ny,\'0922')).toEqual([
      ['x', '0911'],
      ['y', '0922'],
    ]);
  });
});

describe('A workbook', () => {
  it('gives dates and numbers by their stored values, and names the sheets that were not read', async () => {
    const cells = '<c r="A2" t="inlineStr"><is><t> Élan </t></is></c><c r="B2" s="1"><v>46054</v></c>';
    const sheet = `<row r="2">${cells}<c r="C2"><v>140.03000000000003</v></c><c r="D2" s="1"><v>46054.75</v></c></row>`;
    const { rows, otherSheets } = await readTable(workbook([sheet, '<row r="1"><c r="A1"><v>1</v></c></row>']));
    expect(rows).toEqual([
      ['', '', '', ''],
      ['Élan', '2026-02-01', 140.03, '2026-02-01 18:00:00'],
    ]);
    expect(otherSheets).toEqual(['Sheet 2']);
  });

  it.each(['XFD1048576', 'XFD49000', 'K1048576'])('is refused with the cause if it has a cell at %s', async (far) => {
    const sheet = `<row r="${far.replace(/\D+/, '')}"><c r="${far}"><v>1</v></c></row>`;
    await expect(readTable(workbook([sheet]))).rejects.toMatchObject({ reason: 'TOO_MANY_CELLS' });
  });

  it('is read if a distant cell has a format but no value', async () => {
    const sheet = '<row r="1"><c r="A1"><v>1</v></c></row><row r="90000"><c r="XFD90000" s="1"/></row>';
    expect(await rowsIn(workbook([sheet]))).toEqual([[1]]);
  });

  it.each(['2000000000', '1e9'])('is refused as damaged if it has a row number %s', async (row) => {
    await expect(readTable(workbook([`<row r="${row}"/>`]))).rejects.toMatchObject({ reason: 'DAMAGED' });
  });

  it('is read without its sheet that is a chart', async () => {
    const relation = (id: string, kind: string) =>
      `<Relationship Id="${id}" Type="${office}/${kind}" Target="${kind}s/sheet2.xml"/>`;
    const relations = `<Relationships>${relation('r1', 'chartsheet')}${relation('r2', 'worksheet')}</Relationships>`;
    const packed = workbook(['', '<row r="1"><c r="A1"><v>7</v></c></row>'], {
      'xl/_rels/workbook.xml.rels': strToU8(relations),
    });
    expect(await readTable(packed)).toEqual({ rows: [[7]], otherSheets: [], hidden: [] });
  });

  it('is read without its hidden sheets and rows, which are reported', async () => {
    const row = (at: number, more = '') => `<row r="${at}"${more}><c r="A${at}" s="1"><v>${at}</v></c></row>`;
    const sheets = '<sheet name="Old" state="hidden" r:id="r1"/><sheet name="New" r:id="r2"/>';
    const book = `<workbook xmlns:r="${office}"><workbookPr date1904="true"/><sheets>${sheets}</sheets></workbook>`;
    const packed = workbook([row(1), row(1, ' hidden="1"') + row(2)], { 'xl/workbook.xml': strToU8(book) });
    expect(await readTable(packed)).toMatchObject({
      rows: [[''], ['1904-01-03']],
      hidden: [
        { sheet: 'Old', rows: [] },
        { sheet: 'New', rows: [1] },
      ],
    });
  });

  it('gives "###" for a telephone number in a cell that is formatted as a date', async () => {
    const sheet = '<row r="1"><c r="A1" s="1"><v>251911223344</v></c></row>';
    expect(await rowsIn(workbook([sheet]))).toEqual([['###']]);
  });

  it('is refused as DAMAGED if it is cut off, and as OTHER_FORMAT if it is another kind of document', async () => {
    const whole = workbook(['<row r="1"/>']);
    await expect(readTable(whole.subarray(0, -30))).rejects.toMatchObject({ reason: 'DAMAGED' });
    const letter = zipSync({ 'content.xml': strToU8('<office:text/>') });
    await expect(readTable(letter)).rejects.toMatchObject({ reason: 'OTHER_FORMAT' });
    await expect(readTable(Buffer.from('d0cf11e0a1b11ae1000000', 'hex'))).rejects.toMatchObject({
      reason: 'DAMAGED',
    });
  });
});

it('readTable refuses more than 50,000 rows or 20 MB', async () => {
  await expect(readTable('a,b\n'.repeat(50_001))).rejects.toMatchObject({ reason: 'TOO_MANY_ROWS' });
  await expect(readTable('a  b\n'.repeat(200_000))).rejects.toMatchObject({ reason: 'TOO_MANY_ROWS' });
  await expect(readTable(new Uint8Array(20 * 2 ** 20 + 1))).rejects.toMatchObject({ reason: 'TOO_LARGE' });
});
