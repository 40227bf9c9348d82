import { compare, type BookedMovement } from './comparison';
import { readBankList } from './read.fixture';

const closingOf = async (...lines: string[]) =>
  (await readBankList(lines.join('\n'), { currency: 'KES', decimals: 2, isUnattended: true })).closing;

describe('The closing balance of a bank statement', () => {
  const head = 'Date,Details,Amount,Balance';
  const rows = ['2027-01-18,MILL,100.00,1100.00', '2027-01-19,FEE,-3.50,1096.50'];
  const closing = { day: '2027-01-19', amount: '1096.5' };

  it('is the latest balance of a table, whether the oldest or the newest row comes first', async () => {
    expect([await closingOf(head, ...rows), await closingOf(head, ...rows.toReversed())]).toEqual([closing, closing]);
    const ofOneDay = rows.toReversed().map((row) => row.replace('-18', '-19'));
    expect(await closingOf(head, ...ofOneDay)).toEqual(closing);
  });

  it('is below zero for an overdrawn account', async () => {
    const overdrawn = ['2027-01-18,MILL,100.00,50.00 DR', '2027-01-19,FEE,-3.50,53.50 DR'];
    expect((await closingOf(head, ...overdrawn))?.amount).toBe('-53.5');
  });

  it('is not guessed if the balances do not follow from the rows, or if there are none', async () => {
    expect(await closingOf(head, rows[0]!, '2027-01-19,FEE,-3.50,900.00')).toBeUndefined();
    expect(await closingOf('Date,Details,Amount', '2027-01-18,MILL,100.00')).toBeUndefined();
  });

  const mt940 = (account: string) => [`:25:${account}`, ':60F:C270117KES0,', ':61:270118D5,NTRFX', ':62F:D270131KES5,'];
  const camt = (code: string, amount: string) =>
    `<Bal><Tp><CdOrPrtry><Cd>${code}</Cd></CdOrPrtry></Tp><Amt Ccy="KES">${amount}</Amt><CdtDbtInd>DBIT</CdtDbtInd><Dt><Dt>2027-01-31</Dt></Dt></Bal>`;

  it.each([
    ['MT940', mt940('1')],
    ['CAMT', ['<BkToCstmrStmt><Stmt>', camt('CLBD', '5.0'), camt('CLAV', '9.0'), '</Stmt></BkToCstmrStmt>']],
    [
      'OFX',
      ['<OFX><STMTRS><CURDEF>KES', '<LEDGERBAL><BALAMT>-5.0', '<DTASOF>20270131120000', '</LEDGERBAL></STMTRS></OFX>'],
    ],
  ])('is the one that the bank states in %s', async (_, lines) => {
    expect(await closingOf(...lines)).toMatchObject({ day: '2027-01-31', amount: '-5.0' });
  });

  it('is left out for a file of two accounts', async () => {
    expect(await closingOf(...mt940('1'), ...mt940('2'))).toBeUndefined();
  });
});

