// Suggests what each payment on a bank's list is for.
import { uniq } from 'es-toolkit';
import { findPaymentReferences } from '@jointly/domain';
import { groupBy, idsOf } from '@jointly/kernel';
import type { Bill, Known, OpenItem } from './known-data';
import type { BankRow } from '../list';
import { OpenItems } from './open-items';
import { partyFinderAmong } from './parties-named';

type Certainty = 'SURE' | 'CHOOSE' | 'UNKNOWN' | 'ENTERED';

export interface Match {
  readonly certainty: Certainty;
  readonly itemIds: readonly string[];
  /** The only party that the row names. It may have no open items. */
  readonly partyId?: string;
}

/** The most open items that are returned to choose from. */
const maxItems = 4;

/**
 * Returns what each row may be for. Rows that name a bill by its reference are matched first, so that no other row
 * takes the bill. The others are matched by name and amount.
 */
export function matchBankRows(rows: readonly BankRow[], known: Known, isRecorded: (index: number) => boolean): Match[] {
  const openItems = new OpenItems(known.items);
  const byReference = billMatcher(known.bills, openItems);
  const byName = nameMatcher(known, openItems);
  const firstMatches = rows.map((row, index): Match | undefined => {
    // Only rows in a foreign currency have one. The items are in the currency of the books.
    if (row.currency) return { certainty: 'UNKNOWN', itemIds: [] };
    if (isRecorded(index)) return { certainty: 'ENTERED', itemIds: [] };
    // A fee has the text of its payment, and is no payment of that party.
    return row.isFee ? { certainty: 'UNKNOWN', itemIds: [] } : byReference(row);
  });
  return rows.map((row, index) => firstMatches[index] ?? byName(row));
}

/** The payment references in a row. The bank writes them in the text or in a column of their own. */
export const referencesIn = ({ text, reference = '' }: BankRow): string[] =>
  findPaymentReferences(`${text} | ${reference}`);

/**
 * Matches rows by payment reference. A match is sure if the row names one bill and pays no more than its open amount,
 * so a bill that was paid or cancelled is never sure. It is also sure if the row equals the bills that it names, or
 * all bills of the party.
 */
function billMatcher(bills: readonly Bill[], open: OpenItems): (row: BankRow) => Match | undefined {
  const byReference = groupBy(bills, ({ paymentReference }) => paymentReference);
  return (row) => {
    const namedBills = row.direction === 'IN' ? referencesIn(row).flatMap((one) => byReference.get(one) ?? []) : [];
    const [bill, another] = namedBills;
    if (!bill) return undefined;
    const partyIds = uniq(namedBills.map(({ partyId }) => partyId));
    const isSure = !another && Number(row.amount) <= open.leftOf(bill.id);
    // If the named bills are paid already, the row may be for another open item of these parties.
    const partyItems = open.of(partyIds, 'IN');
    const unpaid = partyItems.filter(({ id }) => namedBills.some((namedBill) => namedBill.id === id));
    const candidates = isSure || partyIds.length > 1 || unpaid.length < namedBills.length ? [] : [unpaid, partyItems];
    // `addingUpTo` returns the very list that it was given if all of its items add up to the row.
    const paidTogether = candidates.find((items) => open.addingUpTo(row, items) === items);
    if (paidTogether) return settleSeveral(paidTogether, open);
    return toMatch(row, isSure, unpaid.length > 0 ? unpaid : partyItems, partyIds, open);
  };
}

/**
 * Matches rows by name and amount. A match is sure if the row names one party only, and exactly one of its items has
 * this amount, or several add up to it. All parties are compared, not only those with open items, since a party that
 * has paid may have a similar name.
 */
function nameMatcher(known: Known, open: OpenItems): (row: BankRow) => Match {
  const findParties = partyFinderAmong(known);
  return (row) => {
    const partyIds = findParties(row.text);
    const exact = open.settledBy(row);
    const exactAndNamed = exact.filter(({ partyId }) => partyIds.includes(partyId));
    const isSure = partyIds.length === 1 && exactAndNamed.length === 1;
    const mayPaySeveral = partyIds.length === 1 && exactAndNamed.length === 0;
    const paidTogether = mayPaySeveral && open.addingUpTo(row, open.of(partyIds, row.direction));
    if (paidTogether) return settleSeveral(paidTogether, open);
    const itemLists = [exactAndNamed, open.of(partyIds, row.direction), partyIds.length > 0 ? [] : exact];
    return toMatch(row, isSure, itemLists.find(({ length }) => length > 0) ?? [], partyIds, open);
  };
}

/** Makes the answer for a row. A sure match uses up the item's open amount, so that later rows do not get it too. */
function toMatch(
  { amount }: BankRow,
  isSure: boolean,
  items: readonly OpenItem[],
  partyIds: readonly string[],
  open: OpenItems,
): Match {
  const itemIds = idsOf(items.slice(0, maxItems));
  if (isSure) open.take(itemIds[0]!, amount);
  const certainty = isSure ? 'SURE' : items.length > 0 ? 'CHOOSE' : 'UNKNOWN';
  return { certainty, itemIds, ...(partyIds.length === 1 && { partyId: partyIds[0]! }) };
}

/** A sure match that uses up all of these items. */
function settleSeveral(items: readonly OpenItem[], open: OpenItems): Match {
  for (const { id } of items) open.take(id, `${open.leftOf(id)}`);
  return { certainty: 'SURE', itemIds: idsOf(items), partyId: items[0]!.partyId };
}
