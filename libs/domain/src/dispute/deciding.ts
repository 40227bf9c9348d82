// How a dispute is decided: a mediator proposes an outcome, and another person agrees or not.
// An outcome can set a new amount for the disputed item, or excuse a broken commitment. A dispute's `of` has the ids
// of the dispute, the member, the joint action and the disputed item.
import { omit, sumBy } from 'es-toolkit';
import {
  accept,
  daysAfter,
  described,
  ifSet,
  newId,
  optional,
  orThrow,
  streamId,
  type Command,
  type Instant,
  type StreamState,
} from '@jointly/kernel';
import { isJointAction } from '../accounts/chart';
import { batchStream } from '../accounts/dues-and-opening-lists/state';
import { getCounting } from '../accounts/member-record/counting';
import { wasLateAt } from '../accounts/member-record/outcomes';
import { reductionsOfDecision } from '../accounts/rules/dispute-reductions';
import { findItem, type Item } from '../accounts/state/account';
import { billsOfDispute, withDisputeScope } from '../accounts/state/disputed-bills';
import { isTakenBack } from '../accounts/state/increases';
import { requireExisting } from '../framework/existing';
import { officeIn, requiresRole, getRules, type MemberLookups } from '../authority';
import type { AccountLookups } from '../accounts/lookups';
import { isDelegate, type Delegates } from '../authority/delegates';
import { bookOfCommand, withEnterprise } from '../framework/lookups';
import { noSuch } from '../framework/refusals';
import { enterpriseIdSchema, idSchema, optionalFlag, reasonSchema, type FieldValues } from '../framework/schemas';
import { accountStream } from '../framework/streams';
import { everMandated } from '../party-states/enterprise/state';
import { moneyRefusal } from '../joint-action/amounts';
import { DisputeOpened, outcomeFields } from './events';
import { isSameDispute, memberField, disputeCommand, disputeApproval, type DisputeRule } from './opening';
import { refusal } from './refusals';
import type { Dispute } from './state';

/**
 * These fields name the disputed matter, and say what the sender had to do with it. The API fills in `memberId` and
 * `recorded` from the log.
 */
const matterFields = {
  ...memberField,
  action: described(DisputeOpened.schema.properties.action, 'The joint action.'),
  memberId: optional(
    enterpriseIdSchema,
    'A member that the person acts or acted for, and that competes with the member in the dispute. The person can’t decide on it.',
  ),
  recorded: optionalFlag('Set if the person recorded something of the disputed matter.'),
};
type Matter = FieldValues<typeof matterFields>;

/** Joint actions that bind members keep the people who acted for them in `delegates`. */
type MatterLookups = MemberLookups & {
  readonly action: StreamState<{ readonly delegates?: Delegates; readonly shared?: { readonly isFinal: boolean } }>;
};

const withMatter = ({ association, data }: Pick<Command<Matter>, 'association' | 'data'>) => ({
  ...withEnterprise({ association, data }),
  action: isJointAction(data.action)
    ? streamId(data.action.kind, association, data.action.id)
    : batchStream(association, bookOfCommand(data)),
});

/**
 * A person can't decide if they made a statement in the dispute, recorded what it is about, or ever acted for a member.
 * If the disputed item is on the accounts of a consortium, the `owner`, its officers can't decide either.
 */
const hasNoPart: DisputeRule<Matter, MatterLookups> = ({ parties }, { actor, data }, { enterprise, action, owner }) => {
  const { delegates } = action.state;
  const actedForCompetitor = data.memberId !== undefined;
  const recordedMatter = data.recorded === true;
  const isOfficerOfConsortium = officeIn(owner, actor) !== undefined;
  if (actedForCompetitor || recordedMatter || isOfficerOfConsortium) return refusal('TAKES_PART');
  const isOnEitherSide = parties.has(actor) || everMandated(enterprise.state, actor);
  const actedInJointAction = delegates !== undefined && isDelegate({ delegates }, actor);
  return isOnEitherSide || actedInJointAction ? refusal('TAKES_PART') : undefined;
};

/** An outcome may return money, which can't be paid to an erased enterprise. */
const isNotErased: DisputeRule<unknown, MemberLookups> = (_dispute, _command, { enterprise }) =>
  enterprise.state.status === 'ERASED' ? refusal('ENTERPRISE_ERASED') : undefined;