describe('Comparing a bank statement with the cash book', () => {
  const on = (day: number, minor: number, reference = '', more: Partial<BookedMovement> = {}): BookedMovement => ({
    day: `2027-01-${day}`,
    minor,
    reference,
    partyIds: [],
    isCounted: true,
    ...more,
  });
  const period = { firstDay: '2027-01-15', lastDay: '2027-01-29' };
  /** For each row, the place of its entry, or -1. */
  const places = async (rows: BookedMovement[], lines: BookedMovement[], difference?: number) => {
    const { recorded } = await compare(rows, lines, period, difference);
    return rows.map((row) => lines.findIndex((line) => line.reference === recorded.get(row)?.reference));
  };
  const abay = { partyIds: ['abay'] };
  const guna = { partyIds: ['guna'] };

  it('pairs equal amounts within a week, prefers a matching reference, and lists the rest', async () => {
    const rows = [on(15, 500, 'PRESS'), on(15, 500, 'MILL'), on(20, -70, 'RENT'), on(29, 9)];
    const lines = [on(15, 500, 'mill'), on(17, -70), on(21, 9)];
    expect(await compare(rows, lines, period, 540)).toMatchObject({
      onlyInList: [rows[0], rows[3]],
      onlyInBook: [lines[2]],
      earlier: 40,
    });
  });

  it('pairs a row with an entry from just before the statement’s period, unless the balances already agree', async () => {
    const rows = [on(15, -500)];
    const lines = [on(12, -500)];
    expect(await compare(rows, lines, period, 0)).toMatchObject({ onlyInList: [], earlier: 0 });
    expect(await compare(rows, lines, period, undefined)).toMatchObject({ onlyInList: [] });
    expect(await compare(rows, lines, period, -500)).toMatchObject({ onlyInList: rows, earlier: 0 });
    expect(await places([on(17, -500, 'WAGES')], [on(10, -500, 'WAGES')])).toEqual([-1]);
  });

  it('lists a row as a difference if its matching entry awaits approval or is dated after the period', async () => {
    const rows = [on(15, 5, 'A'), on(29, 7, 'B')];
    const lines = [on(13, 5, 'waits', { isCounted: false }), on(31, 7, 'later', { isCounted: false })];
    expect(await places(rows, lines, 12)).toEqual([0, 1]);
    expect(await compare(rows, lines, period, 12)).toMatchObject({ onlyInList: rows, onlyInBook: [], earlier: 0 });
  });

  it('never takes one member’s row for another member’s equal payment', async () => {
    const rows = [on(16, 50, 'GUNA DUES', guna), on(19, 50, 'ABAY', abay)];
    expect(await places(rows, [on(16, 50, 'dues', abay)])).toEqual([-1, 0]);
  });

  it('pairs two equal payments with their late entries in chronological order, not by nearest date', async () => {
    expect(await places([on(15, 5, 'X'), on(21, 5, 'X')], [on(20, 5, 'first'), on(26, 5, 'second')])).toEqual([0, 1]);
  });

  it('pairs a row with an entry in another account only if their day and text match', async () => {
    const lines = ['Salt', 'Mill 1'].map((text) => on(16, 52, text, { isExact: true }));
    expect(await places([on(16, 52, 'Salt Mill 12'), on(16, 52, 'Salt Mill 12'), on(17, 52, 'Mill 1')], lines)).toEqual(
      [0, -1, -1],
    );
  });

  it('pairs a row with an imported mobile money message only if their transaction numbers match', async () => {
    const message = on(18, 100, 'Ref: PP270118.1012.A1. You have received 100 from ABAY', { isFromList: true });
    const rows = ['A2', 'A1'].map((end) => on(18, 100, `Pay Bill from ABAY PP270118.1012.${end}`));
    expect([await places(rows, [message]), await places(rows.slice(0, 1), [message])]).toEqual([[-1, 0], [-1]]);
  });

  it('does not report rows dated up to the cash book’s opening balance as differences', async () => {
    const rows = [on(15, 50), on(20, 9), on(21, 50)];
    const opening = on(20, 1000, 'opening', { isOpening: true });
    expect(await places(rows, [opening])).toEqual([0, 0, -1]);
    expect(await compare(rows, [opening], period, 50)).toMatchObject({
      onlyInList: [rows[2]],
      onlyInBook: [],
      earlier: 0,
    });
  });

  it('pairs a row with an imported entry in other words if the balances show that it is the same money', async () => {
    const rows = [on(15, 30, 'Giro Smith 5001')];
    const lines = [on(15, 30, 'Counter Smith 7001', { ...abay, isFromList: true })];
    expect(await compare(rows, lines, period, 0)).toMatchObject({ onlyInList: [], onlyInBook: [], earlier: 0 });
    expect(await places(rows, lines, 30)).toEqual([-1]);
  });

  it('offers a row that a person calls another payment, and still names the similar entry', async () => {
    const row = { ...on(16, 30, 'ABAY', abay), isCalledNew: true };
    const line = on(15, 30, 'Slip', abay);
    const comparison = await compare([row], [line], period, undefined);
    expect(comparison).toMatchObject({ onlyInList: [row], onlyInBook: [line] });
    expect(comparison.perhapsRecorded.get(row)).toEqual(line);
  });

  it('pairs 2,000 equal amounts of one day with bounded work, and lets other work run meanwhile', async () => {
    let looks = 0;
    const countLooks = (ids: string[]) =>
      new Proxy(ids, {
        get(target, key) {
          if (key === '0') looks++;
          return Reflect.get(target, key);
        },
      });
    const ids = Array.from({ length: 2_000 }, (_, index) => `m${index}`);
    const rows = ids.map((id) => on(16, 30, 'Dues', { partyIds: countLooks([id]) }));
    const lines = ids.toReversed().map((id) => on(17, 30, 'Slip', { partyIds: [id] }));
    const otherWork = jest.fn();
    setImmediate(otherWork);
    const { recorded } = await compare(rows, lines, period, undefined);
    expect(rows.map((row) => recorded.get(row)?.partyIds[0])).toEqual(ids);
    expect(looks).toBeLessThan(100 * rows.length);
    expect(otherWork).toHaveBeenCalled();
  });
});
