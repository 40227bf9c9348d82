import { uniq, uniqBy } from 'es-toolkit';
import type { ObligationFact } from '@jointly/indicators';
import { noFacts, type FactTable } from '../framework/fact-table';
import { getOrThrow } from '../framework/get-or-throw';
import type { AccountEvent, RecordedAccountEvent } from './events';
import { factsAboutBill } from './member-record/commitment';
import { getCounting } from './member-record/counting';
import type { AccountState, OpenAccount } from './state/account';
import { getMatches } from './state/balances';
import { ownCharges } from './state/continued-bills';
import { billsOfDebt } from './state/debts';
import { differenceId } from './state/item-ids';
import { billsForSameThing } from './state/same-thing';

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
  ItemRedated: noFacts,
  ReductionReplaced: noFacts,
  PaymentEvidenceAdded: noFacts,
  PaymentEvidenceConfirmed: (_before, { data: { itemId }, association }, account, timeZone) =>
    factsAboutItems(account, debtsPaidBy(account, itemId), association, timeZone),
  PaymentEvidenceRejected: noFacts,
  WaiverChanged: noFacts,
  // The facts of the purchase say when a prepayment is billed.
  PrepaymentBilled: noFacts,
  RecordAnswerNoted: (_before, { data, association }, account, timeZone) => {
    const billIds = billsForSameThing(account.items, data).map(({ itemId }) => itemId);
    return factsAboutItems(account, billIds, association, timeZone);
  },
  PaymentReported: noFacts,
  PaymentNoticeWithdrawn: noFacts,
  PaymentNoticeDismissed: noFacts,
  ObligationLapsed: (_before, { data, association }, account, timeZone) =>
    factsAboutItems(account, [data.itemId], association, timeZone),
};

function factsAboutChangedItems(
  _before: AccountState,
  event: RecordedAccountEvent<'ItemPosted' | 'ItemRejected' | 'AdvancesFreed' | 'ItemDisputed'>,
  account: OpenAccount,
  timeZone: string,
) {
  const ids = event.data.standing.flatMap(({ itemId }) => [itemId, ...ownCharges(account.items, itemId)]);
  return factsAboutItems(account, uniq(ids), event.association, timeZone);
}

/** States the facts of the debts that these items belong to. */
function factsAboutItems(
  account: OpenAccount,
  ids: readonly string[],
  association: string,
  timeZone: string,
): ObligationFact[] {
  const bills = ids.flatMap((id) => billsOfDebt(account.items, getOrThrow(account.items, id)));
  const counting = getCounting(timeZone);
  return uniqBy(bills, ({ itemId }) => itemId).flatMap((bill) => factsAboutBill(account, bill, association, counting));
}

function debtsPaidBy(account: OpenAccount, payment: string): string[] {
  const credits = [payment, differenceId(payment)].filter((id) => account.items.has(id));
  return uniq(credits.flatMap((id) => getMatches(account, id).map(({ debit }) => debit)));
}
