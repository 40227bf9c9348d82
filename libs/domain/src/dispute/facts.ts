import { noFacts, type FactTable } from '../framework/fact-table';
import type { DisputeEvent, RecordedDisputeEvent } from './events';
import type { DisputeState } from './state';

/**
 * Translates the events of a dispute into facts for the member's reliability. An obligation that is excused counts
 * neither for nor against the member. An obligation that is only disputed still counts.
 */
export const disputeFacts: FactTable<DisputeState, DisputeEvent> = {
  // The association only disputes what it owes itself. That is no obligation of the member.
  DisputeOpened: (_before, { data }) =>
    data.side === 'MEMBER' ? [{ ...buildFact(data, { isExcused: false }), disputed: true }] : [],
  DisputeStatementAdded: noFacts,
  DisputeWithdrawn: (_before, { data }) => [buildFact(data, { isExcused: false })],
  DisputeOutcomeProposed: noFacts,
  DisputeOutcomeTurnedDown: noFacts,
  DisputeDecided: (_before, { data }) => [buildFact(data, { isExcused: data.excused === true })],
  DisputeLapsed: (_before, { data }) => [buildFact(data, { isExcused: false })],
};

/** The fields that every event of a dispute contains. */
type DisputeIds = RecordedDisputeEvent<'DisputeLapsed'>['data'];

/** Builds the fact that says whether the disputed obligation is set aside, and so ignored for reliability. */
const buildFact = ({ action, lineId, enterpriseId }: DisputeIds, { isExcused }: { readonly isExcused: boolean }) => ({
  fact: 'obligationSetAside' as const,
  action,
  obligation: lineId,
  enterprise: enterpriseId,
  aside: isExcused,
});
