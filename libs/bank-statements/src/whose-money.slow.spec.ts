import { sortBy } from 'es-toolkit';
import * as fc from 'fast-check';
import { makePaymentReference } from '@jointly/domain';
import { readList } from '@jointly/tables';
import { compare, type BookedMovement } from './comparison';
import { referenceOf } from './entry-reference';
import { bank } from './kind';
import { rowPartyFinder } from './matching/matching';
import { partyFinderAmong } from './matching/parties-named';
import { readBankList } from './read.fixture';
import { formats, writeStatement } from './statements.fixture';

const [alder, cedar] = ['Alder Bakery', 'Cedar Shop'] as const;
const members = [alder, cedar, 'Atelier 1', 'Atelier 2', 'Farm A', 'Farm B', 'KM 12'];
const parties = members.map((name, index) => ({ id: name, name, memberNumber: `${101 + index}` }));
const bill = { id: 'bill', partyId: cedar, paymentReference: makePaymentReference('bill') };

const entry = (partyId: string, reference: string, more: Partial<BookedMovement> = {}): BookedMovement => ({
  day: '2026-01-13',
  minor: 30,
  reference,
  partyIds: [partyId],
  isCounted: true,
  isFromList: true,
  ...more,
});
const typed = { isFromList: false };

/** Reads a statement, and returns the rows that can be entered. */
async function offered(text: string, book: readonly BookedMovement[] = []) {
  const payments = book.map(({ partyIds, reference }) => ({ partyId: partyIds[0]!, reference }));
  const known = { parties, payments, items: [], bills: [bill] };
  const findParties = rowPartyFinder(known);
  const findNamed = partyFinderAmong({ ...known, payments: [] });
  const list = await readBankList(text, { currency: 'EUR', decimals: 2 });
  const rows = list.rows
    .filter(({ currency }) => !currency)
    .map((row) => ({ ...row, reference: referenceOf(row), minor: Number(row.amount), partyIds: findParties(row) }));
  const days = list.rows.map(({ day }) => day).sort();
  const entries = book.map((line) => ({ ...line, namedIds: findNamed(line.reference) }));
  const comparison = await compare(rows, entries, { firstDay: days[0]!, lastDay: days.at(-1)! }, undefined);
  return rows
    .filter((row) => !comparison.recorded.has(row))
    .map((row) => ({ ...row, isDoubted: comparison.perhapsRecorded.has(row) }));
}

const statement = (...texts: string[]) =>
  ['Date,Text,Amount', ...texts.map((text) => `2026-01-13,${text},30.00`)].join('\n');

it('After any series of overlapping statements, each member is credited exactly what it paid', async () => {
  const relatives: Record<string, string> = { 'Jo Smith': alder, 'Kim Jones': cedar };
  const payers = [...members, ...Object.keys(relatives)];
  const anyPayment = fc.record({
    day: fc.integer({ min: 13, max: 16 }),
    payer: fc.constantFrom(...payers),
    purpose: fc.constantFrom('Dues2026', 'Dues', '', 'order 1 of 12', 'RX55K7Q2B'),
    amount: fc.constantFrom(30, 30, 45),
  });
  // A statement begins with a whole day, and ends at the moment of its download.
  const anyStatement = fc.record({
    format: fc.constantFrom(...formats),
    firstDay: fc.integer({ min: 13, max: 16 }),
    count: fc.integer({ min: 1, max: 12 }),
    order: fc.array(fc.nat(), { minLength: 12, maxLength: 12 }),
    isApproved: fc.boolean(),
    reversedPlace: fc.nat(20),
  });
  const anyPayments = fc.array(anyPayment, { minLength: 2, maxLength: 12 });
  const anySeries = fc.array(anyStatement, { minLength: 1, maxLength: 4 });
  const property = fc.property(anyPayments, anySeries, anyStatement, async (drawn, series, last) => {
    const paid = sortBy(drawn, ['day']).map((payment, number) => ({ ...payment, number }));
    const foreign = { id: '2222', currency: 'PLN', payments: [{ ...paid[0]!, payer: 'Abroad', number: 99 }] };
    const book: BookedMovement[] = [];
    for (const step of [...series, { ...last, firstDay: 13, count: 12 }]) {
      const listed = paid.filter(({ day }) => day >= step.firstDay).slice(0, step.count);
      const payments = sortBy(listed, [({ number }) => step.order[number]]);
      const text = writeStatement(step.format, [{ id: '1111', currency: 'EUR', payments }, foreign]);
      book.splice(step.reversedPlace, 1);
      for (const { day, minor, reference, partyIds } of await offered(text, book)) {
        // The treasurer accepts each proposal, and knows the relatives.
        const partyId = partyIds[0] ?? Object.entries(relatives).find(([name]) => reference.includes(name))?.[1];
        book.push(entry(partyId ?? 'nobody', reference, { day, minor, isCounted: step.isApproved }));
      }
    }
    expect(book.map(({ partyIds, day, minor }) => `${partyIds[0]} ${day} ${minor}`).sort()).toEqual(
      paid.map(({ payer, day, amount }) => `${relatives[payer] ?? payer} 2026-01-${day} ${amount}`).sort(),
    );
  });
  await fc.assert(property, { numRuns: 100 });
});

