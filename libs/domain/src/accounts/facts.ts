import { sortBy, sumBy, uniq, uniqBy } from 'es-toolkit';
import type { Discharge, ObligationFact } from '@jointly/indicators';
import {
  daysAfter,
  money,
  neutral,
  observedAt,
  orThrow,
  paymentOutcome,
  shareOfValue,
  sumMinor,
  type EnterpriseId,
  type Instant,
} from '@jointly/kernel';
import { noFacts, type FactTable } from '../framework/fact-table';
import { getOrThrow } from '../framework/get-or-throw';
import type { AccountEvent, RecordedAccountEvent } from './events';
import { asOneCommitment } from './rules/one-commitment';
import { isPrepayment } from './rules/waiver';
import { currentDueDate, type AccountState, type Item, type OpenAccount } from './state/account';
import { getMatches } from './state/balances';
import { billsOfSameDebt, findDisputedBill, ownCharges } from './state/continued-bills';
import { differenceId, ownersPartId, paymentOfDifference, wholeBillId } from './state/item-ids';
import { itemsOfAction, requireItemDate } from './state/items';

/**
 * The facts of an account, from which the indicators are computed: what a member had to pay, and how it paid. Every
 * change states the whole obligation again, so that nothing remains of a payment that bounced or a bill that was wrong.
 *
 * Amounts are in minor units. An item's `minor` is its amount, `left` the part that was not reversed, and `open` the
 * unsettled part of `left`. Only debts that count for reliability have `observed`, which holds their days of grace. An
 * outcome goes from "0" (not paid) to "1" (paid in time). `neutral` counts neither for nor against the member.
 */
export const accountFacts: FactTable<AccountState, AccountEvent> = {
  ItemEntered: noFacts,
  ItemPosted: factsAboutChangedItems,
  ItemRejected: factsAboutChangedItems,
  AdvancesFreed: factsAboutChangedItems,
  ItemDisputed: factsAboutChangedItems,
  ReductionReplaced: noFacts,
  PaymentEvidenceAdded: noFacts,
  PaymentEvidenceConfirmed: (_before, { data: { itemId }, association }, account) =>
    factsAboutItems(account, debtsPaidBy(account, itemId), association),
  PaymentEvidenceRejected: noFacts,
  WaiverChanged: noFacts,
  // The facts of the purchase say when a prepayment is billed.
  PrepaymentBilled: noFacts,
  PaymentReported: noFacts,
  PaymentNoticeWithdrawn: noFacts,
  PaymentNoticeDismissed: noFacts,
  ObligationLapsed: (_before, { data, association }, account) => factsAboutItems(account, [data.itemId], association),
};

function factsAboutChangedItems(
  _before: AccountState,
  event: RecordedAccountEvent<'ItemPosted' | 'ItemRejected' | 'AdvancesFreed' | 'ItemDisputed'>,
  account: OpenAccount,
) {
  const ids = event.data.standing.flatMap(({ itemId }) => [itemId, ...ownCharges(account.items, itemId)]);
  return factsAboutItems(account, uniq(ids), event.association);
}

/** States the facts of these items, and of the bills that were issued before or after them for the same debt. */
function factsAboutItems(account: OpenAccount, ids: readonly string[], association: string): ObligationFact[] {
  const relatedItems = ids.flatMap((id) => billsOfSameDebt(account.items, getOrThrow(account.items, id)));
  const distinctItems = uniqBy(relatedItems, ({ itemId }) => itemId);
  return distinctItems.flatMap((item) => [
    ...factsAboutItem(account, item, association),
    ...inheritedExcuseFacts(account, item),
  ]);
}

/**
 * States whether a bill is excused, if it was issued again in place of a disputed bill. The facts of the dispute itself
 * name only the original bill.
 */
function inheritedExcuseFacts({ items, whose }: OpenAccount, item: Item): ObligationFact[] {
  const disputedBill = findDisputedBill(items, item);
  if (!disputedBill || disputedBill === item || !item.action) return [];
  const subjectFields = { obligation: item.itemId, enterprise: whose.party.id as EnterpriseId, action: item.action };
  return [{ fact: 'obligationSetAside', ...subjectFields, aside: disputedBill.excused === true }];
}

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

/**
 * States what a member owed by an item, and how it paid each part. "Unsigned" is the amount for goods that the member
 * did not sign for, which never counts against it.
 */
export function factsAboutItem(account: OpenAccount, postedItem: Item, association: string): ObligationFact[] {
  const item = asOneCommitment(account.items, postedItem);
  const { party } = account.whose;
  const dueAt = currentDueDate(account.items, item);
  if (party.kind !== 'MEMBER' || item.minor < 0 || dueAt === undefined) return [];
  const { itemId: obligation, observed, left, minor } = item;
  const action = item.action ?? { kind: 'enterprise', id: party.id };
  const subjectFields = { obligation, enterprise: party.id as EnterpriseId, action };
  const isFullyReversed = left === 0;
  const value = money(isFullyReversed ? minor : left, account.currency);
  const lostAmount = writtenOffAmount(account, item);
  const unsignedAmount = observed?.unsigned ?? 0;
  const unpaid = Math.max(0, item.open + lostAmount - unsignedAmount);
  const writtenOffField = lostAmount > 0 && unpaid > 0 && { writtenOff: Math.min(lostAmount, unpaid) };
  if (!observed) return [{ fact: 'otherDebt', ...subjectFields, dueAt, value, unpaid, ...writtenOffField }];

  const { graceDays } = observed;
  const due = { of: 'PAYMENT', counterparty: association, dueAt, graceDays, value } as const;
  const dueFact: ObligationFact = {
    fact: 'obligationDue',
    ...subjectFields,
    ...due,
    ...(unpaid > 0 && { unpaid }),
    ...writtenOffField,
    ...((isUnbilled(account, item) || isOwnUse(account, item)) && { unbilled: true }),
  };
  const parts = withoutUnsigned(observedParts(account, item, due), item, dueAt);
  const dischargeFacts = parts.map(({ minor: partAmount, ...observation }): ObligationFact => {
    const share = shareOfValue(money(partAmount, account.currency), value);
    return { fact: 'obligationDischarged', ...subjectFields, share, ...observation };
  });
  return [dueFact, ...dischargeFacts];
}

