import { readBankList, type Answers } from './read.fixture';

const birr = { currency: 'ETB', decimals: 2 };
const read = async (text: string, books = birr, answers: Answers = {}): Promise<string[]> => {
  const { rows, unread } = await readBankList(text, books, answers);
  const sign = { IN: '+', OUT: '-' };
  return [
    ...rows.map(({ day, direction, amount, currency = '', text: said }) =>
      `${day} ${sign[direction]}${amount}${currency} ${said}`.trim(),
    ),
    ...unread.map(({ row, reason }) => `${row} ${reason}`),
  ];
};

describe('readBankList: a bank statement', () => {
  it('is read with its columns in any order, below a title and above totals', async () => {
    const list = [
      'Banco del Valle;;;;',
      'Movimientos del 01/03/2026 al 31/03/2026;;;;',
      'Oficina;Fecha;Concepto;Cargo;Abono;Saldo',
      '12;02/03/2026;SALDO ANTERIOR;;;1.000,00',
      '12;03/03/2026;TELARES RIO;;2.500,00;3.500,00',
      '12;04/03/2026;COMISION;3,50;;3.496,50',
      ';;TOTALES;3,50;2.500,00;',
    ].join('\n');
    expect(await read(list)).toEqual(['2026-03-03 +2500 TELARES RIO', '2026-03-04 -3.5 COMISION']);
  });

  it.each([
    ['900,00-', '-900'],
    ['−900,00', '-900'],
    ['(900.00)', '-900'],
    ['900.00 DR', '-900'],
    ['900.00 Cr', '+900'],
    ['ETB 900', '+900'],
    ['900.0000', '+900'],
  ])('is read with the right direction for an amount written as %s', async (amount, signed) => {
    expect(await read(`Date;Text;Amount\n18.01.2026;X;${amount}`)).toEqual([`2026-01-18 ${signed} X`]);
  });

  it('is read as a returned payment where the credit column has a minus', async () => {
    const list = 'Date;Text;Credit;Debit\n18.01.2026;CHEQUE;5,00;\n19.01.2026;RETURNED;-5,00;\n20.01.2026;FEE;;-1,00';
    expect(await read(list)).toEqual(['2026-01-18 +5 CHEQUE', '2026-01-19 -5 RETURNED', '2026-01-20 -1 FEE']);
  });

  it('is dated by its booking day, not its value day', async () => {
    const list = [
      'F. Valor;F. Operación;Tipo;Concepto;Importe',
      '20/03/2026;18/03/2026;Pago recibido;A;5,00',
      '20/03/2026;19/03/2026;Transferencia enviado;B;6,00',
    ];
    expect(await read(list.join('\n'))).toEqual(['2026-03-18 +5 A', '2026-03-19 -6 B']);
  });

  it('is read by its only column of amounts if it has no headings, even if names end with a number', async () => {
    const list = '18 Jan 2026\t5000\tMEMBER 1\n19 Jan 2026\t6000\tMEMBER 2';
    expect(await read(list)).toEqual(['2026-01-18 +5000 MEMBER 1', '2026-01-19 +6000 MEMBER 2']);
  });

  it('gets its directions from the running balance if it has no signs, whichever row comes first', async () => {
    const head = 'Date,Text,Amount,Balance';
    const rows = ['OPENING BALANCE,,100.00', 'A,5.00,95.00', 'B,10.00,105.00'].map(
      (row, at) => `${at + 13}/01/2026,${row}`,
    );
    const signed = ['2026-01-14 -5 A', '2026-01-15 +10 B'];
    expect(await read([head, ...rows].join('\n'))).toEqual(signed);
    expect(await read([head, ...[...rows].reverse()].join('\n'))).toEqual([...signed].reverse());
    expect(await read([head, ...rows.slice(1), '16/01/2026,C,5.00,100.00'].join('\n'))).toContain('2 NO_DIRECTION');
  });

  it('gets the directions of unsigned amounts from balances that only some rows have', async () => {
    const listed = (...rows: string[]): string =>
      ['Date,Text,Amount,Balance', '13/01/2026,OPENING BALANCE,,100.00', ...rows].join('\n');
    const days = ['14/01/2026,A,5.00,', '15/01/2026,B,10.00,95.00', '16/01/2026,C,7.00,', '17/01/2026,D,2.00,100.00'];
    expect(await read(listed(...days))).toEqual([
      ...['2026-01-14 +5 A', '2026-01-15 -10 B'],
      ...['2026-01-16 +7 C', '2026-01-17 -2 D'],
    ]);
    for (const rows of [
      ['14/01/2026,A,5.00,', '15/01/2026,B,5.00,100.00'],
      ['14/01/2026,A,5.00,95.00', '15/01/2026,B,5.00,'],
      ['14/01/2026,A,5.00,180.00'],
    ])
      expect((await read(listed(...rows))).at(-1)).toMatch('NO_DIRECTION');
  });

  it('without headings is split into amounts and balances, even with whole amounts such as "950" and "1.250"', async () => {
    const rows = ['950\t10.950', '1.250\t12.200', '950\t13.150'].map((row, at) => `${at + 13}.01.2026\tA\t${row}`);
    expect(await read(rows.join('\n'))).toEqual(['2026-01-13 +950 A', '2026-01-14 +1250 A', '2026-01-15 +950 A']);
    const dinars = { currency: 'TND', decimals: 3 };
    await expect(read('13.01.2026\tA\t950\n14.01.2026\tB\t1.250', dinars)).rejects.toThrow('DECIMAL_MARK');
  });

  it('raises a question if its dates or decimals are ambiguous, and is read with the answer', async () => {
    const days = 'Date,Text,Amount\n02/03/2026,A,5.00\n04/05/2026,B,6.00';
    await expect(read(days)).rejects.toMatchObject({ question: 'DAY_ORDER', example: '02/03/2026' });
    expect(await read(days, birr, { dayOrder: 'MONTH_FIRST' })).toEqual(['2026-02-03 +5 A', '2026-04-05 +6 B']);
    for (const short of ['26-01-18', '26-01-28']) {
      const one = `Date,Text,Amount\n${short},A,5.00`;
      await expect(read(one)).rejects.toMatchObject({ question: 'DAY_ORDER', example: short });
      expect(await read(one, birr, { dayOrder: 'YEAR_FIRST' })).toEqual([`20${short} +5 A`]);
    }
    const dinars = { currency: 'TND', decimals: 3 };
    const marks = 'Fecha;Concepto;Monto\n18.01.2026;A;12,750\n19.01.2026;B;5,250';
    await expect(read(marks, dinars)).rejects.toMatchObject({ question: 'DECIMAL_MARK', example: '12,750' });
    expect(await read(marks, dinars, { decimalMark: ',' })).toEqual(['2026-01-18 +12.75 A', '2026-01-19 +5.25 B']);
  });

  it('reports a row with an invalid day or amount by its row number in the spreadsheet', async () => {
    const rows = ['18/01/2026,ABAY,5.00,', 'soon,MILL,6.00,', '18/01/2026,GUNA,7.25,JPY', '18/01/2026,SARA,8.00,'];
    expect(await read(['Bank of Ambo', '', 'Date,Text,Amount,Currency', ...rows].join('\n'))).toEqual([
      ...['2026-01-18 +5 ABAY', '2026-01-18 +8 SARA'],
      ...['5 NO_DAY', '6 NO_AMOUNT'],
    ]);
  });

  it('reports unreadable rows with a reason, and keeps the currency of a foreign amount', async () => {
    const rows = [
      'soon,A,5.00,,',
      '18/01/2026,B,many,,',
      '18/01/2026,C,USD 7.00,,',
      '18/01/2026,D,8.00,Failed,',
      '18/01/2026,E,,,3.00',
    ];
    expect(await read(['Date,Text,Amount,Status,Balance', ...rows].join('\n'))).toEqual([
      '2026-01-18 +7USD C',
      ...['2 NO_DAY', '3 NO_AMOUNT', '5 NOT_COMPLETED', '6 NO_AMOUNT'],
    ]);
  });
});