/** A proposal can't be replaced while it waits, so that a person who agrees to it agrees to what they read. */
const noOutcomeWaits: DisputeRule = ({ proposed: proposedOutcome }) =>
  proposedOutcome ? refusal('OUTCOME_WAITS') : undefined;

/** An outcome may change only a disputed amount, and must not raise what the disputing side owes. */
const isPossibleAmount: DisputeRule<FieldValues<typeof outcomeFields>, MatterLookups> = (
  { amount: disputedAmount, side, of: disputeIds },
  { data: { amount } },
  { action },
) => {
  if (!amount) return undefined;
  if (!disputedAmount) return refusal('NO_AMOUNT_HERE');
  // A sale's payments are advances until its proceeds are finally shared. The final payment deducts only the advances
  // that the sale recorded. If a dispute raised an advance, the member would get the increase twice.
  if (disputeIds.action.kind === 'jointSale' && !action.state.shared?.isFinal) return refusal('STILL_AN_ADVANCE');
  const refusalOfMoney = moneyRefusal(disputedAmount, amount, 'amount');
  if (refusalOfMoney) return refusalOfMoney;
  // An amount below zero is owed to the member. It can rise only if the member disputes it.
  const isOwedByMember = disputedAmount.minor > 0;
  const mustNotRise = isOwedByMember || side === 'ASSOCIATION';
  const most = { ...disputedAmount, minor: Math.abs(disputedAmount.minor) };
  return mustNotRise && amount.minor > most.minor ? refusal('ABOVE_DISPUTED', { most }) : undefined;
};

const withAccount = (command: Pick<Command<Matter>, 'association' | 'data'>) => ({
  ...withMatter(command),
  account: accountStream(command.association, command.data.enterpriseId, bookOfCommand(command.data)),
});

export const ProposeDisputeOutcome = disputeCommand({
  type: 'ProposeDisputeOutcome',
  foundByServer: ['memberId', 'recorded'],
  description:
    'A mediator who has no part in the matter proposes the outcome of a dispute, or a new outcome after a decision. It takes effect once another such person agrees. With neither `amount` nor `excused`, the disputed item stays as it was. It takes two people.',
  fields: {
    ...matterFields,
    ...outcomeFields,
    grounds: described(reasonSchema, 'The reasons, which both sides can read.'),
  },
  lookups: withMatter,
  allowed: [requiresRole('MEDIATOR')],
  allowedWhenClosed: true,
  rules: [isSameDispute, hasNoPart, isNotErased, noOutcomeWaits, isPossibleAmount],
  decide: ({ id, data: { grounds, amount, excused } }, { of: disputeIds }) => {
    const outcome = { ...ifSet({ amount }), ...(excused && { excused }) };
    return accept({
      type: 'DisputeOutcomeProposed',
      data: { ...disputeIds, outcomeId: newId('outcome', id), ...outcome, grounds },
    });
  },
});

/** Empty if the disputed line is on no account. */
function listDisputedBills({ of: { lineId } }: Dispute, { state }: AccountLookups['account']): Item[] {
  const bill = findItem(state, lineId);
  if (!bill) return [];
  const { items } = requireExisting(state);
  return billsOfDispute(items, withDisputeScope(items, bill));
}

/** While the disputed bill is voided, an amount can be proposed, but not approved. */
const isStillBilled: DisputeRule<unknown, MatterLookups & AccountLookups> = (dispute, _command, { account }) => {
  const bills = listDisputedBills(dispute, account);
  if (!dispute.proposed?.amount || bills.length === 0) return undefined;
  const { items } = requireExisting(account.state);
  return bills.every((bill) => isTakenBack(items, bill)) ? refusal('BILL_VOIDED') : undefined;
};

/**
 * Whether the debt is late, so that the decision must not postpone it. The time of an open dispute is left out if
 * mediators lower the amount, since the member was then right to wait.
 */
