import { read, utils } from '@e965/xlsx';
import { mapValues, range } from 'es-toolkit';
import { strFromU8, unzipSync } from 'fflate';
import readSheet from 'read-excel-file/node';
import { readBatches } from '../api/all';
import { downloadResponse } from './download';
import type { Sheet } from './sheet';

const names = ['=1+1', '+251 911', '-5', '@sum', 'Élan "Oil", Ltd'];
const table: Sheet = { name: 'Membres', head: ['Name', 'Owes'], rows: names.map((name) => [name, -12.5]) };
const bytes = async (format: 'xlsx' | 'csv', locale = 'en') =>
  Buffer.from(await downloadResponse(table, format, locale).arrayBuffer());

describe('A table that is downloaded as CSV or Excel', () => {
  it('escapes CSV cells that begin with =, +, - or @, so that they are not run as formulas', async () => {
    expect((await bytes('csv')).toString()).toBe(
      `\uFEFFName,Owes\r\n'=1+1,-12.5\r\n'+251 911,-12.5\r\n'-5,-12.5\r\n'@sum,-12.5\r\n"Élan ""Oil"", Ltd",-12.5\r\n`,
    );
  });

  it('has the separator and the decimal mark of the reader’s country, as Excel expects them', async () => {
    for (const locale of ['fr', 'es', 'es-EC'])
      expect((await bytes('csv', locale)).toString()).toContain("'=1+1;-12,5");
    expect((await bytes('csv', 'es-MX')).toString()).toContain("'=1+1,-12.5");
  });

  it('has date and number cells in Excel, and the same values as text in CSV', async () => {
    const rows = [[{ day: '2026-12-31' }, { day: '2026-12-31T23:05' }, { amount: '-1250.50' }]];
    const file = async (format: 'xlsx' | 'csv') =>
      Buffer.from(await downloadResponse({ ...table, rows }, format, 'fr').arrayBuffer());
    const [day, moment, amount] = (await readSheet(await file('xlsx')))[0]!.data[1]!;
    expect([day, amount]).toEqual([new Date('2026-12-31'), -1250.5]);
    expect(Number(moment) / 1000).toBeCloseTo(Date.parse('2026-12-31T23:05Z') / 1000, 1);
    expect((await file('csv')).toString()).toContain('2026-12-31;2026-12-31 23:05;-1250,50');
  });

  it('has text and numbers in Excel, and no formula', async () => {
    const [sheet] = await readSheet(await bytes('xlsx'));
    expect(sheet!.data.slice(1)).toEqual(names.map((name) => [name, -12.5]));
  });
});

describe('A workbook', () => {
  const open = async (sheet: Sheet) => Buffer.from(await downloadResponse(sheet, 'xlsx', 'en').arrayBuffer());

  it('shows days and amounts in their formats, under a bold head that stays in view', async () => {
    const rows = [[{ day: '2026-12-31' }, { day: '2026-12-31T23:05' }, { amount: '-1250.50' }, { amount: '1250' }]];
    const file = await open({ ...table, rows });
    const shown = utils.sheet_to_json(read(file).Sheets['Sheet1']!, { header: 1, raw: false });
    expect(shown).toEqual([table.head, ['2026-12-31', '2026-12-31 23:05', '-1,250.50', '1,250']]);
    const parts = mapValues(unzipSync(file), (part) => strFromU8(part));
    expect(parts['xl/worksheets/sheet1.xml']).toMatch(/<pane ySplit="1"[^>]*"frozen".*<c r="A1" s="1"/);
    expect(parts['xl/styles.xml']).toMatch(/<\/font><font><b\/>.*<xf\/><xf fontId="1"/);
  });

  it('keeps any text, without the control characters that XML forbids', async () => {
    const [sheet] = await readSheet(await open({ ...table, rows: [['<a> & "b"\nወንጂ 🌾', 'bell\u0007']] }));
    expect(sheet!.data[1]).toEqual(['<a> & "b"\nወንጂ 🌾', 'bell']);
  });

  it('keeps all 60 cells of a row that runs past column Z', async () => {
    const [sheet] = await readSheet(await open({ ...table, rows: [range(60)] }));
    expect(sheet!.data[1]).toEqual(range(60));
  });
});

describe('A long download', () => {
  const rows = range(1_200).map((n) => [n, { amount: `${n}.50` }]);
  const whole = { name: 'List', head: ['Number', 'Amount'], rows };

  it('has the same content whether its rows are available at once or arrive later', async () => {
    const inParts = () => ({ ...whole, rows: rows.slice(0, 7), later: readBatches({ nodes: rows.slice(7) }) });
    const textOf = (sheet: Sheet) => downloadResponse(sheet, 'csv', 'en').text();
    expect(await textOf(inParts())).toBe(await textOf(whole));
    const [written] = await readSheet(Buffer.from(await downloadResponse(inParts(), 'xlsx', 'en').arrayBuffer()));
    expect(written!.data.slice(1)).toEqual(range(1_200).map((n) => [n, n + 0.5]));
  });

  it('lets the server do other work while its rows are written', async () => {
    let isOtherWorkDone = false;
    let rowsBefore = 0;
    const cell = {
      get amount() {
        if (rowsBefore === 0) setImmediate(() => (isOtherWorkDone = true));
        if (!isOtherWorkDone) rowsBefore++;
        return '1';
      },
    };
    await downloadResponse({ ...whole, rows: rows.map(() => [cell]) }, 'csv', 'en').text();
    expect(rowsBefore).toBe(500);
  });
});
