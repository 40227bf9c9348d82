import { noFacts, type FactTable } from '../framework/fact-table';
import type { DisputeEvent, RecordedDisputeEvent } from './events';
import type { DisputeState } from './state';

/** What is excused counts neither for nor against the member. What is only disputed still counts. */
export const disputeFacts: FactTable<DisputeState, DisputeEvent> = {
  // The association only disputes what it owes itself. That is no obligation of the member.
  DisputeOpened: (_before, { data }) => (data.side === 'MEMBER' ? [{ ...setAside(data, false), disputed: true }] : []),
  DisputeStatementAdded: noFacts,
  DisputeWithdrawn: (_before, { data }) => [setAside(data, false)],
  DisputeOutcomeProposed: noFacts,
  DisputeOutcomeTurnedDown: noFacts,
  DisputeDecided: (_before, { data }) => [setAside(data, data.excused === true)],
  DisputeLapsed: (_before, { data }) => [setAside(data, false)],
};

const setAside = ({ action, lineId: obligation, enterpriseId: enterprise }: Data, aside: boolean) => ({
  fact: 'obligationSetAside' as const,
  action,
  obligation,
  enterprise,
  aside,
});
type Data = RecordedDisputeEvent<'DisputeLapsed'>['data'];