function isLateDebt(dispute: Dispute, now: Instant, { account, association }: MemberLookups & AccountLookups): boolean {
  const { amount, proposed, status, openedAt, wasLate } = dispute;
  // A debt that was late at an earlier decision stays late.
  if (wasLate) return true;
  const bill = findItem(account.state, dispute.of.lineId);
  if (!bill || bill.minor < 0) return false;
  const isLowered = amount && proposed?.amount && proposed.amount.minor < amount.minor;
  const judgedAt = status === 'OPEN' && isLowered ? openedAt : now;
  const counting = getCounting(requireExisting(association.state).timeZone);
  return wasLateAt(requireExisting(account.state), listDisputedBills(dispute, account), judgedAt, counting);
}

/**
 * Calculates what the proposed outcome restores of an earlier decision's reduction. If a bill of 100 was lowered to 70,
 * and the new outcome says 90, that is 20. The member gets new time to pay them. Returns undefined if the debt was late
 * at an earlier decision already (`wasLate`), or does not count for reliability (`observed`).
 */
function findRestoredAmount(dispute: Dispute, { account }: AccountLookups): number | undefined {
  const { outcomeId, wasLate, amount: disputed, proposed } = dispute;
  const bill = findItem(account.state, dispute.of.lineId);
  if (wasLate || outcomeId === undefined || !disputed || !bill?.observed) return undefined;
  const { items } = requireExisting(account.state);
  const oldReduction = sumBy(reductionsOfDecision(items, outcomeId), ({ left }) => left);
  const billed = sumBy(listDisputedBills(dispute, account), ({ left }) => left);
  const unreduced = Math.min(disputed.minor, billed + oldReduction);
  const newReduction = proposed?.amount ? Math.max(0, unreduced - proposed.amount.minor) : 0;
  return oldReduction > newReduction ? oldReduction - newReduction : undefined;
}

/** Whether the outcome with this id lowered the disputed item, and that reduction still applies. */
const isReductionInForce = ({ state }: AccountLookups['account'], outcomeId: string | undefined): boolean =>
  outcomeId !== undefined && state.status === 'OPEN' && reductionsOfDecision(state.items, outcomeId).length > 0;

export const [ApproveDisputeOutcome, TurnDownDisputeOutcome] = disputeApproval({
  fields: { ...matterFields, outcomeId: described(idSchema, 'The proposal.') },
  lookups: withMatter,
  allowed: [requiresRole('MEDIATOR', 'COMMISSION')],
  allowedWhenClosed: true,
  rules: [isSameDispute, hasNoPart],
  findProposal: ({ proposed: proposedOutcome }, { outcomeId }) =>
    proposedOutcome?.outcomeId === outcomeId ? proposedOutcome : noSuch('proposal', 'outcomeId'),
  approve: {
    type: 'ApproveDisputeOutcome',
    description: 'Another person who has no part in the matter agrees with the mediator. This decides the dispute.',
    lookups: withAccount,
    rules: [isNotErased, isStillBilled],
    decide: ({ now }, dispute, known) => {
      const { of: disputeIds, proposed: proposedOutcome, outcomeId: earlierOutcomeId } = dispute;
      const { association, account } = known;
      const outcome = omit(orThrow(proposedOutcome, 'the proposed outcome'), ['by']);
      const dueAt = daysAfter(now, getRules(association).paymentDueDays);
      // A new outcome replaces the earlier one, and so cancels that one's reduction.
      const liftsReduction = isReductionInForce(account, earlierOutcomeId) || undefined;
      const wasLate = isLateDebt(dispute, now, known) || undefined;
      const disputed = outcome.amount && dispute.amount;
      const restored = wasLate && findRestoredAmount(dispute, known);
      const details = ifSet({ disputed, wasLate, restored, replaces: earlierOutcomeId, liftsReduction });
      return accept({ type: 'DisputeDecided', data: { ...disputeIds, ...outcome, ...details, dueAt } });
    },
  },
  reject: {
    type: 'TurnDownDisputeOutcome',
    description:
      'Another person who has no part in the matter disagrees with the mediator. A mediator can then propose another outcome.',
    fields: { reason: described(reasonSchema, 'Why not.') },
    decide: ({ data: { outcomeId, reason } }, { of: disputeIds }) =>
      accept({ type: 'DisputeOutcomeTurnedDown', data: { ...disputeIds, outcomeId, reason } }),
  },
});
