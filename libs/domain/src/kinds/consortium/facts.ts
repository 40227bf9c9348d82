import { money, type NewFact } from '@jointly/kernel';
import { requireExisting } from '../../framework/existing';
import { forInertEvents } from '../../framework/collect';
import { noFacts, withoutFacts, type FactTable } from '../../framework/fact-table';
import { consortiumEvents, type ConsortiumEvent } from './events';
import type { ConsortiumState } from './state/consortium';

const kind = 'consortium';

/** Returns the id of the latest fact that committed the member to this charge, so that a new fact can supersede it. */
function commitmentId(state: ConsortiumState, chargeId: string): string {
  const correctionId = requireExisting(state).charges.get(chargeId)?.correctionId;
  return `${correctionId ?? chargeId}/committed`;
}

/**
 * The facts that follow from each event of a consortium: who joined, and who commits to how much. The indicators are
 * computed from facts. Membership, meetings and votes count neither as participation nor as acting together.
 */
export const consortiumFacts: FactTable<ConsortiumState, ConsortiumEvent> = {
  StatutesSigned: (_before, { data: { consortiumId: id, enterpriseId: enterprise } }) => [
    { fact: 'responded', enterprise, response: 'JOINED', action: { kind, id } },
  ],
  /** Nobody owes anything for the shares any more. This withdraws the commitments that SharesIssued made. */
  ConsortiumAbandoned: (before, { data: { consortiumId: id, charges } }) =>
    charges.map(({ enterpriseId: enterprise, chargeId }): NewFact => {
      const value = money(0, requireExisting(before).currency);
      const ids = { id: `${chargeId}/released`, supersedes: commitmentId(before, chargeId) };
      return { fact: 'committed', enterprise, value, binding: false, action: { kind, id }, ...ids };
    }),
  /** Shares that come from a funding have no amount here. The funding's own events state that commitment. */
  SharesIssued: (_before, { data: { consortiumId, enterpriseId: enterprise, chargeId, amount } }) => {
    if (amount === undefined) return [];
    const action = { kind, id: consortiumId } as const;
    return [{ fact: 'committed', enterprise, value: amount, binding: true, action, id: `${chargeId}/committed` }];
  },
  SharesCorrected: (
    before,
    { data: { consortiumId: id, enterpriseId: enterprise, chargeId, correctionId, amount } },
  ) => {
    const ids = { id: `${correctionId}/committed`, supersedes: commitmentId(before, chargeId) };
    return [{ fact: 'committed', enterprise, value: amount, binding: amount.minor > 0, action: { kind, id }, ...ids }];
  },
  ...withoutFacts(
    'VotesOfMemberCorrected',
    'ConsortiumProposed',
    'ClusterCorrected',
    'TitleCorrected',
    'TextEdited',
    'StatutesChanged',
    'SignatureWithdrawn',
    'SignatureLapsed',
    'ShareTransferAgreed',
    'ShareTransferWithdrawn',
    'ConsortiumFounded',
    'ConsortiumRegistered',
    'RegistrationCorrected',
    'RegistrationDateMoved',
    'SharesPaid',
    'SharesTransferred',
    'LeaveAnnounced',
    'LeaveWithdrawn',
    'SharesRedeemed',
    'AccountsApproved',
    'NetAssetsNoted',
    'SpendingNoted',
    'BudgetEnded',
    'ExcessNoted',
    'ExcessWithdrawn',
    'DecisionTaken',
    'OfficerDecisionWithdrawn',
    'DividendShared',
    'LoanReceived',
    'RelationRecorded',
    'GuaranteeIssued',
    'GuaranteedDebtRecorded',
    'GuaranteedDebtCorrected',
    'GuaranteeCalled',
    'GuaranteeClaimWithdrawn',
    'GuaranteeRecovered',
    'OfficerElected',
    'OfficerDismissed',
    'ConsortiumDissolved',
    'MeetingCalled',
    'MeetingCancelled',
    'MeetingMoved',
    'AgendaChanged',
    'MeetingOpened',
    'ProxyGiven',
    'BallotCast',
    'VotesReported',
    'ReportRejected',
    'ReportConfirmed',
    'VotesCounted',
    'VotingEnded',
  ),
  ...forInertEvents(consortiumEvents, noFacts),
};