describe('Pasted mobile money messages', () => {
  it('are read as payments and their fees, without the balances', async () => {
    const messages = [
      'UBC1DE23FG Confirmed. You have received Ksh2,300.00 from AMANI WEAVERS 0700000201 on 3/2/26 at 9:05 AM New M-PESA balance is Ksh2,700.00.',
      'UBC1DE23FH Confirmed. Ksh150.00 paid to POSTA on 14/2/26 at 9:05 AM. New M-PESA balance is Ksh2,550.00. Transaction cost, Ksh5.00.',
    ].join('\n');
    const { rows, isOfMessages } = await readBankList(messages, { currency: 'KES', decimals: 2 });
    expect(isOfMessages).toBe(true);
    expect(rows).toMatchObject([
      { day: '2026-02-03', amount: '2300', direction: 'IN', reference: 'UBC1DE23FG' },
      { day: '2026-02-14', amount: '150', direction: 'OUT', reference: 'UBC1DE23FH' },
      { day: '2026-02-14', amount: '5.00', direction: 'OUT', isFee: true },
    ]);
    expect(rows[0]!.text).not.toContain('balance');
  });

  it('are read in French, with francs that have no decimals', async () => {
    const francs = { currency: 'XOF', decimals: 0 };
    const message = 'Vous avez envoyé 7.500F à Awa le 18 févr. 2026. Frais: 75F. Nouveau solde: 22.425F';
    expect(await read(message, francs)).toEqual([
      '2026-02-18 -7500 Vous avez envoyé 7.500F à Awa le 18 févr. 2026',
      '2026-02-18 -75 Frais: Vous avez envoyé 7.500F à Awa le 18 févr. 2026',
    ]);
  });

  it('are all read if only some have an empty line between them', async () => {
    const [one, two, three] = [1, 2, 3].map((birr) => `You have received ETB ${birr}.00 from Awa on 2026-02-18.`);
    expect(await read(`${one}\n${two}\n\n${three}`)).toHaveLength(3);
  });

  it('are not mistaken for the rows of a table', async () => {
    const table = 'Date;Text;Balance;Amount\n2026-02-18;Received from Awa;900 ETB;5 ETB';
    expect(await read(table)).toEqual(['2026-02-18 +5 Received from Awa']);
  });
});

