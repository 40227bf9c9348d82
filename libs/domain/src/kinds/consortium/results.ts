import { tookPart, type ResultTable } from '../../framework/fact-table';
import type { ConsortiumEvent } from './events';
import type { ConsortiumState } from './state/consortium';

const kind = 'consortium';

/**
 * The events that show that an enterprise took part in a consortium: it bought shares from a member, or cast a ballot.
 * Who bought new shares follows from the accounts. Votes that tellers count name nobody.
 */
export const consortiumResults: ResultTable<ConsortiumState, ConsortiumEvent> = {
  SharesTransferred: (_before, { data, eventId, occurredAt }) => [
    tookPart({ kind, id: data.consortiumId, part: eventId }, data.enterpriseId, occurredAt),
  ],
  BallotCast: (_before, { data, occurredAt }) => [
    tookPart({ kind, id: data.consortiumId, part: data.meetingId }, data.enterpriseId, occurredAt),
  ],
};
