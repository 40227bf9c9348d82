import { uniq, uniqBy } from 'es-toolkit';
import type { ObligationFact } from '@jointly/indicators';
import { noFacts, type FactTable } from '../framework/fact-table';
import { getOrThrow } from '../framework/get-or-throw';
import type { AccountEvent, RecordedAccountEvent } from './events';
import { factsAboutBill } from './member-record/commitment';
import { getCounting, type Counting } from './member-record/counting';
import type { AccountState, OpenAccount } from './state/account';
import { getMatches } from './state/balances';
import { ownCharges } from './state/continued-bills';
import { billsOfDebt } from './state/debts';
import { differenceId } from './state/item-ids';
import { itemsOfAction } from './state/items';

/**
 * The facts of an account, from which the indicators are computed: what a member had to pay, and how it paid. Every
 * change states the whole obligation again, so that nothing remains of a payment that bounced or a bill that was wrong.
 */
export const accountFacts: FactTable<AccountState, AccountEvent> = {
  ItemEntered: noFacts,
  ItemPartlyApproved: noFacts,
  ItemPosted: factsAboutChangedItems,
  ItemRejected: factsAboutChangedItems,
  AdvancesFreed: factsAboutChangedItems,
  ItemDisputed: factsAboutChangedItems,
  DebtsPostponed: factsAboutChangedItems,
  ItemRedated: noFacts,
  ReductionReplaced: noFacts,
  PaymentEvidenceAdded: noFacts,
  PaymentEvidenceConfirmed: (_before, { data: { itemId }, association }, account, ...formula) =>
    factsAboutItems(account, debtsPaidBy(account, itemId), association, getCounting(...formula)),
  PaymentEvidenceRejected: noFacts,
  WaiverChanged: noFacts,
  // The facts of the purchase say when a prepayment is billed.
  PrepaymentBilled: noFacts,
  RecordAnswerNoted: (_before, { data, association }, account, ...formula) => {
    const billIds = itemsOfAction(account.items, data.action).map(({ itemId }) => itemId);
    return factsAboutItems(account, billIds, association, getCounting(...formula));
  },
  PaymentReported: noFacts,
  PaymentNoticeWithdrawn: noFacts,
  PaymentNoticeDismissed: noFacts,
  ObligationLapsed: (_before, { data, association }, account, ...formula) =>
    factsAboutItems(account, [data.itemId], association, getCounting(...formula)),
};

/**
 * An event's `standing` lists the items that it changed. If one is an owner's earnings from using its own asset,
 * `ownCharges` adds the charge for that use. `formula` is the time zone and the version of the reliability formula.
 */
function factsAboutChangedItems(
  _before: AccountState,
  event: RecordedAccountEvent<'ItemPosted' | 'ItemRejected' | 'AdvancesFreed' | 'ItemDisputed' | 'DebtsPostponed'>,
  account: OpenAccount,
  ...formula: Parameters<typeof getCounting>
) {
  const ids = event.data.standing.flatMap(({ itemId }) => [itemId, ...ownCharges(account.items, itemId)]);
  return factsAboutItems(account, uniq(ids), event.association, getCounting(...formula));
}

/** States the facts of the debts that these items belong to. */
function factsAboutItems(
  account: OpenAccount,
  ids: readonly string[],
  association: string,
  counting: Counting,
): ObligationFact[] {
  const bills = ids.flatMap((id) => billsOfDebt(account.items, getOrThrow(account.items, id)));
  return uniqBy(bills, ({ itemId }) => itemId).flatMap((bill) => factsAboutBill(account, bill, association, counting));
}

/** A payment can come with a second item, its "difference", such as a small rest that was written off. */
function debtsPaidBy(account: OpenAccount, payment: string): string[] {
  const credits = [payment, differenceId(payment)].filter((id) => account.items.has(id));
  return uniq(credits.flatMap((id) => getMatches(account, id).map(({ debit }) => debit)));
}
