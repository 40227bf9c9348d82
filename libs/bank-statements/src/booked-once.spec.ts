// Generated years in which a treasurer types some payments and imports overlapping lists, in any order.
import * as fc from 'fast-check';
import { groupBy } from '@jointly/kernel';
import { compare, type BookedMovement } from './comparison';

const dayOf = (number: number): string => new Date(Date.UTC(2027, 0, 1 + number)).toISOString().slice(0, 10);

/** Members pay the same dues. The book's own money has amounts of its own: rent, a fee, cash paid in. */
const payers = [
  ...['abay', 'guna', 'gera', 'kolfe'].map((id) => ({ text: `TRANSFER ${id}`, partyIds: [id], minor: 50 })),
  { text: 'STANDING ORDER', partyIds: [], minor: -50 },
  { text: 'LEDGER FEE', partyIds: [], minor: -3 },
  { text: 'DEPOSIT BRANCH', partyIds: [], minor: 300 },
];

/** Each payer pays once in a period of 28 days at most, so that equal payments are more than two weeks apart. */
const payment = fc.record({
  payer: fc.nat(payers.length - 1),
  period: fc.nat(12),
  day: fc.nat(12),
  /** By how many days the typed date differs from the bank's. */
  off: fc.integer({ min: -6, max: 6 }),
  typedAt: fc.option(fc.nat(100), { freq: 2 }),
  waits: fc.boolean(),
});

const year = fc.record({
  payments: fc.uniqueArray(payment, { minLength: 20, maxLength: 70, selector: (row) => `${row.payer} ${row.period}` }),
  lists: fc.array(fc.record({ from: fc.nat(364), days: fc.nat(90), at: fc.nat(100) }), { maxLength: 12 }),
  openedOn: fc.nat(40),
});

it('Every payment is booked exactly once, however manual entries and imported bank statements overlap', async () => {
  const check = fc.property(year, async ({ payments, lists, openedOn }) => {
    const bankRows = payments.map(({ payer, period, day, ...typing }, id) => {
      const { text, ...paid } = payers[payer]!;
      return { id, ...paid, ...typing, reference: text, number: period * 28 + day, day: dayOf(period * 28 + day) };
    });
    const opening = { day: dayOf(openedOn), minor: 1000, reference: '', partyIds: [], isOpening: true };
    const book: (BookedMovement & { id?: number })[] = [{ ...opening, isCounted: true }];
    const importList = async (from: number, until: number) => {
      const rows = bankRows.filter(({ number }) => number >= from && number <= until);
      const days = rows.map(({ day }) => day).sort();
      const { recorded } = await compare(
        rows,
        book,
        { firstDay: days[0] ?? '', lastDay: days.at(-1) ?? '' },
        undefined,
      );
      book.push(...rows.flatMap((row) => (recorded.has(row) ? [] : { ...row, isCounted: false, isFromList: true })));
    };
    const type = ({ id, number, off, waits, minor, partyIds }: (typeof bankRows)[number]) => {
      // She types nothing that she sees in the books, and nothing that the opening balance contains.
      if (Math.min(number, number + off) <= openedOn || book.some((line) => line.id === id)) return;
      book.push({ id, minor, partyIds, day: dayOf(number + off), reference: `Slip ${id}`, isCounted: !waits });
    };
    for (let moment = 0; moment <= 100; moment++) {
      bankRows.filter(({ typedAt }) => typedAt === moment).forEach(type);
      for (const { from, days } of lists.filter(({ at }) => at === moment)) await importList(from, from + days);
    }
    await importList(0, 365);
    const booked = groupBy(book, ({ id }) => `${id}`);
    expect(bankRows.map(({ id }) => booked.get(`${id}`)?.length ?? 0)).toEqual(
      bankRows.map(({ number }) => Number(number > openedOn)),
    );
  });
  await fc.assert(check, { seed: 66, numRuns: 40 });
});