describe('Of two equal amounts on one day, only the new one is offered', () => {
  const long = 'flour '.repeat(40);
  it.each([
    ['two members write the same word', entry(alder, `${alder} Dues2026`), `${alder} Dues2026`, `${cedar} Dues2026`],
    ['two members write the same code', entry(alder, `${alder} RX55K7Q2B`), `RX55K7Q2B ${alder}`, `${cedar} RX55K7Q2B`],
    ['the payers are no members', entry(alder, 'Smith Dues2026'), 'SEPA Dues2026 Smith', 'Jones Dues2026'],
    ['the payers differ by an initial', entry(alder, 'S Smith'), 'S Smith', 'B Smith'],
    ['the texts differ by a number', entry(alder, 'Member 17'), 'Member 17', 'Member 215'],
    ['one member pays twice', entry(alder, `${alder} Dues2026 7001`), `${alder} 7001`, `${alder} Dues2026 7002`],
    ['the first was typed', entry(alder, 'Dues2026', typed), alder, `${cedar} Dues2026`],
    ['the new one names a bill', entry(alder, 'Cash', typed), alder, `Cash ${bill.paymentReference}`],
    ['the first was imported without its payer', entry(alder, 'January'), `January ${alder}`, `January ${cedar}`],
    ['the first was imported without a text', entry(alder, '–'), 'Smith', cedar],
    ['the first was paid for another member', entry(alder, `${cedar} QA12BC34`), `QA12BC34 sent ${cedar}`, 'Farm A'],
    ['the names follow a long text', entry(alder, long.slice(0, 200)), long + alder, long + cedar],
  ])('if %s', async (_case, recorded, old, text) => {
    for (const texts of [[old, text], [text, old], [text]])
      expect(await offered(statement(...texts), [recorded])).toMatchObject([{ text }]);
  });
});

it.each([
  ['has the next day', alder, `14,${alder}`],
  ['has the next day and fewer words', 'Jo Smith flour', '14,Smith'],
  ['shortens the name', 'Joanna Smithson flour', '13,SMITHS J flour'],
  ['breaks a word', 'Joanna Smithson', '13,Joan nasmith son'],
])('An imported payment is not offered again if another format %s', async (_case, earlier, row) => {
  const text = `${statement(cedar)}\n2026-01-${row},30.00`;
  expect(await offered(text, [entry(alder, earlier)])).toMatchObject([{ text: cedar }]);
});

it('A payment is offered with a warning if the statement lacks an imported one of another unknown payer', async () => {
  expect(await offered(statement('Jones'), [entry(alder, 'Smith')])).toMatchObject([{ isDoubted: true }]);
});

