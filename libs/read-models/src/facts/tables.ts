// The tables of the read model of facts. `documents.ts` describes what they hold.
import type { Invitations, Involvement, Obligations } from '@jointly/indicators';
import { latest, type Instant } from '@jointly/kernel';
import { documents, rows, type Writers } from '@jointly/projections';
import { noteTables } from './comparisons/notes/fold';
import type {
  ActionSavings,
  ActionTimes,
  AssociationTime,
  DeclineRow,
  FactRow,
  MemberTotals,
  OutcomeDocument,
  PartDocument,
  PartTotals,
  SavingsTotals,
} from './documents';
import type { PartStates } from './parts';
import { resultTables } from './result-tables';

/**
 * Defines a table with one state for each enterprise in each joint action, or in each piece of one, such as a booking.
 * @param lastAt gives the last moment for which a state matters. Queries on a later period skip it.
 */
const definePartsTable = <State>(lastAt = ({ asOf }: PartDocument<State>) => asOf) =>
  documents<PartDocument<State>, 'actionId' | 'enterprise' | 'lastAt'>({
    columns: { actionId: 'actionId', enterprise: 'enterprise', lastAt },
    indexes: [
      ['association', 'enterprise'],
      ['association', 'actionId'],
    ],
  });

/** Returns when the part last changed, or when its last obligation was met if that is later. */
const findLastParticipationAt = ({ state, asOf }: PartDocument<Involvement>): Instant =>
  Object.values(state.obligations).reduce((last, { metAt }) => latest(last, metAt ?? last), asOf);

/** Returns when the part last changed, or when its last obligation is due if that is later. */
const findLastDueAt = ({ state, asOf }: PartDocument<Obligations>): Instant =>
  Object.values(state).reduce((last, { dueAt }) => latest(last, dueAt), asOf);

export const factTables = {
  facts: rows<FactRow>({
    columns: ['fact', 'actionId', 'enterprise', 'occurredAt', 'asOf', 'body'],
    indexes: [
      ['association', 'sequence'],
      ['association', 'asOf'],
      ['association', 'fact', 'occurredAt'],
      ['association', 'enterprise', 'sequence'],
      ['association', 'actionId', 'sequence'],
    ],
  }),
  /** A copy of the few facts that link members: who acted together (ties), and obligations to another member. */
  betweenMembers: rows<FactRow>({
    columns: ['fact', 'actionId', 'enterprise', 'asOf', 'body'],
    indexes: [['association']],
  }),
  participation: definePartsTable<PartStates['participation']>(findLastParticipationAt),
  savings: definePartsTable<PartStates['savings']>(),
  reliability: definePartsTable<PartStates['reliability']>(findLastDueAt),
  /** Each body is a `SavingChange`. */
  savingChanges: rows<Omit<FactRow, 'fact' | 'occurredAt'>>({
    columns: ['actionId', 'enterprise', 'asOf', 'body'],
    indexes: [['association', 'asOf']],
  }),
  memberships: definePartsTable<PartStates['memberships']>(),
  invitations: documents<Invitations>(),
  /** Only for an enterprise that has pieces in a joint action. Otherwise its one part says the same. */
  partTotals: documents<PartTotals>(),
  memberTotals: documents<MemberTotals>({ indexes: [['association']] }),
  savingsTotals: documents<SavingsTotals>(),
  /** The two `past` tables keep the totals after each change. Their keys end with the time of the change. */
  pastMemberTotals: documents<MemberTotals>(),
  pastSavingsTotals: documents<SavingsTotals>(),
  actionSavings: documents<ActionSavings>({ indexes: [['association']] }),
  actions: documents<ActionTimes, 'actionId' | 'since' | 'lastAt'>({
    columns: { actionId: 'actionId', since: 'since', lastAt: 'lastAt' },
    indexes: [['association']],
  }),
  declines: rows<DeclineRow>({ columns: ['reason', 'part', 'asOf'], indexes: [['association']] }),
  outcomes: documents<OutcomeDocument, 'at'>({ columns: { at: 'at' }, indexes: [['association', 'at']] }),
  times: documents<AssociationTime>(),
  ...resultTables,
  ...noteTables,
};

export type Tables = Writers<typeof factTables>;
