import { ifSet, negateMoney, orThrow, partId, type ActionRef, type JsonObject, type Money } from '@jointly/kernel';
import type { AccountEvent, Action, Party } from '../../accounts/events';
import {
  creditor,
  postCredit,
  memberParty,
  itemsWithNewStatus,
  ownAccount,
  postDebt,
  supplierParty,
  postCancellation,
} from '../../accounts/settlement/postings';
import { cancellationId } from '../../accounts/state/item-ids';
import { defineProcessManager, type Reaction } from '../../framework/process-manager';
import { nameSchema } from '../../framework/schemas';
import { associationBook } from '../../framework/streams';
import type { FundingEvent } from '../../funding/events';
import type { ConsortiumEvent, Motion, RecordedConsortiumEvent } from './events';
import { claimItemId } from './rules/guarantees';
import { requireMotionField } from './state/motion-field';
import { loanItemId } from './state/withdrawing';

/**
 * Turns the events of a consortium into commands on accounts, fundings and mandates. Members owe the price of their
 * shares and are paid back, capital is raised by a funding, and officers get a mandate to act for the consortium.
 *
 * `postDebt` records that a party owes money, and `postCredit` that it is owed money. An item is posted in the
 * consortium's own book unless it names another `book`. `against` names the other side of the booking. A cancellation
 * names the item that it `undoes`, and the amount of that item that it `leaves`.
 */
export const consortiumProcess = defineProcessManager<ConsortiumEvent | FundingEvent | AccountEvent>(
  'consortium',
  {
    SharesIssued: ({ data }) => {
      const { enterpriseId, chargeId: itemId, amount, dueAt, held: isHeldByAssociation, called } = data;
      const capitalItem = { itemId, action: consortiumAction(data), against: 'capital' };
      // Shares that a member signed for come with their price, which it now owes.
      if (amount) {
        const book = isHeldByAssociation && inAssociationBook;
        return postDebt(memberParty(enterpriseId), { ...capitalItem, amount, dueAt, ...book });
      }
      // A funding has already charged the member for these shares. Only the rest, which makes no whole share, is
      // deducted.
      const { rest, fundingId } = orThrow(called, 'the funding that called the shares');
      const deduction = { amount: negateMoney(rest), corrects: true as const };
      const action = { ...consortiumAction(data), part: fundingId };
      return postDebt(memberParty(enterpriseId), { ...capitalItem, itemId: `${itemId}_rest`, action, ...deduction });
    },
    ConsortiumRegistered: ({ data: { consortiumId, enterpriseId, held: amount } }) =>
      handOver(consortiumId, { enterpriseId, amount }, `${consortiumId}_held`),
    SharesPaid: (event) => {
      const { consortiumId, held } = event.data;
      return held ? handOver(consortiumId, held, partId('held', event.eventId, consortiumId)) : [];
    },
    SharesCorrected: ({ data }) => {
      const { consortiumId, enterpriseId, chargeId: undoes, correctionId: itemId, amount: leaves, isHeld, held } = data;
      const lowering = { itemId, action: consortiumAction(data), undoes, leaves, ...(isHeld && inAssociationBook) };
      return [
        ...postCancellation(memberParty(enterpriseId), { ...lowering, isVoid: true }),
        ...(held ? handOver(consortiumId, held, `${itemId}_held`) : []),
      ];
    },
    SharesRedeemed: ({ data }) => {
      const { enterpriseId, redemptionId: itemId, unpaid, amount, dueAt } = data;
      const redemptionItem = { itemId, action: consortiumAction(data), against: 'capital', amount, dueAt };
      return [
        ...postCredit(memberParty(enterpriseId), redemptionItem),
        ...unpaid.flatMap(({ chargeId, paid }) =>
          cancelCharge(consortiumAction(data), { enterpriseId, chargeId }, associationBook, paid),
        ),
      ];
    },
    RedemptionCorrected: ({ data: { enterpriseId, correctionId: itemId, difference: amount, ...ids } }) =>
      postCredit(memberParty(enterpriseId), { itemId, action: consortiumAction(ids), against: 'capital', amount }),
    DividendShared: ({ data: { enterpriseId, itemId, amount, dueAt, ...ids } }) =>
      postCredit(memberParty(enterpriseId), {
        itemId,
        action: consortiumAction(ids),
        against: 'surplus',
        amount,
        ...ifSet({ dueAt }),
      }),
    LoanReceived: (event) => {
      const { loanId, supplierId, amount, dueAt } = event.data;
      const itemId = partId('due', event.eventId, loanId);
      return postCredit(supplierParty(supplierId), { itemId, action: consortiumAction(event.data), amount, dueAt });
    },
    GuaranteeCalled: ({ data }) => postCalledGuarantee(data),
    GuaranteeClaimWithdrawn: ({ data }) => cancelCalledGuarantee(data),
    OfficerDecisionWithdrawn: ({ data }) => {
      const { consortiumId, decisionId } = data;
      const { subject, supplierId } = data.motion;
      const action = consortiumAction(data);
      const itemId =
        subject === 'BORROW' ? loanItemId(decisionId) : spentItemId(decisionId, supplierId ?? consortiumId);
      return voidItem(creditor(action, supplierId), itemId, { action });
    },
    ConsortiumAbandoned: ({ data }) =>
      data.charges.flatMap((charge) => cancelCharge(consortiumAction(data), charge, data.book)),
    DecisionTaken: ({ data }) => carryOutDecision(data),
    ContributionCalled: ({ data: { action, fundingId, enterpriseId, chargeId, amount: called } }) => {
      const issue = { consortiumId: action.id, enterpriseId, chargeId, fundingId, called };
      return action.kind === kind ? [request('IssueCalledShares', issue)] : [];
    },
    OfficerElected: changeMandates,
    OfficerDismissed: changeMandates,
  },
  // This function gets all other events.
  (event) => itemsWithNewStatus(event, kind).map(reportUnpaidAmount),
);

