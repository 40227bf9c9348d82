import { readList } from '@jointly/tables';
import { opening } from './opening-rows';

const parties = [
  { kind: 'MEMBER', id: 'elm', name: 'Elm', memberNumber: '2' },
  { kind: 'MEMBER', id: 'oak', name: 'Oak' },
  { kind: 'SUPPLIER', id: 'mill', name: 'Mill' },
] as const;
const known = { parties, currency: 'EUR', language: 'en' };

/** Confirms the proposed columns, and returns what each row owes, with its remarks. A bar ends a row. */
async function read(list: string, given: Record<string, string> = {}) {
  const content = list.replaceAll('|', '\n');
  const answers = Object.entries(given).map(([question, answer]) => ({ question, answer }));
  const proposal = await readList(opening, { content, known, choices: { answers } });
  const columns = proposal.columns.map(({ column, meaning }) => ({ column, meaning: meaning ?? 'none' }));
  const { rows } = await readList(opening, { content, known, choices: { answers, columns } });
  const results = rows.map(({ value, remarks }) => [
    ...(value ? [Number(value.amount) * (value.kind === 'PAYABLE' ? -1 : 1)] : []),
    ...remarks.map(({ code }) => code),
  ]);
  return results.map((parts) => parts.join(' ')).join('|');
}

describe('A treasurer’s list of debts', () => {
  it.each([
    ['Name;Dues;Status|Elm;120;Paid|Oak;120;Not paid', 'SETTLED', 'YES', 'NOTHING_OPEN|120'],
    ['Name;Amount;Paid?|Elm;120;yes|Oak;120;no', 'SETTLED', 'YES', 'NOTHING_OPEN|120'],
    ['Name;Amount due;Paid|Elm;120;x|Oak;120;', 'SETTLED', 'YES', 'NOTHING_OPEN|120'],
    ['Name;Amount;Paid|Elm;120;1|Oak;120;0', 'SETTLED', 'YES', 'NOTHING_OPEN|120'],
    ['Mitglied;Beitrag;bezahlt am|Elm;120,00;14.03.2026|Oak;120,00;', 'SETTLED', 'YES', 'NOTHING_OPEN|120'],
    ['Name;Amount;Payment date|Elm;120;2026-03-14', 'SETTLED', 'NO', '120'],
    ['Name;Dues;Paid;Balance|Elm;120;;-120', 'MISMATCH:BALANCE', 'IGNORE', '-120 MISMATCH'],
    ['Nom;Dette|Elm;120|Mill;50', 'WHO_OWES', 'MEMBER', '120|-50'],
    ['Socio;Cuota;Pagado;Por pagar|Elm;120;90;30|TOTAL;120;90;30', 'WHO_OWES', 'MEMBER', '30|TOTAL'],
    ['Socio;Quota;Versato;Da pagare|Elm;120;90;30|Oak;120;120;0', 'WHO_OWES', 'MEMBER', '30|NOTHING_OPEN'],
    ['Naam;Te betalen|Elm;120', 'WHO_OWES', 'WE', '-120'],
    ['Nome;A pagar;Pago|Mill;120;90', 'PAID_TAKEN_OFF', 'NO', '-30'],
    ['Name;Owes;Paid|Elm;120;120|Oak;120;90', 'PAID_TAKEN_OFF', 'NO', 'NOTHING_OPEN|30'],
    ['Mitglied;Soll;Ist|Elm;120;90', 'PAID_TAKEN_OFF', 'NO', '30'],
    ['Name;Due;Paid|Elm;120;90', 'PAID_TAKEN_OFF', 'YES', '120'],
    ['Name;Opening balance;Paid|Elm;120;90', 'PAID_TAKEN_OFF', 'NO', '30'],
    ['Nom;À payer;Payé|Elm;120;90', 'PAID_TAKEN_OFF', 'NO', '30'],
    ['Nom;Cotisation;Versement 1;Versement 2|Elm;120;50;40|Oak;120;;20', 'PAYMENTS', 'ALL', '30|100'],
    ['Name;Dues;Payment 1;Payment 2|Elm;120;50;50', 'PAYMENTS', 'ALL', '20'],
    ['Name;Dues;Paid;2nd instalment|Elm;120;50;40', 'PAYMENTS', 'ALL', '30'],
    ['Mitglied;Beitrag;1. Rate;2. Rate|Elm;120;50;40,50', 'PAYMENTS', 'ALL', '29.5'],
    ['Name;Dues;Payment 1;Payment 2;Total paid|Elm;120;50;40;90', 'PAYMENTS', 'E', '30'],
  ])('%s waits for the question %s', async (list, question, answer, result) => {
    expect((await read(list)).split('|')[0]).toBe(question);
    expect(await read(list, { [question]: answer })).toBe(result);
  });

  it.each([
    ['No.;Name;Due;Paid;Balance|1;Elm;120;90;30|2;Oak;120;150;(30)|;Total;240;240;0', '30|-30|TOTAL'],
    ['Name;Amount;Paid;Date paid|Elm;120;90;2026-03-14|Oak;120 euros;nil;', '30|120'],
    ['Name;Amount;Paid;Balance|Elm;120;90;|Oak;120;120;-', 'BALANCE_EMPTY|NOTHING_OPEN'],
    ['Name;Credit balance|Elm;120', '-120'],
    ['Name;Balance;Status|Elm;30 CR;Paid', '-30 CHECK_DEBT'],
    ['Name;We owe|Elm;120', '-120'],
    ['Nom;Cotisation;Payé;Reste à payer|Elm;120;90;30', '30'],
    ['Name;Total;Credit|Elm;120;120', 'TWO_AMOUNTS'],
    ['Name;Balance|Elm;30|Mill;50|Total;-20', '30|-50|TOTAL'],
    ['Name;Balance|Elm;30|Oak;50|Total;95', '30|50|MISMATCH:TOTAL_ROW'],
    ['Name;Balance|Elm;30 in credit|Oak;120 paid', '30 CHECK_DEBT|120 CHECK_DEBT'],
    ['Name;Balance;Remarks|Elm;30;part paid|Oak;9;written off|Mill;5;will call', '30 CHECK_DEBT|9 CHECK_DEBT|-5'],
    ['Name;Amount;Paid|Elm;120;-90', '210 CHECK_DEBT'],
    ['Name;Balance|Elm;30|Oak;50|2;80', '30|50|80 CHECK_DEBT'],
  ])('%s gives %s', async (list, result) => {
    expect(await read(list)).toBe(result);
  });

  it.each([
    ['Name;Dues;Payment no|Elm;120;17', { 'COLUMN:balance': 'B' }, '120'],
    ['Name;Dues;Fine;Paid|Elm;120;15;120|Oak;120;;90', { 'UNUSED_FIGURES:C': 'charge' }, '15|30'],
  ])('%s with the choice %j gives %s', async (list, answers, result) => {
    expect(await read(list, answers)).toBe(result);
  });
});