it.each([
  ['at 10:12', 'at 10:47'],
  ['from 07***123', 'from 07***456'],
  ['ref QA12BC34DE', 'ref QA12BC99XY'],
])('Of two messages without a name that differ in "%s" and "%s", the new one is offered', async (old, fresh) => {
  const message = (mark: string) => `You have received EUR 30.00 on 2026-01-13 ${mark}`;
  const book = (await offered(message(old))).map(({ reference }) => entry(alder, reference));
  for (const marks of [[old, fresh], [fresh, old], [fresh]])
    expect(await offered(marks.map(message).join('\n'), book)).toMatchObject([{ text: message(fresh) }]);
});

it('A statement has a question if its column of payers is remembered as not used', async () => {
  const content = `Date,Account holder,Text,Amount\n2026-01-13,${alder},Flour,+30.00`;
  const list = { content, known: { currency: 'EUR', decimals: 2 } };
  const { layout = '', notes } = await readList(bank, list);
  expect(notes).toEqual([]);
  const remembered = [{ layout, columns: [{ column: 'B', meaning: 'none' }], answers: [] }];
  expect((await readList(bank, { ...list, remembered })).questions).toContainEqual({
    code: 'UNUSED_NAMES:B',
    options: ['text', 'IGNORE'],
    values: { column: 'B', text: 'Account holder' },
  });
});

it.each([
  ['Member 17', 'Member 21', []],
  ['Member 17', 'Member 17', ['Atelier 1']],
  ['Garden plot no 7', 'Garden plot no 8', []],
  ['Kevään jäsenmaksu 103', 'Kevään jäsenmaksu 104', []],
  ['Vous avez reçu un envoi de 771234567', 'Vous avez reçu un envoi de 779876543', []],
  ['Cotisation janvier 2026', 'Cotisation janvier 2026', []],
  ['Jo Smith invoice 17', 'Jo Smith invoice 18', ['Atelier 1']],
  ['Atelier 1', 'Atelier 2', ['Atelier 2']],
  ['', 'Atelier 2 part 1', ['Atelier 2']],
  ['', 'Invoice 12', []],
  ['', 'Invoice No102', []],
  ['', 'Member 102 EUR', []],
  ['Membership 01/2026', 'Membership 01/2026', []],
  ['Member 103 dues', 'Member 102 dues', [cedar]],
  ['', 'Adhérent n° 0102', [cedar]],
  ['', `${alder} member 102`, [alder]],
])('After "%s" was entered for Atelier 1, "%s" proposes %j', async (earlier, text, partyIds) => {
  const book = [entry('Atelier 1', earlier, { day: '2025-12-13' })];
  expect(await offered(statement(text), book)).toMatchObject([{ partyIds }]);
});

describe('The payer is found', () => {
  it.each([
    'Account holder',
    'Account name',
    'Received from',
    'Sent by',
    'Credit party',
    'Titulaire du compte',
    'Reçu de',
    'Titular de la cuenta',
    'Kontoinhaber',
  ])('below the heading "%s"', async (heading) => {
    const text = `Date,${heading},Description,Amount\n2026-01-13,${alder},January,45.00\n2026-01-14,${cedar},,20.00`;
    expect(await offered(text)).toMatchObject([{ partyIds: [alder] }, { partyIds: [cedar] }]);
  });

  it.each(['Payer,Payee', 'From,To', 'Expéditeur,Bénéficiaire', 'Ordenante,Beneficiario', 'Auftraggeber,Empfänger'])(
    'on the other side of "%s", although a member holds the account',
    async (headings) => {
      const text = `Date,${headings},Amount\n2026-01-13,Smith,${alder},45.00\n2026-01-14,${alder},${cedar},-20.00`;
      expect(await offered(text)).toMatchObject([{ partyIds: [] }, { partyIds: [cedar] }]);
    },
  );

  it('beside a column that names the holder of the statement’s own account', async () => {
    const text = `Date,Account holder,Name,Amount\n2026-01-13,${alder},${cedar},45.00`;
    expect(await offered(text)).toMatchObject([{ text: cedar }]);
  });
});