type ChangedItem = ReturnType<typeof itemsWithNewStatus>[number];

/**
 * Tells the consortium how much is unpaid of an item that changed on an account. The item is a member's debt from a
 * called guarantee, a charge for shares, or a loan that the lender has to pay out.
 */
function reportUnpaidAmount({ action, itemId, open, lost: writtenOff = 0 }: ChangedItem): Reaction {
  const { id: consortiumId, part: guaranteeId } = action;
  const unpaid = open + writtenOff;
  const isDebtFromGuarantee = guaranteeId !== undefined && itemId === claimItemId(guaranteeId);
  if (isDebtFromGuarantee) return request('RecordRecovery', { consortiumId, guaranteeId, open: unpaid });
  return request('RecordSharesPaid', { consortiumId, chargeId: itemId, open: unpaid });
}

const kind = 'consortium';

const consortiumAction = ({ consortiumId: id }: { readonly consortiumId: string }): ActionRef => ({ kind, id });

/** The association can collect the founders' money. It then owes that to the consortium. */
const inAssociationBook = { book: associationBook };

/** A decision to spend or to borrow is posted to the accounts, and a call for capital opens a funding. */
function carryOutDecision(decision: RecordedConsortiumEvent<'DecisionTaken'>['data']): Reaction[] {
  const { consortiumId, decisionId, motion } = decision;
  const action = consortiumAction(decision);
  switch (motion.subject) {
    case 'SPEND':
      return postCredit(creditor(action, motion.supplierId), {
        itemId: spentItemId(decisionId, motion.supplierId ?? consortiumId),
        action,
        against: 'cost',
        amount: requireMotionField(motion, 'amount'),
        ...ifSet({ purpose: purposeOfBill(motion), dueAt: motion.dueAt }),
      });
    case 'BORROW':
      // The lender owes the loan until it pays it out. From then on the consortium owes it, see `LoanReceived`.
      return postDebt(supplierParty(requireMotionField(motion, 'supplierId')), {
        itemId: loanItemId(decisionId),
        action,
        amount: requireMotionField(motion, 'amount'),
      });
    case 'CALL_CAPITAL':
      return [request('OpenFunding', { actionId: consortiumId, target: motion.amount, closesAt: motion.closesAt })];
    default:
      return [];
  }
}

/** Reverses what a founder owes or has paid for shares, except what the consortium keeps. */
const cancelCharge = (
  action: Action,
  { enterpriseId, chargeId: undoes }: FounderCharge,
  book = associationBook,
  keptAmount?: Money,
): Reaction[] =>
  postCancellation(memberParty(enterpriseId), {
    itemId: cancellationId(undoes),
    action,
    book,
    undoes,
    ...ifSet({ leaves: keptAmount }),
  });
type FounderCharge = RecordedConsortiumEvent<'ConsortiumAbandoned'>['data']['charges'][number];

/**
 * Posts the founders' money that the association has collected, once the consortium is registered. In the association's
 * book, the money is owed to the consortium, whose record among the enterprises is `companyId`. In the consortium's own
 * book, the money is capital that is still to be received.
 */
function handOver(consortiumId: string, { enterpriseId: companyId, amount }: Held, itemId: string): Reaction[] {
  const capital = { action: consortiumAction({ consortiumId }), against: 'capital', amount };
  return [
    ...postCredit(memberParty(companyId), { ...capital, ...inAssociationBook, itemId }),
    ...postDebt(ownAccount(), { ...capital, itemId: `${itemId}_due` }),
  ];
}
type Held = NonNullable<RecordedConsortiumEvent<'SharesPaid'>['data']['held']>;

