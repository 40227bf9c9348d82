// The state of a dispute, made from its events.
import { Set } from 'immutable';
import { ifSet, type Instant, type Money, type PersonId } from '@jointly/kernel';
import { evolveByType } from '../framework/fold-table';
import type { DisputeEvent, RecordedDisputeEvent } from './events';
import type { Absent } from '../framework/existing';

type Opened = RecordedDisputeEvent<'DisputeOpened'>['data'];
type Proposed = RecordedDisputeEvent<'DisputeOutcomeProposed'>['data'];

/** Everything about one disputed line of one member. All attempts to dispute it are in one stream. */
export interface Dispute {
  readonly status: 'OPEN' | 'DECIDED' | 'WITHDRAWN' | 'LAPSED';
  /** The fields that every event of the dispute contains. */
  readonly of: Pick<Opened, 'disputeId' | 'enterpriseId' | 'action' | 'lineId'>;
  /** Who opened the dispute: the member or the association. */
  readonly side: Opened['side'];
  readonly amount?: Money;
  readonly openedAt: Instant;
  /** Set once a decision found that the debt was late. No later decision postpones it. */
  readonly wasLate?: true;
  readonly endsAt: Instant;
  /** Everybody who recorded the disputed line or made a statement. They can't decide the dispute. */
  readonly parties: Set<PersonId>;
  /** The number of statements, including the one that opened the dispute. */
  readonly statements: number;
  /** The outcome that a mediator proposed, while it waits for a second person. */
  readonly proposed?: (Pick<Proposed, 'outcomeId' | 'amount' | 'excused'> & { readonly by: PersonId }) | undefined;
  /** The outcome in effect. */
  readonly outcomeId?: string;
  /** Set if the outcome in effect excuses the line. */
  readonly excused?: true | undefined;
}

export type DisputeState = Absent | Dispute;

export const evolveDispute = evolveByType<DisputeState, DisputeEvent>({
  DisputeOpened: {
    creates: ({ data, metadata, occurredAt: openedAt }, before) => {
      const { disputeId, enterpriseId, action, lineId, side, amount, endsAt, handledBy } = data;
      // People who made a statement in an earlier dispute about the line can't decide now either.
      const earlierParties = before.status === 'ABSENT' ? Set<PersonId>() : before.parties;
      return {
        status: 'OPEN',
        of: { disputeId, enterpriseId, action, lineId },
        side,
        openedAt,
        endsAt,
        statements: 1,
        ...ifSet({ amount }),
        parties: earlierParties.union(handledBy).add(metadata.actor),
      };
    },
  },
  DisputeStatementAdded: (dispute, { metadata }) => ({
    ...dispute,
    statements: dispute.statements + 1,
    parties: dispute.parties.add(metadata.actor),
  }),
  DisputeWithdrawn: (dispute) => ({ ...dispute, status: 'WITHDRAWN', proposed: undefined }),
  DisputeOutcomeProposed: (dispute, { data: { outcomeId, amount, excused }, metadata: { actor: by } }) => ({
    ...dispute,
    proposed: { outcomeId, by, ...ifSet({ amount }), ...(excused && { excused }) },
  }),
  DisputeOutcomeTurnedDown: (dispute) => ({ ...dispute, proposed: undefined }),
  DisputeDecided: (dispute, { data: { outcomeId, excused, wasLate } }) => ({
    ...dispute,
    ...ifSet({ wasLate }),
    status: 'DECIDED',
    proposed: undefined,
    outcomeId,
    excused: excused === true || undefined,
  }),
  DisputeLapsed: (dispute) => ({ ...dispute, status: 'LAPSED', proposed: undefined }),
});
