// A "return" is a supplier's credit note that names the goods that went back. A "holder" had such goods: a member, or
// the association for goods that nobody took.
import { Map } from 'immutable';
import { Decimal, quantityFromDecimal, type EnterpriseId, type Quantity } from '@jointly/kernel';
import { getOrThrow } from '../../../framework/get-or-throw';
import { associationBook } from '../../../framework/streams';
import type { Accepted, Invoice, Purchase } from './purchase';

type ByHolder = Map<string, Decimal>;
type Note = Pick<Invoice, 'returned' | 'afterReturns'>;
const zero = new Decimal(0);

export function sumReturned(notes: Iterable<Note>): ByHolder {
  let sums: ByHolder = Map();
  for (const { returned = [] } of notes)
    for (const { enterpriseId = associationBook, quantity } of returned)
      sums = sums.update(enterpriseId, zero, (sum) => sum.plus(quantity.value));
  return sums;
}

const listCountingReturns = ({ invoices }: Purchase) =>
  invoices.filter(({ returned, voided, approval }) => returned && !voided && approval !== 'AWAITED');

/** The returns that are in members' bills, once the invoices in `sharedNow` are shared or reversed. */
export function listBilledReturns({ invoices }: Purchase, sharedNow: readonly string[] = []): Invoice[] {
  const billed = invoices.filter(({ voided, allocationId }, id) => (sharedNow.includes(id) ? !voided : allocationId));
  return [...billed.values()].filter(({ returned }) => returned);
}

export const sumBilledReturns = (purchase: Purchase): ByHolder => sumReturned(listBilledReturns(purchase));

export const listHoldings = ({ accepted, surplus }: Accepted): ByHolder =>
  Map<string, Decimal>(accepted?.map(({ value }) => new Decimal(value))).set(
    associationBook,
    new Decimal(surplus?.value ?? 0),
  );

/** The quantities by which holders share an invoice or a credit note. Holders without a part are left out. */
export function weighHolders({ invoices }: Purchase, note: Note, goods: Accepted): ByHolder {
  if (note.returned) return sumReturned([note]);
  const free = listHoldings({ accepted: goods.free ?? Map() });
  const returned = sumReturned(note.afterReturns?.map((id) => getOrThrow(invoices, id)) ?? []);
  return listHoldings(goods)
    .map((quantity, holder) => quantity.minus(free.get(holder, zero)).minus(returned.get(holder, zero)))
    .filter((quantity) => quantity.gt(0));
}

/** Finds the returns that came before a new credit note for goods. A correction keeps those of the wrong note. */
export function findEarlierReturns(
  purchase: Purchase,
  note: Pick<Invoice, 'credits' | 'corrects' | 'returned' | 'lines'>,
) {
  if (!note.credits || note.returned || note.lines.every(({ kind }) => kind !== 'GOODS')) return undefined;
  if (note.corrects) return purchase.invoices.get(note.corrects)?.afterReturns;
  const ids = [...listCountingReturns(purchase).keys()];
  return ids.length > 0 ? ids : undefined;
}

/** What a member received and did not give back. Undefined while the delivery is incomplete. */
export function findKeptQuantity(purchase: Purchase, member: EnterpriseId): Quantity | undefined {
  const received = purchase.accepted?.get(member);
  if (!received || !purchase.invoices.some(({ returned }) => returned !== undefined)) return received;
  const kept = Decimal.sub(received.value, sumBilledReturns(purchase).get(member, zero));
  return quantityFromDecimal(Decimal.max(0, kept), received.unit);
}

/**
 * The rate of the association's fee on a paper. If members share the fee equally, a large buyer has paid a lower rate,
 * and a return gives no more than that back.
 */
export function findFeeRate(purchase: Purchase, note: Note, goods: Accepted): string | undefined {
  const { fee, terms } = purchase;
  if (!fee || !note.returned || terms.allocation.FEE !== 'EQUAL') return fee;
  const quantities = weighHolders(purchase, {}, goods).delete(associationBook);
  if (quantities.isEmpty()) return fee;
  const average = Decimal.sum(...quantities.values()).div(quantities.size);
  const largest = Decimal.max(
    average,
    ...note.returned.map(({ enterpriseId = '' }) => quantities.get(enterpriseId, zero)),
  );
  return average.div(largest).times(fee).toFixed();
}
