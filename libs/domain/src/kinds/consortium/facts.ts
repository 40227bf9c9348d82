import { money, type NewFact } from '@jointly/kernel';
import { requireExisting } from '../../framework/existing';
import { noFacts, type FactTable } from '../../framework/fact-table';
import type { ConsortiumEvent } from './events';
import type { ConsortiumState } from './state/consortium';

const kind = 'consortium';

/**
 * The facts that follow from each event of a consortium: who joined, and who commits to how much. The indicators are
 * computed from facts. Membership, meetings and votes count neither as participation nor as acting together.
 */
export const consortiumFacts: FactTable<ConsortiumState, ConsortiumEvent> = {
  ConsortiumProposed: noFacts,
  TitleCorrected: noFacts,
  StatutesChanged: noFacts,
  StatutesSigned: (_before, { data: { consortiumId: id, enterpriseId: enterprise } }) => [
    { fact: 'responded', enterprise, response: 'JOINED', action: { kind, id } },
  ],
  SignatureWithdrawn: noFacts,
  SignatureLapsed: noFacts,
  ShareTransferAgreed: noFacts,
  ConsortiumFounded: noFacts,
  ConsortiumRegistered: noFacts,
  /** Nobody owes anything for the shares any more. This withdraws the commitments that SharesIssued made. */
  ConsortiumAbandoned: (before, { data: { consortiumId: id, charges } }) =>
    charges.map(({ enterpriseId: enterprise, chargeId }): NewFact => {
      const value = money(0, requireExisting(before).currency);
      const ids = { id: `${chargeId}/released`, supersedes: `${chargeId}/committed` };
      return { fact: 'committed', enterprise, value, binding: false, action: { kind, id }, ...ids };
    }),
  /** If a pledge was called for the shares, there is no amount: the commitment follows from the funding's events. */
  SharesIssued: (_before, { data: { consortiumId: id, enterpriseId: enterprise, chargeId, amount: value } }) =>
    value
      ? [{ fact: 'committed', enterprise, value, binding: true, action: { kind, id }, id: `${chargeId}/committed` }]
      : [],
  SharesPaid: noFacts,
  SharesTransferred: noFacts,
  LeaveAnnounced: noFacts,
  LeaveWithdrawn: noFacts,
  SharesRedeemed: noFacts,
  RedemptionCorrected: noFacts,
  AccountsApproved: noFacts,
  NetAssetsNoted: noFacts,
  DecisionTaken: noFacts,
  DividendShared: noFacts,
  LoanReceived: noFacts,
  RelationRecorded: noFacts,
  GuaranteeIssued: noFacts,
  GuaranteedDebtRecorded: noFacts,
  GuaranteeCalled: noFacts,
  GuaranteeRecovered: noFacts,
  OfficerElected: noFacts,
  OfficerDismissed: noFacts,
  ConsortiumDissolved: noFacts,
  MeetingCalled: noFacts,
  MeetingCancelled: noFacts,
  MeetingOpened: noFacts,
  ProxyGiven: noFacts,
  BallotCast: noFacts,
  VotesReported: noFacts,
  ReportRejected: noFacts,
  ReportConfirmed: noFacts,
  VotesCounted: noFacts,
  MinutesRecorded: noFacts,
};
