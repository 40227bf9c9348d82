// Computes the read model of disputes from their events.
import { dispute, type DisputeEvent } from '@jointly/domain';
import { ifSet, money } from '@jointly/kernel';
import { defineProjection, type Recorded, type RecordedOfType, type Writers, type Change } from '@jointly/projections';
import { changeFolds, dataWithSealPlaces, listed, withChangesWhere, applyFold, type FoldsInto } from '../documents';
import type { DisputeDocument } from './documents';

const tables = {
  disputes: listed<DisputeDocument, 'action' | 'status'>({ action: 'actionId', status: 'status' }, [
    ['action'],
    ['status'],
  ]),
};
type Tables = Writers<typeof tables>;

const updateDispute = ({ data }: Recorded<DisputeEvent>, { disputes }: Tables, change: Change<DisputeDocument>): void =>
  disputes.update(data.disputeId, change);

const folds: FoldsInto<Tables, DisputeEvent> = {
  DisputeOpened: (event, { disputes }) => {
    const { disputeId: id, lineId: subjectId, action, enterpriseId, side, reason, amount, endsAt } = event.data;
    // A dispute that was withdrawn or lapsed can be opened again. It keeps its statements and outcomes.
    const { since, statements, outcomes } = disputes.get(id) ?? {
      since: event.sequence,
      statements: [],
      outcomes: [],
    };
    disputes.put(id, {
      id,
      status: 'OPENED',
      action,
      actionId: action.id,
      subjectId,
      enterpriseId,
      side,
      reason,
      since,
      outcomes,
      // An amount below zero is owed to the member. The API shows it without the sign.
      amount: amount ? money(Math.abs(amount.minor), amount.currency) : null,
      openedAt: event.occurredAt,
      endsAt,
      statements: [...statements, toStatement(event)],
    });
  },
  ...changeFolds(updateDispute)({
    DisputeStatementAdded: (event, { statements }) => ({ statements: [...statements, toStatement(event)] }),
    DisputeWithdrawn: (_event, storedDispute) => endUndecided(storedDispute, 'WITHDRAWN'),
    DisputeOutcomeProposed: (event, { status, outcomes }) => {
      const { outcomeId: id, amount, excused, grounds } = dataWithSealPlaces(event);
      const proposal = { ...ifSet({ amount }), ...(excused && { excused }), grounds };
      const decision = { proposedById: event.metadata.actor, decidedById: null, decidedAt: null };
      return {
        status: status === 'OPENED' ? 'MEDIATION' : status,
        outcomes: [...outcomes, { id, ...proposal, status: 'PROPOSED', ...decision }],
      };
    },
    DisputeOutcomeTurnedDown: (event, { status, outcomes }) => ({
      status: status === 'MEDIATION' ? 'OPENED' : status,
      outcomes: withDecision(event, outcomes, 'TURNED_DOWN'),
    }),
    DisputeDecided: (event, { outcomes }) => {
      // The new decision replaces an earlier one.
      const withoutEarlierDecision = withChangesWhere(outcomes, { status: 'DECIDED' }, { status: 'REPLACED' });
      return { status: 'DECIDED', outcomes: withDecision(event, withoutEarlierDecision, 'DECIDED') };
    },
    DisputeLapsed: (_event, storedDispute) => endUndecided(storedDispute, 'LAPSED'),
  }),
};

type Outcomes = DisputeDocument['outcomes'];

/** Gives the outcome that the event names its new status, with who decided on it and when. */
function withDecision(
  event: RecordedOfType<DisputeEvent, 'DisputeOutcomeTurnedDown' | 'DisputeDecided'>,
  outcomes: Outcomes,
  status: Outcomes[number]['status'],
): Outcomes {
  const decision = { status, decidedById: event.metadata.actor, decidedAt: event.occurredAt };
  return withChangesWhere(outcomes, { id: event.data.outcomeId }, decision);
}

function toStatement(
  event: RecordedOfType<DisputeEvent, 'DisputeOpened' | 'DisputeStatementAdded'>,
): DisputeDocument['statements'][number] {
  const { statement, evidence = null } = dataWithSealPlaces(event);
  return { saidById: event.metadata.actor, saidAt: event.occurredAt, statement, evidence };
}

/** Ends a dispute without a decision. An outcome that still waits counts as turned down. */
const endUndecided = ({ outcomes }: DisputeDocument, status: DisputeDocument['status']): Partial<DisputeDocument> => ({
  status,
  outcomes: withChangesWhere(outcomes, { status: 'PROPOSED' }, { status: 'TURNED_DOWN' }),
});

/** The read model of disputes between members and the association, with all statements and decisions. */
export const disputes = defineProjection({
  name: 'disputes',
  foldVersion: 1,
  categories: [dispute.category],
  tables,
  fold: (event: Recorded<DisputeEvent>, tables) => applyFold(folds, event, tables),
});
