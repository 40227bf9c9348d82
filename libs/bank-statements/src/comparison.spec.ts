import { compare, type Movement } from './comparison';
import { readBankList } from './read.fixture';

const closingOf = async (...lines: string[]) =>
  (await readBankList(lines.join('\n'), { currency: 'KES', decimals: 2 })).closing;

describe('The closing balance of a bank statement', () => {
  const head = 'Date,Details,Amount,Balance';
  const rows = ['2027-01-18,MILL,100.00,1100.00', '2027-01-19,FEE,-3.50,1096.50'];
  const closing = { day: '2027-01-19', amount: '1096.5' };

  it('of a table is the latest one, whether the oldest or the newest row comes first', async () => {
    expect([await closingOf(head, ...rows), await closingOf(head, ...rows.toReversed())]).toEqual([closing, closing]);
    const ofOneDay = rows.toReversed().map((row) => row.replace('-18', '-19'));
    expect(await closingOf(head, ...ofOneDay)).toEqual(closing);
  });

  it('of an overdrawn account is below zero', async () => {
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
  ])('of %s is the one that the bank states', async (_, lines) => {
    expect(await closingOf(...lines)).toMatchObject({ day: '2027-01-31', amount: '-5.0' });
  });

  it('is left out for a file of two accounts', async () => {
    expect(await closingOf(...mt940('1'), ...mt940('2'))).toBeUndefined();
  });
});

describe('Comparing a bank statement with the cash book', () => {
  const on = (day: number, minor: number, reference = ''): Movement => ({ day: `2027-01-${day}`, minor, reference });

  it('pairs equal amounts within a week, prefers a matching reference, and lists the rest', () => {
    const rows = [on(15, 500, 'MILL'), on(15, 500, 'PRESS'), on(20, -70), on(29, 9)];
    const lines = [on(15, 500, 'mill'), on(17, -70), on(21, 9)];
    expect(compare(rows, lines, '2027-01-15', 540)).toEqual({
      onlyInList: [rows[1], rows[3]],
      onlyInBook: [lines[2]],
      earlier: 40,
    });
  });

  it('pairs a row with an earlier line of the cash book only if the opening balance shows that it arrived late', () => {
    const [rows, lines] = [[on(15, -500)], [on(12, -500)]];
    expect(compare(rows, lines, '2027-01-15', 0)).toMatchObject({ onlyInList: [], earlier: 0 });
    expect(compare(rows, lines, '2027-01-15', -500)).toMatchObject({ onlyInList: rows, earlier: 0 });
  });
});
