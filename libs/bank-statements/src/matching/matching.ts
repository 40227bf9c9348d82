// Suggests what each payment on a bank's list is for, so that a treasurer need not look up the bills. An "open item" is
// an amount that a member or a supplier (a "party") still owes or is owed. `OpenItems` keeps track of what is left of
// each item, since every sure match uses some of it up.
import { isSubset, partition, union, uniq } from 'es-toolkit';
import { groupBy, idsOf, orThrow } from '@jointly/kernel';
import type { Bill, Known, OpenItem } from './known-data';
import type { BankRow } from '../list';
import { findReferences } from '../other-references';
import { OpenItems } from './open-items';
import { partyFinderAmong } from './parties-named';
import { findNumberOfPayer } from './payer';

/** `CHOOSE` means that a person picks among the items. `ENTERED` means that the row is in the book already. */
type Certainty = 'SURE' | 'CHOOSE' | 'UNKNOWN' | 'ENTERED';

export interface Match {
  readonly certainty: Certainty;
  /** A sure match has none if it has a member's reference, and its amount fits no bills. */
  readonly itemIds: readonly string[];
  /** The only party that the row names. It may have no open items. */
  readonly partyId?: string;
  /** Set if only an earlier entry with the same words speaks for the party. They may be a purpose, such as "Flour". */
  readonly isOnlyRemembered?: true;
  /** Set if a member's reference makes it sure. Only the amount then speaks for the items. */
  readonly isByMemberReference?: true;
}

/** The most open items that are returned to choose from. */
const maxItems = 4;

/**
 * Returns what each row may be for. Rows that name a bill by its reference are matched first, so that no other row
 * takes the bill. Rows with a member's reference follow. The others are matched by name and amount.
 */
export function matchBankRows(rows: readonly BankRow[], known: Known, isRecorded: (index: number) => boolean): Match[] {
  const openItems = new OpenItems(known.items);
  const matchByReference = billMatcher(known.bills, openItems);
  const matchByName = nameMatcher(known, openItems);
  const findMembers = ownerFinder(known.members ?? []);
  const findBillOwners = ownerFinder(known.bills);
  const firstMatches = rows.map((row, index): Match | undefined => {
    // `currency` is set only for a foreign currency. Such a row fits no item, as items are in the books' currency.
    if (row.currency) return { certainty: 'UNKNOWN', itemIds: [] };
    if (isRecorded(index)) return { certainty: 'ENTERED', itemIds: [] };
    // A fee has the text of its payment, but the party in that text did not pay or receive it.
    if (row.isFee) return { certainty: 'UNKNOWN', itemIds: [] };
    const memberIds = findMembers(row);
    if (memberIds.length === 0 || row.direction !== 'IN') return matchByReference(row);
    const partyIds = union(memberIds, findBillOwners(row));
    if (partyIds.length > 1) return askWhose(row, partyIds, openItems);
    // Beside a member's reference, a bill's counts only if it is sure. Otherwise `matchMember` takes the row.
    const billMatch = matchByReference(row);
    return billMatch?.certainty === 'SURE' ? billMatch : undefined;
  });
  const referredMatches = rows.map(
    (row, index) => firstMatches[index] ?? matchMember(row, findMembers(row), openItems),
  );
  return rows.map((row, index) => referredMatches[index] ?? matchByName(row));
}

/** Several steps of the matching ask for a row's references, and a long text is slow to search. */
const referencesByRow = new WeakMap<BankRow, string[]>();

/** The payment references in a row, in whichever field the bank has put them. */
export function referencesIn(row: BankRow): string[] {
  const { text, reference = '', otherReferences = [] } = row;
  const references = referencesByRow.get(row) ?? union(findReferences(`${text} | ${reference}`), otherReferences);
  referencesByRow.set(row, references);
  return references;
}

function ownerFinder(references: NonNullable<Known['members']>): (row: BankRow) => string[] {
  const byReference = groupBy(references, ({ paymentReference }) => paymentReference);
  return (row) =>
    referencesIn(row)
      .flatMap((reference) => byReference.get(reference) ?? [])
      .map(({ partyId }) => partyId);
}

