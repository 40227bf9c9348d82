import { readBankList } from './read.fixture';

/** The signed amounts that are read, and how many rows are not. */
async function read(lines: readonly string[], currency = 'EUR', decimals = 2): Promise<(string | number)[]> {
  const { rows, unread } = await readBankList(lines.join('\r\n'), { currency, decimals });
  const signed = rows.map(({ day, direction, amount }) => `${day.slice(5)} ${direction === 'IN' ? '+' : '-'}${amount}`);
  return unread.length > 0 ? [...signed, unread.length] : signed;
}

describe('Statements from banks and mobile money providers', () => {
  it('may have a table for each month, each with its own order of columns', async () => {
    const january = [
      'January',
      'Date;Text;Amount;Balance',
      '18/01/2026;ABAY;250,00;1250,00',
      '19/01/2026;FEE;-2,00;1248,00',
    ];
    const february = ['February', 'Date;Balance;Amount;Text', '18/02/2026;1348,00;100,00;GUNA'];
    expect(await read([...january, ...february])).toEqual(['01-18 +250', '01-19 -2', '02-18 +100']);
  });

  it('are read even if a single payment stands between a summary and totals', async () => {
    const above = ['Número de Clientes,Nombre,Moneda,Saldo inicial', '123,COOPERATIVA,NIO,"10,000.00"', ''];
    const rows = [
      'Fecha de Transacción,Descripción de Transacción,Débito,Crédito',
      '18/01/2026,AGUILAR,0.00,"2,500.00"',
    ];
    const below = ['', 'Resumen de Estado Bancario', 'Total Débitos,Total Créditos', '100.00,"2,500.00"'];
    expect(await read([...above, ...rows, ...below], 'NIO')).toContain('01-18 +2500');
  });

  it('may have commas between cells that are padded with blanks', async () => {
    const rows = [
      '  Date     ,Narration            ,Debit Amount   ,Credit Amount ',
      ' 18/01/26  ,NEFT  GANGA WEAVERS  ,       0.00    ,   125000.00  ',
    ];
    expect(await read(rows, 'INR')).toEqual(['01-18 +125000']);
  });

  it('are read with dates that begin with a two-digit year, such as 26-01-18', async () => {
    const days = (...texts: string[]) => ['Date;Text;Amount', ...texts.map((day) => `${day};ABAY;5,00`)].join('\n');
    const daysIn = async (list: string) =>
      (await readBankList(list, { currency: 'EUR', decimals: 2 })).rows.map(({ day }) => day);
    expect(await daysIn(days('26-01-18', '26-01-19'))).toEqual(['2026-01-18', '2026-01-19']);
    expect(await daysIn(days('26/02/03 10:15', '25/12/30 09:00'))).toEqual(['2026-02-03', '2025-12-30']);
    expect(await daysIn(days('30-12-25', '03-01-26'))).toEqual(['2025-12-30', '2026-01-03']);
    expect(await daysIn(days('18-01-26'))).toEqual(['2026-01-18']);
    await expect(daysIn(days('26-01-18'))).rejects.toThrow('DAY_ORDER');
  });

  it('are read with the direction of payment given as "N/C", "N/D", "Af" or "Bij"', async () => {
    expect(await read(['Fecha;Tipo;Concepto;Monto', '18/01/2026;N/C;A;5,00', '19/01/2026;N/D;B;6,00'])).toEqual([
      '01-18 +5',
      '01-19 -6',
    ]);
    expect(await read(['18.01.2026;A;5,00;Bij', '19.01.2026;B;6,00;Af'])).toEqual(['01-18 +5', '01-19 -6']);
    await expect(read(['Date;Type;Text;Amount', '18/01/2026;Deposit;A;5,00', '19/01/2026;ZZ;B;6,00'])).rejects.toThrow(
      'MONEY_IN',
    );
  });

  it('may have failed or pending payments, which are reported as unread', async () => {
    const rows = [
      '18/01/2026;A;Succès;5,00',
      '19/01/2026;B;Échec;6,00',
      '20/01/2026;C;Umsatz vorgemerkt;7,00',
      '20/01/2026;D;REVERTED;8,00',
    ];
    expect(await read(['Date;Client;Statut;Montant', ...rows])).toEqual(['01-18 +5', 3]);
  });

  it('may have payers whose names contain "total" or "balance", which are read as payments', async () => {
    const payers = ['TOTAL ENERGIES', 'ENDALE BALANCE OF BILL 7', 'SOLDE FACTURE 12'].map(
      (payer) => `18/01/2026;${payer};5,00`,
    );
    const others = [
      '31/01/2026;TOTAL;15,00',
      '31/01/2026;SOLDE CREDITEUR AU 31.01.2026;900,00',
      '31/01/2026;Closing balance;900,00',
    ];
    expect(await read(['Date;Libellé;Crédit', ...payers, ...others])).toEqual(['01-18 +5', '01-18 +5', '01-18 +5']);
  });

  it('are read with a negative debit as money in, unless all debits are negative', async () => {
    const head = 'Date;Text;Paid in;Paid out';
    expect(await read([head, '18/01/2026;FEE;;5,00', '19/01/2026;REFUND;;-5,00'])).toEqual(['01-18 -5', '01-19 +5']);
    expect(await read([head, '18/01/2026;FEE;;-5,00', '19/01/2026;A;6,00;'])).toEqual(['01-18 -5', '01-19 +6']);
  });

  it('are dated from the transaction number if a message has no other date', async () => {
    const message =
      'Vous avez recu 5000 FCFA du 770000001 AWA. Nouveau solde: 12500 FCFA. Reference: PP260118.1012.A12345.';
    expect(await read([message], 'XOF', 0)).toEqual(['01-18 +5000']);
  });

  it('may have a batch booking in CAMT, which is split into its payments', async () => {
    const part = (amount: string, name: string): string =>
      `<TxDtls><Amt Ccy="EUR">${amount}</Amt><RltdPties><Dbtr><Nm>${name}</Nm></Dbtr></RltdPties></TxDtls>`;
    const entry = `<Amt Ccy="EUR">350.5</Amt><CdtDbtInd>CRDT</CdtDbtInd><BookgDt><Dt>2026-01-18</Dt></BookgDt>`;
    const list = `<Document><BkToCstmrStmt><Ntry>${entry}<NtryDtls>${part('100.5', 'A')}${part('250', 'B')}</NtryDtls></Ntry></BkToCstmrStmt></Document>`;
    expect(await read([list])).toEqual(['01-18 +100.5', '01-18 +250']);
  });
});
