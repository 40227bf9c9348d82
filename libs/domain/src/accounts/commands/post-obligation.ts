// The system posts what a joint action costs or earns to the accounts of its parties.
import { accept, money, ifSet, type Cause } from '@jointly/kernel';
import { getRules, type AssociationLookups } from '../../authority';
import { withAssociation } from '../../framework/lookups';
import type { AccountEvent, NewItem } from '../events';
import { itemsOfDebt, redateReplacement } from '../rules/billing-again';
import {
  amountToCancel,
  reductionsForNewBill,
  reductionsInForceAgain,
  itemsToReduce,
  reductionsToTakeBack,
} from '../rules/corrections';
import { canBeRepeated, findCurrentBill, type RepeatedReduction } from '../rules/dispute-reductions';
import { raisedSinceReduction, reductionsTakenWithInvoice } from '../rules/disputed-documents';
import { obligationFields, newDebt, type Obligation } from '../rules/obligation';
import { Postings, buildReversal } from '../rules/postings';
import { openAccount, findItem, type AccountState, type OpenAccount } from '../state/account';
import { ownCharges } from '../state/continued-bills';
import { postingDateField } from '../state/dates';
import { isChangeByDispute, numberedId } from '../state/item-ids';
import { partyAndBook } from './account-command';
import { systemCommand } from './system-command';

/**
 * If an earlier item can't be reduced by the whole amount, the rest is posted as a new item in the opposite direction.
 * So account and joint action always agree.
 */
export const PostObligation = systemCommand({
  type: 'PostObligation',
  description: 'The system records a debt from a joint action, in either direction, or corrects one.',
  fields: obligationFields,
  lookups: withAssociation,
  decide: (command, state, { association }: AssociationLookups) => {
    const { now, data, cause } = command;
    const obligation = withCurrentBill(data, state);
    const cancelsItem = state.status === 'OPEN' && !isDecisionPosted(state, data, cause);
    const amount = obligation.amount ?? (cancelsItem ? amountToCancel(state, obligation) : undefined);
    if (!amount) return accept(...replacedReductionEvents(state, data));
    if (amount.minor === 0 || findItem(state, data.itemId)) return accept();

    const details = { ...ifSet({ document: data.document, purpose: data.purpose }), ...postingDateField(command) };
    const postings = new Postings(openAccount(state, { ...partyAndBook(data), amount }), now, details);
    const rest = reduceEarlierItems(postings, obligation, amount.minor);
    if (rest !== 0) {
      const rules = getRules(association);
      const debt = newDebt(
        { ...obligation, itemId: nextItemId(postings, obligation) },
        money(rest, amount.currency),
        now,
        rules,
      );
      // What an owner earns by using its own asset pays for that use, and for no older bill.
      for (const item of itemsOfDebt(postings.account, obligation, debt, now))
        postings.post(item, ownCharges(postings.account.items, debt.itemId));
      postReductions(postings, reductionsForNewBill(postings.account.items, obligation, debt));
      postReductions(postings, reductionsTakenWithInvoice(postings.account.items, obligation, debt.itemId));
    }
    const reductions = reductionsInForceAgain(postings.account.items, obligation, amount.minor);
    redateReplacement(postings, obligation, reductions, now);
    postReductions(postings, reductions);
    return accept(...postings.events.map(markChangeByDispute));
  },
});

const markChangeByDispute = (event: Postings['events'][number]): AccountEvent =>
  isChangeByDispute(event.data) ? { ...event, data: { ...event.data, byDispute: true } } : event;

/** Correcting several items takes several postings. The first has the obligation's id, and the others are numbered. */
const nextItemId = ({ events }: Postings, { itemId }: Obligation): string =>
  events.length === 0 ? itemId : numberedId(itemId, events.length + 1);

/** Takes as much of the amount as possible off earlier items, and returns the rest. Both are in minor units. */
function reduceEarlierItems(postings: Postings, obligation: Obligation, minor: number): number {
  const nextReversal = (id: string, limit: number): NewItem =>
    buildReversal(postings.account, nextItemId(postings, obligation), id, limit);
  let rest = minor;
  for (const id of itemsToReduce(postings.account.items, obligation)) {
    // A dispute may have reduced the item already. That reduction is taken back and posted again as a part of this one.
    const reductionIds = rest < 0 ? reductionsToTakeBack(postings.account.items, obligation, id) : [];
    for (const reductionId of reductionIds) {
      const limit = -rest - raisedSinceReduction(postings.account.items, obligation, reductionId);
      if (limit <= 0) continue;
      const takenBack = nextReversal(reductionId, limit);
      postings.post(takenBack);
      const postedAgain = nextReversal(id, takenBack.amount.minor);
      postings.repeatReduction(postedAgain);
      rest -= postedAgain.amount.minor;
    }
    const reversal = nextReversal(id, Math.abs(rest));
    const hasDirectionOfRest = reversal.amount.minor * rest > 0;
    if (!hasDirectionOfRest) continue;
    postings.post(reversal);
    rest -= reversal.amount.minor;
  }
  return rest;
}

function postReductions(postings: Postings, reductions: readonly RepeatedReduction[]): void {
  for (const { itemId, billId, limit } of reductions)
    postings.repeatReduction(buildReversal(postings.account, itemId, billId, limit));
}

/**
 * A new decision on a dispute finds nothing to cancel if the earlier reduction was taken back with its bill. The account
 * records the replacement, so that a corrected bill does not repeat that reduction.
 */
const replacedReductionEvents = (state: AccountState, { undoes: itemId = '' }: Obligation): AccountEvent[] =>
  state.status === 'OPEN' && canBeRepeated(state.items, itemId)
    ? [{ type: 'ReductionReplaced', data: { ...state.whose, itemId } }]
    : [];

/** A decision on a dispute is in `decidedBy` once its outcome was posted. Then it is not posted again. */
const isDecisionPosted = (account: OpenAccount, { undoes }: Obligation, cause?: Cause): boolean =>
  cause !== undefined && findItem(account, undoes)?.decidedBy?.includes(cause.eventId) === true;

/** A decision on a dispute also changes a bill that replaced the disputed one. */
const withCurrentBill = (data: Obligation, state: AccountState): Obligation =>
  state.status === 'OPEN' && data.undoes !== undefined && data.amount === undefined
    ? { ...data, undoes: findCurrentBill(state.items, data.undoes) }
    : data;