const writtenOffAmount = (account: OpenAccount, item: Item): number =>
  sumBy(settlingCredits(account, item), ({ credit, minor }) => (credit.kind === 'WRITE_OFF' ? minor : 0));

interface Due {
  readonly dueAt: Instant;
  readonly graceDays: number;
}
type Observation = Pick<Discharge, 'outcome' | 'observedAt' | 'paidAt' | 'unpaid'>;
type ObservedPart = Observation & { readonly minor: number };

/**
 * Lists the parts of a debt whose outcome is known: each settled part, and the open part once the grace period has
 * ended. The item's `lapsed` is the due date whose grace period has ended.
 */
function observedParts(account: OpenAccount, item: Item, due: Due): ObservedPart[] {
  const { minor, left, open, lapsed: lapsedDueDate } = item;
  const { dueAt, graceDays } = due;
  if (left === 0) return [{ minor, outcome: neutral, observedAt: dueAt }];
  const settledParts = settlingCredits(account, item).map(({ credit, minor }) => ({
    minor,
    ...observeCredit(credit, due),
  }));
  // If the due date was changed after the grace period of the old one had ended, the member has time again.
  const hasGracePeriodEnded = lapsedDueDate === dueAt;
  if (!hasGracePeriodEnded || open === 0) return settledParts;
  return [...settledParts, { minor: open, outcome: '0', observedAt: daysAfter(dueAt, graceDays), unpaid: true }];
}

/**
 * Makes the amount that the member did not sign for neutral. That amount is first taken from the part of the debt that
 * has no outcome yet. The rest is taken from the worst parts, since a member pays first for what it agreed to.
 */
function withoutUnsigned(parts: ObservedPart[], { observed, left }: Item, dueAt: Instant): ObservedPart[] {
  if (!observed?.unsigned) return parts;
  const amountWithoutOutcome = left - sumMinor(parts);
  let remainingUnsignedAmount = Math.max(0, observed.unsigned - amountWithoutOutcome);
  const unpaidFirst = ({ unpaid }: ObservedPart) => (unpaid ? 0 : 1);
  const worstFirst = sortBy(parts, ['outcome', unpaidFirst]);
  return worstFirst.flatMap((part) => {
    const countsAgainstMember = part.outcome !== '1' && part.outcome !== neutral;
    const minor = countsAgainstMember ? Math.min(remainingUnsignedAmount, part.minor) : 0;
    remainingUnsignedAmount -= minor;
    const split: ObservedPart[] = [
      { ...part, minor: part.minor - minor },
      { minor, outcome: neutral, observedAt: dueAt },
    ];
    return split.filter((piece) => piece.minor > 0);
  });
}

/** Judges the part of a debt that one credit settled. A write-off or a payment by somebody else counts as "0". */
function observeCredit(credit: Item, { dueAt, graceDays }: Due): Observation {
  const { kind, payer, guaranteed, paidAt, countsFrom } = credit;
  if (kind === 'WRITE_OFF') return { outcome: '0', observedAt: dueAt, unpaid: true };
  const isPaidByOthers = Boolean(payer ?? guaranteed);
  if (isPaidByOthers) return { outcome: '0', observedAt: paidAt ? observedAt(dueAt, paidAt, graceDays) : dueAt };
  const at = countsFrom ?? paidAt ?? requireItemDate(credit);
  // A debt can be set off against money that the association owed the member. Within the grace period, that says
  // nothing about the member. After the grace period, it counts as a late payment.
  const isSetOff = kind === 'OBLIGATION';
  if (isSetOff && at <= daysAfter(dueAt, graceDays)) return { outcome: neutral, observedAt: dueAt };
  return { outcome: paymentOutcome(dueAt, at, graceDays), observedAt: observedAt(dueAt, at, graceDays), paidAt: at };
}

/** The items that settled an obligation, such as payments, each with the amount that it settled. */
export const settlingCredits = (account: OpenAccount, { matchedBy }: Item) =>
  matchedBy
    .map((key) => getOrThrow(account.matches, key))
    .filter(({ minor }) => minor > 0)
    .map(({ credit, minor }) => ({ credit: payingItem(account, credit), minor }));

/** A small difference that was let go, or a difference of exchange rates, counts as a part of its payment. */
const payingItem = ({ items }: OpenAccount, id: string): Item => getOrThrow(items, paymentOfDifference(id) ?? id);

function debtsPaidBy(account: OpenAccount, payment: string): string[] {
  const credits = [payment, differenceId(payment)].filter((id) => account.items.has(id));
  return uniq(credits.flatMap((id) => getMatches(account, id).map(({ debit }) => debit)));
}

/** The minor units of a debt that the member itself paid by the due date. */
export function paidOnTime(account: OpenAccount, debt: Item): number {
  const due = { dueAt: orThrow(currentDueDate(account.items, debt), 'the due date of a debt'), graceDays: 0 };
  return sumBy(settlingCredits(account, debt), ({ credit, minor }) =>
    observeCredit(credit, due).outcome === '1' ? minor : 0,
  );
}
