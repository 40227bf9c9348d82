// Turns a member's debt into facts for its reliability. A debt is a first bill with the bills that replace or raise it,
// and counts as one commitment. Its first bill that was not fully reversed "leads" it. If a bill of 100 is raised by
// 20, the first bill is stated with 120, and the increase as neutral, so that it counts for nothing.
//
// A debt has a "part" for each due date. Only debts that count for reliability have `observed`. `counting` has the
// rules of one version of the formula of reliability.
import { sumBy } from 'es-toolkit';
import type { ObligationFact } from '@jointly/indicators';
import { money, neutral, orThrow, shareOfValue, sumMinor, type EnterpriseId } from '@jointly/kernel';
import { currentDueDate, type Item, type OpenAccount } from '../state/account';
import { isPrepayment, ownersPartId, wholeBillId } from '../state/item-ids';
import { itemsOfAction } from '../state/items';
import type { Counting } from './counting';
import { listParts, listUnpaid, type DebtPart } from './debt-parts';
import { excuseIncreases, isDebtExcused } from './excuses';
import { observeDebt } from './outcomes';

/** Whether it is a prepayment whose purchase is not billed yet. Until then the member could get the money back. */
export function isUnbilled({ items, prepaidBills }: OpenAccount, item: Item): boolean {
  if (!isPrepayment(item.itemId)) return false;
  const purchase = orThrow(item.action, 'the purchase of a prepayment');
  return !prepaidBills?.has(purchase.id) && !itemsOfAction(items, purchase).some(isFinalBill);
}

const isFinalBill = ({ observed, left, itemId }: Item): boolean =>
  observed !== undefined && left > 0 && !isPrepayment(itemId);

/** Whether it bills an owner for using its own asset. The owner earns what it pays. */
export const isOwnUse = ({ items }: OpenAccount, { itemId }: Item): boolean =>
  items.has(ownersPartId(wholeBillId(itemId)));

/** Whether this bill stands for all of the bills. */
export const isLeadingBill = (bill: Item, bills: readonly Item[]): boolean =>
  (bills.find(({ left }) => left > 0) ?? bills[0])?.itemId === bill.itemId;

const describeSubject = ({ whose: { party } }: OpenAccount, { itemId, action }: Item) => ({
  obligation: itemId,
  enterprise: party.id as EnterpriseId,
  action: action ?? { kind: 'enterprise', id: party.id },
});

/** States what a member owed by a bill's debt, how it paid, and whether the debt is disputed or excused. */
export function factsAboutBill(
  account: OpenAccount,
  bill: Item,
  counterparty: string,
  counting: Counting,
): ObligationFact[] {
  const ownDueAt = currentDueDate(account.items, bill);
  if (account.whose.party.kind !== 'MEMBER' || bill.minor < 0 || ownDueAt === undefined) return [];
  const bills = counting.listBills(account.items, bill);
  const isLeading = isLeadingBill(bill, bills);
  const parts = isLeading ? listParts(account, bills, counting) : [];
  const subject = describeSubject(account, bill);
  const dueAt = parts[0]?.dueAt ?? ownDueAt;
  const value = money(parts.length > 0 ? sumMinor(parts) : bill.minor, account.currency);
  const debt = { dueAt, value, ...subject, ...unpaidFields(parts) };
  const disputeFacts = describeDisputes(account, bill, isLeading, counting);
  if (!bill.observed) return [{ fact: 'otherDebt', unpaid: 0, ...debt }, ...disputeFacts];

  const { graceDays } = bill.observed;
  // `unbilled` marks any payment that the member could get back.
  const unbilledField = (isUnbilled(account, bill) || isOwnUse(account, bill)) && { unbilled: true as const };
  const observedAmounts = observeDebt(
    parts.map((part) => excuseIncreases(account.items, bills, part)),
    counting,
  );
  const amounts = parts.length > 0 ? observedAmounts : [{ minor: bill.minor, outcome: neutral, observedAt: dueAt }];
  const dischargeFacts = amounts.map(({ minor, ...observation }): ObligationFact => {
    const share = shareOfValue(money(minor, account.currency), value);
    return { fact: 'obligationDischarged', ...subject, share, ...observation };
  });
  const dueFact: ObligationFact = {
    fact: 'obligationDue',
    of: 'PAYMENT',
    counterparty,
    graceDays,
    ...debt,
    ...unbilledField,
  };
  return [dueFact, ...dischargeFacts, ...disputeFacts];
}

function unpaidFields(parts: readonly DebtPart[]) {
  const unpaidParts = parts.flatMap(listUnpaid);
  if (unpaidParts.length === 0) return undefined;
  const writtenOff = sumBy(unpaidParts, (part) => part.writtenOff);
  return { unpaid: sumMinor(unpaidParts), ...(writtenOff > 0 && { writtenOff }), unpaidParts };
}

/**
 * States whether the debt is excused (`aside`) or still `disputed`. The dispute's own facts mark only the bill that it
 * names, which may not be the one that leads the debt.
 */
function describeDisputes(account: OpenAccount, bill: Item, isLeading: boolean, counting: Counting): ObligationFact[] {
  const disputedBills = counting.listDisputed(account.items, bill);
  if (disputedBills.length === 0) return [];
  const aside = isDebtExcused(account, bill, counting);
  const isOpen = isLeading && disputedBills.some(({ disputed }) => disputed !== undefined);
  return [{ fact: 'obligationSetAside', ...describeSubject(account, bill), aside, ...(isOpen && { disputed: true }) }];
}
