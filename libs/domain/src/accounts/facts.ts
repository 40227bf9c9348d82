import { uniq, uniqBy } from 'es-toolkit';
import type { ObligationFact } from '@jointly/indicators';
import { noFacts, type FactTable } from '../framework/fact-table';
import { getOrThrow } from '../framework/get-or-throw';
import type { AccountEvent, RecordedAccountEvent } from './events';
import { factsAboutBill } from './member-record/commitment';
import { getCounting, type Counting } from './member-record/counting';
import { findItem, type AccountState, type OpenAccount } from './state/account';
import { ownCharges } from './state/continued-bills';
import { billsOfDebt } from './state/debts';
import { itemsOfAction } from './state/items';
import { listBillIdsOfPayment } from './state/shown';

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
    factsAboutItems(account, listBillIdsOfPayment(account, itemId), association, getCounting(...formula)),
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
  before: AccountState,
  event: RecordedAccountEvent<'ItemPosted' | 'ItemRejected' | 'AdvancesFreed' | 'ItemDisputed' | 'DebtsPostponed'>,
  account: OpenAccount,
  ...formula: Parameters<typeof getCounting>
) {
  const ids = event.data.standing.flatMap(({ itemId }) => {
    // The return of a payment also concerns the bills that it settled only for a while.
    const isReturnChanged = findItem(before, itemId)?.wasReturned !== findItem(account, itemId)?.wasReturned;
    return [
      itemId,
      ...ownCharges(account.items, itemId),
      ...(isReturnChanged ? listBillIdsOfPayment(account, itemId) : []),
    ];
  });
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