/** The row has the references of several parties. So it is not sure, and some bills of each party are offered. */
function askWhose(row: BankRow, partyIds: readonly string[], openItems: OpenItems): Match {
  const items = partyIds.flatMap((id) => openItems.of([id], 'IN').slice(0, Math.max(1, maxItems / partyIds.length)));
  return applySuggestion(row, { isSure: false, items, partyIds }, openItems);
}

/** A member's reference is sure for any amount. The match names bills only if the amount leaves no doubt about them. */
function matchMember(row: BankRow, [partyId]: readonly string[], openItems: OpenItems): Match | undefined {
  if (!partyId || row.direction !== 'IN') return undefined;
  const bills = openItems.of([partyId], 'IN').filter(({ isSetAside }) => !isSetAside);
  const paidBills = openItems.fitting(row, bills);
  if (paidBills) return { ...settleSeveral(paidBills, openItems), isByMemberReference: true };
  openItems.takeInOrder(row, bills);
  return { certainty: 'SURE', itemIds: [], partyId, isByMemberReference: true };
}

/** Finds the bills of one party that a row's amount leaves no doubt about. */
export function findFittingBills(row: BankRow, bills: readonly Pick<OpenItem, 'id' | 'open'>[]) {
  const items = bills.map((bill) => ({ ...bill, partyId: '', direction: row.direction }));
  return new OpenItems(items).fitting(row, items);
}

/** Returns a function that finds the parties whose payment a row may be, by its references and its payer. */
export function rowPartyFinder(known: Known): (row: BankRow) => string[] {
  const findParties = partyFinderAmong(known);
  const findOwners = ownerFinder([...known.bills, ...(known.members ?? [])]);
  return (row) => (row.isFee ? [] : union(findOwners(row), findParties(row.text, row.ownNames)));
}

const isOfDebt = ({ id, debtBillIds = [id] }: Bill, itemId: string): boolean => debtBillIds.includes(itemId);

/**
 * Matches rows by payment reference. A match is sure if the row names one debt and pays no more than its open amount,
 * so a bill that was paid or cancelled is never sure. It is also sure if the row equals the bills that it names, or
 * all bills of the party.
 */
function billMatcher(bills: readonly Bill[], openItems: OpenItems): (row: BankRow) => Match | undefined {
  const byReference = groupBy(bills, ({ paymentReference }) => paymentReference);
  return (row) => {
    if (row.direction !== 'IN') return undefined;
    const namedBills = referencesIn(row).flatMap((reference) => byReference.get(reference) ?? []);
    const [bill] = namedBills;
    if (!bill) return undefined;
    const partyIds = uniq(namedBills.map(({ partyId }) => partyId));
    const partyItems = openItems.of(partyIds, 'IN');
    const unpaidNamedItems = partyItems.filter(({ id }) => namedBills.some((namedBill) => isOfDebt(namedBill, id)));
    const namesOneDebt = namedBills.every(({ id }) => isOfDebt(bill, id));
    const paidItems = namesOneDebt ? openItems.takeFromDebt(row, unpaidNamedItems, bill.id) : [];
    if (paidItems.length > 0) return { certainty: 'SURE', itemIds: idsOf(paidItems), partyId: bill.partyId };

    const areAllUnpaid = namedBills.every((namedBill) => unpaidNamedItems.some(({ id }) => isOfDebt(namedBill, id)));
    const mayPaySeveral = partyIds.length === 1 && areAllUnpaid;
    if (mayPaySeveral) {
      if (openItems.allAddUpTo(row, unpaidNamedItems)) return settleSeveral(unpaidNamedItems, openItems);
      if (openItems.allAddUpTo(row, partyItems)) return settleSeveral(partyItems, openItems);
    }

    // If the named bills are paid already, the row may be for another open item of these parties.
    const items = unpaidNamedItems.length > 0 ? unpaidNamedItems : partyItems;
    return applySuggestion(row, { isSure: false, items, partyIds }, openItems);
  };
}

