import threads from 'node:worker_threads';
import readSheet from 'read-excel-file/node';
import { downloadResponse, flatMapInTurns, type Sheet } from './download';

const names = ['=1+1', '+251 911', '-5', '@sum', 'Élan "Oil", Ltd'];
const table: Sheet = { name: 'Membres', head: ['Name', 'Owes'], rows: names.map((name) => [name, -12.5]) };
const bytes = async (format: 'xlsx' | 'csv', locale = 'en') =>
  Buffer.from(await (await downloadResponse(table, format, locale)).arrayBuffer());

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

  it('has real dates and numbers in Excel, and the same days and all decimals in CSV', async () => {
    const rows = [[{ day: '2026-12-31' }, { day: '2026-12-31T23:05' }, { amount: '-1250.50' }]];
    const file = async (format: 'xlsx' | 'csv') =>
      Buffer.from(await (await downloadResponse({ ...table, rows }, format, 'fr')).arrayBuffer());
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

describe('A long download', () => {
  const numbers = Array.from({ length: 1_200 }, (_, n) => n);

  it('lets other work in while its rows are made', async () => {
    let [isOtherWorkDone, rowsBefore] = [false, 0];
    const rows = flatMapInTurns(numbers, (n) => {
      if (n === 0) setImmediate(() => (isOtherWorkDone = true));
      if (!isOtherWorkDone) rowsBefore++;
      return [n];
    });
    expect([await rows, rowsBefore]).toEqual([numbers, 500]);
  });

  it('is written by one thread at a time, if it is a workbook', async () => {
    const sheet = { name: 'List', head: ['Number', 'Amount'], rows: numbers.map((n) => [n, { amount: `${n}.50` }]) };
    const [{ Worker }, steps] = [threads, [] as string[]];
    jest.spyOn(threads, 'Worker').mockImplementation((file, options) => {
      steps.push('started');
      return new Worker(file, options).once('message', () => steps.push('written'));
    });
    const [, second] = await Promise.all([1, 2].map(() => downloadResponse(sheet, 'xlsx', 'fr')));
    jest.restoreAllMocks();
    expect(steps).toEqual(['started', 'written', 'started', 'written']);
    const [written] = await readSheet(Buffer.from(await second!.arrayBuffer()));
    expect(written!.data.slice(1)).toEqual(numbers.map((n) => [n, n + 0.5]));
  });
});
