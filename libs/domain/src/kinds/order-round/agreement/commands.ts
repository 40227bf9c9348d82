// The commands on a supply agreement, which holds the prices and terms under which rounds order from one supplier. They
// approve or reject a proposed version, end the agreement, record conflicts of interest, and count the rounds' orders.
import { sumBy } from 'es-toolkit';
import { accept, described, money, orThrow, recordAs, type Aggregate, type StreamState } from '@jointly/kernel';
import { isNotClusterAgent, requiresRole } from '../../../authority';
import { noSuch } from '../../../framework/refusals';
import { idSchema, personIdSchema, reasonSchema } from '../../../framework/schemas';
import { orderRoundStream } from '../../../framework/streams';
import { systemOnly } from '../../../framework/system-only';
import type { ActionRule } from '../../../joint-action/commands-on';
import { hasNoConflict, isStatedByAnother, officersWhoChoose } from '../../../joint-action/conflict';
import { refusal } from '../refusals';
import { RepeatRounds, RestoreRoundDate, SkipRoundDate, StopRepeatingRounds } from '../repeating/commands';
import { acceptWithDueRound, rhythmDeadlines, roundDueBy } from '../repeating/deadlines';
import { NumberDueRound } from '../repeating/opening';
import type { RoundState } from '../state';
import { approval, command } from './agreement-command';
import { CorrectPriceAlone } from './correct-price-alone';
import { versionNumberSchema, type AgreementEvent } from './events';
import { lapsedTermsEvents, ProposeSupplyTerms } from './propose';
import { evolveAgreement, type Agreement, type AgreementState } from './state';

type VersionRule = ActionRule<Agreement, { readonly version: number }>;

const requireProposed = ({ proposed }: Agreement) => orThrow(proposed, 'the proposed version of the agreement');

/** A decision names the version, so that a person who looked at one does not approve the next by mistake. */
const isTheNamedVersion: VersionRule = (agreement, { data }) =>
  data.version === requireProposed(agreement).version ? undefined : noSuch('proposal');

const canBeApproved: VersionRule = ({ proposed }, { actor, now }) => {
  if (proposed?.approvedBy.includes(actor)) return refusal('ALREADY_APPROVED');
  return proposed && proposed.terms.expiresAt <= now ? refusal('OFFER_EXPIRED', { field: 'version' }) : undefined;
};

export const [ApproveSupplyTerms, RejectSupplyTerms] = approval({
  fields: { version: described(versionNumberSchema, 'The proposed version.') },
  allowed: [requiresRole('COORDINATOR', 'AWARD_COMMITTEE'), isNotClusterAgent],
  rules: [hasNoConflict],
  findProposal: ({ proposed }) => (proposed ? { by: proposed.proposedBy } : noSuch('proposal')),
  approve: {
    type: 'ApproveSupplyTerms',
    description:
      'A person other than the proposer approves a version of a supply agreement, with its prices alone. After the last approval, new rounds use it. It takes two people.',
    rules: [isTheNamedVersion, canBeApproved],
    decide: (request, agreement) => {
      const approvalsOutstanding = requireProposed(agreement).approvalsOutstanding - 1;
      const data = { ...request.data, supplierId: agreement.supplierId, approvalsOutstanding };
      return acceptWithDueRound({ type: 'SupplyTermsApproved', data }, agreement, request);
    },
  },
  reject: {
    type: 'RejectSupplyTerms',
    description: 'A person other than the proposer rejects a version of a supply agreement. It takes two people.',
    fields: { reason: described(reasonSchema, 'Why it is rejected.') },
    rules: [isTheNamedVersion],
    decide: ({ data }, { supplierId }) => accept({ type: 'SupplyTermsRejected', data: { ...data, supplierId } }),
  },
});

export const EndSupplyAgreement = command({
  type: 'EndSupplyAgreement',
  description:
    'A coordinator ends a supply agreement. No round can be opened or ordered under it until new terms are approved. One person is enough: nobody owes more because of it.',
  fields: { reason: described(reasonSchema, 'The reason as plain text. It stays on record.') },
  allowed: [requiresRole('COORDINATOR')],
  decide: ({ data }, agreement) =>
    accept(...lapsedTermsEvents(agreement), {
      type: 'SupplyAgreementEnded',
      data: { ...data, supplierId: agreement.supplierId },
    }),
});

export const StateSupplierInterest = command({
  type: 'StateSupplierInterest',
  description:
    'An officer states a personal interest in the supplier of an agreement. From then on, this person can neither propose its terms nor decide on them. One person is enough: it only limits their own rights.',
  fields: { reason: described(reasonSchema, 'How the person is connected to the party, in plain words.') },
  allowed: [officersWhoChoose],
  rules: [hasNoConflict],
  allowedWhenClosed: true,
  decide: ({ actor, data }) => accept({ type: 'SupplierInterestStated', data: { ...data, personId: actor } }),
});

export const EndSupplierInterest = command({
  type: 'EndSupplierInterest',
  description: 'Another officer finds that a stated interest in a supplier does not exist, or not any more.',
  fields: {
    personId: personIdSchema,
    reason: described(reasonSchema, 'Why the interest no longer exists, in plain words.'),
  },
  allowed: [officersWhoChoose],
  rules: [isStatedByAnother],
  allowedWhenClosed: true,
  decide: recordAs('SupplierInterestEnded'),
});

/**
 * Counts what a round costs towards the agreement's ceiling, which limits the orders of any 365 days. The command
 * records nothing if the round's present amount is counted already, so it can be sent again.
 */
const CountRoundOrder = command({
  type: 'CountRoundOrder',
  description: 'The system counts the order of a round towards the ceiling of its agreement.',
  fields: { roundId: idSchema },
  lookups: ({ association, data }) => ({ round: orderRoundStream(association, data.roundId) }),
  allowed: [systemOnly],
  allowedWhenClosed: true,
  decide: ({ data }, { orders }, { round: { state } }: { readonly round: StreamState<RoundState> }) => {
    if (state.status === 'ABSENT' || !state.order) return accept();
    const { orderedAt, goods, freight } = state.order;
    const invoicedBeyondOrder = sumBy(state.invoices, ({ owed }) => owed.beyondOrder?.minor ?? 0);
    const minorToCount =
      state.status === 'CANCELLED' ? 0 : goods.minor + freight.minor + Math.max(0, invoicedBeyondOrder);
    if (minorToCount === (orders.get(data.roundId)?.minor ?? 0)) return accept();
    return accept({
      type: 'RoundOrderCounted',
      data: { ...data, orderedAt, amount: money(minorToCount, goods.currency) },
    });
  },
});

export const supplyAgreement: Aggregate<AgreementState, AgreementEvent> = {
  category: 'supplyAgreement',
  initial: { status: 'ABSENT' },
  evolve: evolveAgreement,
  commands: [
    ProposeSupplyTerms,
    ApproveSupplyTerms,
    RejectSupplyTerms,
    EndSupplyAgreement,
    StateSupplierInterest,
    EndSupplierInterest,
    CountRoundOrder,
    RepeatRounds,
    StopRepeatingRounds,
    SkipRoundDate,
    RestoreRoundDate,
    NumberDueRound,
    CorrectPriceAlone,
  ],
  deadlines: rhythmDeadlines,
  passDeadline: (state, _deadline, now) => roundDueBy(state, now),
};