const request = (type: string, data: object): Reaction => ({ type, data: data as JsonObject });

/**
 * Posts a guarantee that a creditor has claimed. The consortium owes the amount to the creditor, and the member owes it
 * to the consortium. If the creditor is the association, its book changes too: the member's debt there falls by the
 * amount, and the consortium owes the amount instead.
 */
function postCalledGuarantee(claim: RecordedConsortiumEvent<'GuaranteeCalled'>['data']): Reaction[] {
  const { guaranteeId, enterpriseId, supplierId, companyId, amount, dueAt } = claim;
  const claimItem = { action: { ...consortiumAction(claim), part: guaranteeId }, amount };
  const memberDebt = postDebt(memberParty(enterpriseId), { ...claimItem, itemId: claimItemId(guaranteeId), dueAt });
  const paymentItem = { ...claimItem, itemId: `${guaranteeId}_paid` };
  const isOwedToSupplier = supplierId !== undefined;
  if (isOwedToSupplier) return [...memberDebt, ...postCredit(supplierParty(supplierId), { ...paymentItem, dueAt })];
  const inAssociation = (suffix: string) => ({
    ...claimItem,
    ...inAssociationBook,
    itemId: `${guaranteeId}_${suffix}`,
  });
  return [
    ...memberDebt,
    ...postCredit(ownAccount(), { ...paymentItem, dueAt }),
    ...postCredit(memberParty(enterpriseId), { ...inAssociation('settled'), guaranteed: true }),
    ...postDebt(memberParty(companyId), { ...inAssociation('due'), dueAt }),
  ];
}

/** Cancels every item that `postCalledGuarantee` posted, and the credit for the shares that the member lost. */
function cancelCalledGuarantee(claim: RecordedConsortiumEvent<'GuaranteeClaimWithdrawn'>['data']): Reaction[] {
  const { guaranteeId, enterpriseId, supplierId, companyId, redemptionId } = claim;
  const member = memberParty(enterpriseId);
  const action = { ...consortiumAction(claim), part: guaranteeId };
  const isOwedToSupplier = supplierId !== undefined;
  const creditorParty = isOwedToSupplier ? supplierParty(supplierId) : ownAccount();
  const inOwnBook = [
    ...voidItem(member, claimItemId(guaranteeId), { action }),
    ...(redemptionId === undefined ? [] : voidItem(member, redemptionId, { action: consortiumAction(claim) })),
    ...voidItem(creditorParty, `${guaranteeId}_paid`, { action }),
  ];
  if (isOwedToSupplier) return inOwnBook;
  return [
    ...inOwnBook,
    ...voidItem(member, `${guaranteeId}_settled`, { action, ...inAssociationBook }),
    ...voidItem(memberParty(companyId), `${guaranteeId}_due`, { action, ...inAssociationBook }),
  ];
}

/** Cancels an item that was posted by mistake. */
const voidItem = (party: Party, undoes: string, place: { readonly action: Action; readonly book?: string }) =>
  postCancellation(party, { ...place, itemId: cancellationId(undoes), undoes, isVoid: true });

/** Returns the text on a bill, as "payee: purpose". A payee without a supplier's account is named only in this text. */
function purposeOfBill({ payee, purpose }: Motion): string | undefined {
  const payeeAndPurpose = [payee, purpose].filter(Boolean).join(': ');
  const isTooLong = payeeAndPurpose.length > (nameSchema.maxLength ?? 0);
  if (isTooLong) return payee;
  return payeeAndPurpose === '' ? undefined : payeeAndPurpose;
}

const spentItemId = (decisionId: string, payeeId: string): string => partId('spent', decisionId, payeeId);

type OfficerEvent = RecordedConsortiumEvent<'OfficerElected' | 'OfficerDismissed'>;

/**
 * Gives an elected officer a mandate to act for the consortium, or takes it back from a dismissed officer. Before the
 * registration there is no legal person (`enterpriseId`) to act for, so nothing happens.
 */
function changeMandates({ type, data, occurredAt: start }: OfficerEvent): readonly Reaction[] {
  const { enterpriseId, personId, electionId } = data;
  const isRegistered = enterpriseId !== undefined;
  if (!isRegistered) return [];
  const mandateIds = (election: string) => ({ enterpriseId, mandateId: partId('mandate', election, enterpriseId) });
  if (type === 'OfficerDismissed') return [request('TakeMandateBack', mandateIds(electionId))];
  const { replaces, most: spendingLimit } = data;
  const scopes = ['COMMIT', 'BOOK', 'VOTE', 'PLEDGE'];
  return [
    ...(replaces === undefined ? [] : [request('TakeMandateBack', mandateIds(replaces))]),
    request('GiveMandate', { ...mandateIds(electionId), personId, scopes, most: spendingLimit, start }),
  ];
}