/**
 * Matches rows by name and amount. A match is sure if the row names one party only, and exactly one of its items has
 * this amount, or several add up to it. All parties are compared, not only those with open items, since a party that
 * has paid may have a similar name.
 */
function nameMatcher(known: Known, openItems: OpenItems): (row: BankRow) => Match {
  // The first finder also remembers whose earlier `payments` had the same words. The second does not.
  const findParties = partyFinderAmong(known);
  const findNamedParties = partyFinderAmong({ ...known, payments: [] });
  return (row) => {
    const partyIds = findParties(row.text, row.ownNames);
    const isStated = isSubset(findNamedParties(row.text, row.ownNames), partyIds) || findNumberOfPayer(row.text);
    if (isStated) return matchByAmount(row, partyIds, openItems);
    return { ...matchRemembered(row, partyIds, openItems), isOnlyRemembered: true };
  };
}

/** If other parties owe the same amount, a person chooses. The items of the remembered party come first. */
function matchRemembered(row: BankRow, partyIds: readonly string[], openItems: OpenItems): Match {
  const [ownItems, rivalItems] = partition(openItems.settledBy(row), ({ partyId }) => partyIds.includes(partyId));
  if (rivalItems.length === 0) return matchByAmount(row, partyIds, openItems);
  const firstItems = ownItems.length > 0 ? ownItems : openItems.of(partyIds, row.direction);
  return applySuggestion(row, { isSure: false, items: [...firstItems, ...rivalItems], partyIds }, openItems);
}

function matchByAmount(row: BankRow, partyIds: readonly string[], openItems: OpenItems): Match {
  const itemsOfSameAmount = openItems.settledBy(row);
  const namedItemsOfSameAmount = itemsOfSameAmount.filter(({ partyId }) => partyIds.includes(partyId));
  const namesOneParty = partyIds.length === 1;
  if (namedItemsOfSameAmount.length > 0) {
    const isSure = namesOneParty && namedItemsOfSameAmount.length === 1;
    return applySuggestion(row, { isSure, items: namedItemsOfSameAmount, partyIds }, openItems);
  }
  const partyItems = openItems.of(partyIds, row.direction);
  const itemsPaidTogether = namesOneParty && openItems.addingUpTo(row, partyItems);
  if (itemsPaidTogether) return settleSeveral(itemsPaidTogether, openItems);
  // The person chooses among the items of the named parties, or else among all items with this amount.
  const items = partyIds.length > 0 ? partyItems : itemsOfSameAmount;
  return applySuggestion(row, { isSure: false, items, partyIds }, openItems);
}

interface Suggestion {
  readonly isSure: boolean;
  readonly items: readonly OpenItem[];
  readonly partyIds: readonly string[];
}

/** Makes the answer for a row. A sure match uses up the item's open amount, so that later rows do not get it too. */
function applySuggestion({ amount }: BankRow, { isSure, items, partyIds }: Suggestion, openItems: OpenItems): Match {
  const itemIds = idsOf(items.slice(0, maxItems));
  const [partyId] = partyIds;
  const onlyParty = partyId !== undefined && partyIds.length === 1 ? { partyId } : {};
  if (!isSure) return { certainty: items.length > 0 ? 'CHOOSE' : 'UNKNOWN', itemIds, ...onlyParty };
  const [itemId] = itemIds;
  if (itemId !== undefined) openItems.take(itemId, amount);
  return { certainty: 'SURE', itemIds, ...onlyParty };
}

/** A sure match that uses up all of these items. */
function settleSeveral(items: readonly OpenItem[], openItems: OpenItems): Match {
  for (const { id } of items) openItems.take(id, `${openItems.leftOf(id)}`);
  return { certainty: 'SURE', itemIds: idsOf(items), partyId: orThrow(items[0], 'the first settled item').partyId };
}