describe('The side that a person chooses for a row of an opening list', () => {
  it.each([
    ['Name;Balance|Elm;120|Mill;50', '-120|50'],
    ['Name;Balance|Elm;120 DR|Mill;-50', '-120|50'],
    ['Name;Balance;Dr/Cr|Elm;120;ours|Mill;50;CR', '-120|50'],
    ['Name;Debit;Credit|Elm;150;30|Mill;;50', '-120|50'],
    ['Nom;Dette|Elm;120|Mill;50', '-120|50'],
    ['Name;Amount;Paid|Elm;150;30|Mill;40;90', '-120|50 CHECK_DEBT'],
  ])('outweighs what %s says', async (list, result) => {
    expect(await read(list, { 'ROW_IS:2': 'WE_OWE', 'ROW_IS:3': 'THEY_OWE' })).toBe(result);
  });
});

describe('The chosen columns of an opening list count, whatever their headings say', () => {
  const headings = 'Name;Member number;Balance;Amount;Fine;Paid;Debit;Credit;Dr/Cr;Currency;Due date;Invoice';
  const common = { name: 'Elm', memberNumber: '2', currency: 'EUR', due: '2026-03-14', document: 'B7' };
  const layouts: Record<string, string>[] = [
    { ...common, amount: '120', charge: '1', paid: '51', balance: '70', side: 'CR' },
    { ...common, receivable: '30', payable: '100' },
  ];

  it.each([...opening.meanings.keys()])('with the headings moved by %i', async (shift) => {
    const meanings = [...opening.meanings.slice(shift), ...opening.meanings.slice(0, shift)];
    for (const cells of layouts) {
      const columns = meanings.map((meaning, index) => ({
        column: String.fromCodePoint(65 + index),
        meaning: meaning in cells ? meaning : 'none',
      }));
      const content = `${headings}\n${meanings.map((meaning) => cells[meaning] ?? '').join(';')}`;
      const { rows } = await readList(opening, { content, known, choices: { columns } });
      const value = { party: parties[0], kind: 'PAYABLE', amount: '70.00', due: '2026-03-14', document: 'B7' };
      expect(rows).toMatchObject([{ value, remarks: [] }]);
    }
  });
});
