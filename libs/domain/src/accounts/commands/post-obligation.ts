// The system posts what a joint action costs or earns to the accounts of its parties. An obligation is a new debt, a
// correction of earlier ones, or a cancellation, which has no amount. `rules/obligation.ts` explains its fields.
// An obligation names the item that it cancels in `undoes`. A "reduction" is an item by which the decision on a dispute
// lowered a bill.
import { accept, money, ifSet, type Cause, type Instant, type Money } from '@jointly/kernel';
import { getRules, type AssociationLookups } from '../../authority';
import { withAssociation } from '../../framework/lookups';
import type { AssociationRules } from '../../party-states/association/rules';
import { isOfRecord } from '../chart';
import type { AccountEvent, NewItem } from '../events';
import { buildItemsOfDebt, redateReplacement } from '../rules/billing-again';
import { adjustReductions, nextItemId, postDecision, reduceEarlierItems } from '../rules/correcting-postings';
import { calculateAmountToCancel } from '../rules/corrections';
import { isStandingDecision } from '../rules/dispute-reductions';
import { withoutPaidCredit } from '../rules/lowered-advances';
import { obligationFields, newDebt, type Obligation } from '../rules/obligation';
import { dateObligation } from '../rules/obligation-dates';
import { listOwnBills } from '../rules/own-bills';
import { withLossDates } from '../rules/loss-dates';
import { Postings } from '../rules/postings';
import { openAccount, findItem, type AccountState, type OpenAccount } from '../state/account';
import { billsOfIncrease } from '../state/increases';
import { chooseDebtId } from '../state/debt-of-bill';
import { isChangeByDispute, isPostedByDecision } from '../state/item-ids';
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
  // Earlier releases sent some obligations without these fields, and a process repeats them after a restore.
  foundByServer: ['datedAt', 'isVoid'],
  lookups: withAssociation,
  decide: (command, state, { association }: AssociationLookups) => {
    const { now, data, cause } = command;
    // With `keepsPayout`, a credit that was paid out is not reversed. The obligation becomes a new debt instead.
    const obligation = withoutPaidCredit(data, state);
    const isPostedAlready = findItem(state, data.itemId) !== undefined || isDecisionPosted(state, data, cause);
    if (isPostedAlready) return accept();

    const { document, formerDocuments, purpose, leaves, earnedAt } = data;
    const namedItem = findItem(state, data.undoes);
    // A decision states what it `leaves` owed: 70 if mediators lower a bill from 100 to 70.
    const lowersDebtByDecision = isPostedByDecision(data.itemId) && leaves && namedItem && namedItem.minor > 0;
    const amount = lowersDebtByDecision ? leaves : (obligation.amount ?? findCancelledAmount(state, obligation));
    if (!amount) return accept(...replacedReductionEvents(state, data));
    const account = openAccount(state, { ...partyAndBook(data), amount });
    const details = { ...dateObligation(command, account), ...ifSet({ document, formerDocuments, purpose, earnedAt }) };
    // Free credit is matched with open debts only after the last of these postings.
    const matchesOnce = true;
    const postings = new Postings(account, now, details, matchesOnce);
    if (lowersDebtByDecision) postDecision(postings, obligation, namedItem, amount.minor);
    else if (amount.minor !== 0) postChanges(postings, obligation, amount, now, getRules(association));
    const events = postings.events.map((event) => markChangeByDispute(postings.account, event));
    return accept(...withLossDates({ account: postings.account, events }, now));
  },
});

/** Finds the amount of a cancellation. Returns undefined if there is nothing to cancel. */
const findCancelledAmount = (state: AccountState, obligation: Obligation): Money | undefined =>
  state.status === 'OPEN' ? calculateAmountToCancel(state, obligation) : undefined;

/** Takes the amount off earlier items, posts the rest as a new debt, and then adjusts what depends on these bills. */
function postChanges(
  postings: Postings,
  obligation: Obligation,
  amount: Money,
  now: Instant,
  rules: AssociationRules,
): void {
  const remainingAmount = reduceEarlierItems(postings, obligation, amount.minor, now);
  if (remainingAmount !== 0) {
    const itemId = nextItemId(postings, obligation);
    const debt = newDebt({ ...obligation, itemId }, money(remainingAmount, amount.currency), now, rules);
    for (const item of buildItemsOfDebt(postings.account, obligation, debt, now)) {
      const { account } = postings;
      postings.post(withDebtId(account, obligation, item), listOwnBills(account, item, itemId));
    }
  }
  // If the right bill was posted before the wrong one was taken back, it now gets the wrong one's due date.
  redateReplacement(postings, obligation, now);
  adjustReductions(postings, obligation);
}

function withDebtId({ items }: OpenAccount, obligation: Obligation, bill: NewItem): NewItem {
  const { party, document, formerDocuments, corrects = false, replaces, undoes } = obligation;
  const billWithDocuments = { ...bill, ...ifSet({ document, formerDocuments }) };
  const intent = { corrects, namedId: replaces ?? undoes, isNewInvoice: undoes === undefined };
  return { ...bill, debtId: chooseDebtId(items, party, billWithDocuments, intent) };
}

/** Marks a posting that follows from the decision on a dispute. Other postings stay as they are. */
function markChangeByDispute({ items }: OpenAccount, event: Postings['events'][number]): typeof event {
  if (!isChangeByDispute(event.data)) return event;
  const bill = items.get(event.data.undoes ?? '');
  // `isIncreaseOnly` marks a dispute that is only about a later increase of a debt. The credit note then has the tax
  // rates of that increase.
  const lowersIncrease = bill && !bill.undoes && billsOfIncrease(items, bill).some((item) => item.isIncreaseOnly);
  // A dispute is no part of the trade. So its reduction is not dated back when a corrected bill repeats it.
  const date = !isOfRecord(event.data) && ifSet({ datedAt: event.data.countsFrom });
  return { ...event, data: { ...event.data, ...date, byDispute: true, ...(lowersIncrease && { lowersIncrease }) } };
}

/**
 * Records that a new decision on a dispute replaces an earlier reduction, although there is nothing to cancel. That
 * happens if the reduction was taken back with its bill. Without this event, a corrected bill would repeat it.
 */
function replacedReductionEvents(state: AccountState, { undoes: itemId }: Obligation): AccountEvent[] {
  if (state.status !== 'OPEN' || itemId === undefined || !isStandingDecision(state.items, itemId)) return [];
  return [{ type: 'ReductionReplaced', data: { ...state.whose, itemId } }];
}

/** Whether the decision that caused this command was posted already. `decidedBy` lists the events of such decisions. */
const isDecisionPosted = (account: AccountState, { undoes }: Obligation, cause?: Cause): boolean =>
  cause !== undefined && findItem(account, undoes)?.decidedBy?.includes(cause.eventId) === true;