describe('Standard formats of bank statements', () => {
  const euros = { currency: 'EUR', decimals: 2 };

  it('MT940 is dated by the booking day, also across New Year, and a reversal flips the direction', async () => {
    const list = [
      ':20:X',
      ':60F:C251230EUR10,00',
      ':61:2601021231C12,5NTRFNONREF//1',
      ':86:AWA',
      ':61:260103RC2,NTRFNONREF//2',
      ':86:166?00RETURN?20SVWZ+Bread?32MILL',
      ':62F:C260103EUR20,50',
    ].join('\r\n');
    expect(await read(list, euros)).toEqual(['2025-12-31 +12.5 AWA', '2026-01-03 -2 RETURN Bread MILL']);
  });

  it('MT940: the text after two slashes is read as the bank’s reference', async () => {
    const bookings = [
      ':61:260102C5,NTRFINV/12//8821',
      ':61:260103C6,NTRFNONREF',
      ':61:many',
      ':86:MILL',
      ':61:269903C7,NTRF',
    ];
    const { rows, unread } = await readBankList([':20:X', ':60F:C251230EUR10,00', ...bookings].join('\r\n'), euros);
    expect(rows.map(({ reference }) => reference)).toEqual(['8821', undefined]);
    expect(unread).toMatchObject([
      { row: 5, reason: 'NO_AMOUNT' },
      { row: 7, reason: 'NO_DAY' },
    ]);
  });

  it('CAMT.053: an unreadable entry is reported by its entry number, also after a batch booking', async () => {
    const part = '<TxDtls><Amt Ccy="EUR">2</Amt></TxDtls>';
    const entry = (day: string, details = '') =>
      `<Ntry><Amt Ccy="EUR">4</Amt><CdtDbtInd>CRDT</CdtDbtInd><BookgDt><Dt>${day}</Dt></BookgDt><NtryDtls>${details}</NtryDtls></Ntry>`;
    const list = `<Document><BkToCstmrStmt>${entry('2026-01-05', part + part)}${entry('')}</BkToCstmrStmt></Document>`;
    expect(await read(list, euros)).toEqual(['2026-01-05 +2', '2026-01-05 +2', '2 NO_DAY']);
  });

  it('CAMT.053: a pending entry is reported as NOT_COMPLETED', async () => {
    const entry = (status: string, amount: string) =>
      `<Ntry><Amt Ccy="EUR">${amount}</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts>${status}</Sts><BookgDt><Dt>2026-01-05</Dt></BookgDt></Ntry>`;
    const list = `<Document><BkToCstmrStmt><Stmt>${entry('BOOK', '3.10')}${entry('PDNG', '4')}</Stmt></BkToCstmrStmt></Document>`;
    expect(await read(list, euros)).toEqual(['2026-01-05 +3.10', '2 NOT_COMPLETED']);
  });

  it('OFX is read without closing tags', async () => {
    const list =
      'OFXHEADER:100\n\n<OFX><STMTRS><CURDEF>USD<STMTTRN><DTPOSTED>20260105120000<TRNAMT>-3.10<FITID>7<NAME>A &amp; B\n</STMTTRN></STMTRS></OFX>';
    expect(await read(list, euros)).toEqual(['2026-01-05 -3.10USD A & B']);
  });

  it.each([
    '<OFX><STMTRS><STMTTRN><TRNAMT>3.10</TRNAMT><NAME>A</NAME></STMTTRN></STMTRS></OFX>',
    '<Document><BkToCstmrStmt><Ntry><Amt Ccy="EUR">3.10</Amt><CdtDbtInd>CRDT</CdtDbtInd></Ntry></BkToCstmrStmt></Document>',
  ])('a booking without a day is reported as NO_DAY: %s', async (list) => {
    expect(await read(list, euros)).toEqual(['1 NO_DAY']);
  });
});
