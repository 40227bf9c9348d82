import { readBankList, type Answers } from './read.fixture';

const books = { currency: 'EUR', decimals: 2 };

/** Each booking as "day amount text", and then the reasons for rows that were not read. */
async function read(text: string, answers: Answers = {}): Promise<string[]> {
  const { rows, unread } = await readBankList(text, books, answers);
  const booked = rows.map((row) => `${row.day} ${row.direction === 'IN' ? '+' : '-'}${Number(row.amount)} ${row.text}`);
  return [...booked, ...unread.map(({ reason }) => reason)];
}

const both = ['2026-04-14 +52 Mill', '2026-04-16 -3.5 Fees'];
const mt940 = (...bookings: string[]) => `:20:A\n:60F:C260413EUR1,00\n${bookings.join('\n')}\n-`;

describe('A bank statement', () => {
  it('keeps the text after a hyphen that MT940 wrapped onto a line of its own', async () => {
    const wrapped = ':61:2604140414C52,NTRFNONREF\n:86:/CNTP/Mill\n-\nNorth/';
    const text = `${mt940(wrapped, ':61:2604160416D3,50NTRFNONREF\n:86:Fees')}\nBANKHEAD\n${mt940()}`;
    expect(await read(text)).toEqual(['2026-04-14 +52 /CNTP/Mill-North/', '2026-04-16 -3.5 Fees']);
  });

  it('in MT940 takes a payment’s text from the lines below it if its description field (:86:) is missing', async () => {
    const text = mt940(':61:2604140414C52,NTRFNONREF\nMill', ':61:2604160416D3,50NTRFNONREF\n:NS:01Fees\n15of April');
    expect(await read(text)).toEqual(['2026-04-14 +52 Mill', '2026-04-16 -3.5 Fees of April']);
  });

  it.each([
    ['"Dr" below the heading Credit', 'Date,Text,Credit,Debit\n2026-04-14,Mill,52.00Cr,\n2026-04-16,Fees,3.50Dr,'],
    ['one unknown heading of two', 'Date,Text,Taken,Deposit\n2026-04-14,Mill,,52.00\n2026-04-16,Fees,3.50,'],
    ['dashes in empty cells', 'Date,Text,Debit,Credit\n2026-04-14,Mill,-,52.00\n2026-04-16,Fees,3.50,-'],
    ['the payer below an unknown heading', 'Date;Amount;Who;Memo\n2026-04-14;52;Mill;\n2026-04-16;-3,5;;Fees'],
    ['two days', 'Initiated,Completed,Text,Amount\n2026-04-13,2026-04-14,Mill,52\n2026-04-15,2026-04-16,Fees,-3.5'],
    ['a dot behind the day', 'Date;Text;Amount\n14.04.2026.;Mill;52\n16.04.2026.;Fees;-3,5'],
    ['days as numbers of a spreadsheet', 'Date;Text;Amount\n46126;Mill;52\n46128;Fees;-3,5'],
    ['an original amount', 'Date;Text;Original amount;Booked amount\n2026-04-14;Mill;60;52\n2026-04-16;Fees;-4;-3,5'],
    [
      'long numbers beside the amounts',
      '2026-04-14;Mill;2026041400000000001;52\n2026-04-16;Fees;2026041600000000002;-3.5',
    ],
    ['Arabic and full-width digits', 'Date;Text;Amount\n٢٠٢٦-٠٤-١٤;Mill;٥٢\n2026-04-16;Fees;-３．５０'],
    ['single blanks between columns', '14/04/2026 Mill 52,00\n16/04/2026 Fees -3,50'],
    ['short forms of MT940', mt940(':61:260414C52NTRFNONREF\n:86:Mill', ':61:260416D3,50S   NONREF\n:86:Fees')],
    [
      'a web page as its table',
      '<html><table><tr><th>Date<th>Text<th>Amount<tr><td>2026-04-14</td><td><b>M&#105;ll</b></td><td>52</td></tr><tr><td>2026-04-16<td>Fees&nbsp;<td>-3.50</table>',
    ],
  ])('is read correctly if it has %s', async (_kind, text) => {
    expect(await read(text)).toEqual(both);
  });

  it('keeps a text with runs of blanks or a separator in it', async () => {
    expect(await read('14-Apr-2026,Old   Mill,52.00\n16-Apr-2026,Bank   fees,-3.50')).toEqual([
      '2026-04-14 +52 Old Mill',
      '2026-04-16 -3.5 Bank fees',
    ]);
    expect(await read('14/04/2026;Mill;52,00\n16/04/2026;Bank;fees;-3,50')).toEqual([
      both[0],
      '2026-04-16 -3.5 Bank fees',
    ]);
  });

  it('reports a row with an unknown payment status instead of importing it', async () => {
    const text = 'Date;Text;Amount;Status\n2026-04-14;Mill;52;Booked\n2026-04-16;Fees;-3,5;Stage 2';
    expect(await read(text)).toEqual([both[0], 'UNKNOWN_STATUS']);
    expect(await read(text, { columns: [{ column: 'D', meaning: 'none' }] })).toEqual(both);
  });

  it('asks the user whether each unknown payment status means booked, and follows the answers', async () => {
    const text =
      'Date;Text;Amount;Status\n2026-04-14;Mill;52;Stage 2\n2026-04-15;Oil;7;Stage 1\n2026-04-16;Tea;9;Failed';
    const answers = [
      { question: 'STATUS:Stage 2', answer: 'BOOKED' },
      { question: 'STATUS:Stage 1', answer: 'NOT_BOOKED' },
    ];
    expect(await read(text, { answers })).toEqual([both[0], 'NOT_COMPLETED', 'NOT_COMPLETED']);
  });

  it.each(['14 giu 2026. 09:15:00', '14 juni 2026'])('reads the month in %s', async (day) =>
    expect(await read(`Date;Text;Amount\n${day};Mill;52`)).toEqual(['2026-06-14 +52 Mill']),
  );

  it.each(['26/01/18', '26.01.12'])('asks for the date order if the year in %s can be first or last', async (day) => {
    const text = `Date;Text;Amount\n${day};Mill;52`;
    await expect(read(text)).rejects.toMatchObject({ question: 'DAY_ORDER' });
    expect(await read(text, { dayOrder: 'YEAR_FIRST' })).toEqual([`2026-01-${day.slice(-2)} +52 Mill`]);
  });

  it('is read with the column meanings and cell corrections that the user gave', async () => {
    const text = 'Siku;Nani;Toka;Ingia\n2026-04-14;Mill;;5x\n2026-04-16;Fees;3,50;';
    const columns = [
      { column: 'C', meaning: 'out' },
      { column: 'D', meaning: 'in' },
    ];
    const choices = { columns, cells: [{ cell: 'D2', text: '52,00' }] };
    await expect(read(text, { cells: choices.cells })).rejects.toMatchObject({ question: 'NO_COLUMN' });
    expect(await read(text, choices)).toEqual(both);
    const { columns: shown } = await readBankList(text, books, choices);
    expect(shown.map(({ heading, meaning }) => `${heading} ${meaning}`)).toEqual([
      'Siku day',
      'Nani text',
      'Toka out',
      'Ingia in',
    ]);
  });

  it('decodes XML character references, and is refused if its end is missing', async () => {
    const entry =
      '<Ntry><Amt Ccy="EUR">52</Amt><CdtDbtInd>CRDT</CdtDbtInd><BookgDt><Dt>2026-04-14</Dt></BookgDt><AddtlNtryInf>Caf&#233;</AddtlNtryInf></Ntry>';
    expect(await read(`<BkToCstmrStmt>${entry}</BkToCstmrStmt>`)).toEqual(['2026-04-14 +52 Café']);
    for (const text of [`<BkToCstmrStmt>${entry}`, '<OFX><STMTRS><STMTTRN><TRNAMT>5'])
      await expect(read(text)).rejects.toMatchObject({ reason: 'INCOMPLETE' });
  });
});
