// How consortia appear in the list of joint actions, and what people have to do in them.
import {
  CastBallot,
  consortium,
  RecordMinutes,
  ReportVotes,
  SignStatutes,
  type ConsortiumPhase,
} from '@jointly/domain';
import { days, later, type AssociationId, type EnterpriseId } from '@jointly/kernel';
import type { ReadModels } from '@jointly/installation';
import { fieldName } from '../../core/graphql/field-name';
import { filterAsync } from '../../core/queries/filter-async';
import { refusalNow } from '../../core/queries/refusal';
import type { Viewer } from '../../core/queries/viewer';
import { fundingCommands, type ActionStage, type CommandTarget, type Kind } from '../joint-actions/kind';
import { isRecent, outcomesOfFunding, type Outcome } from '../joint-actions/outcomes';
import { nextSteps } from '../joint-actions/next-step';
import { searchLimit, tasksToJoin, type ToDo } from '../joint-actions/waiting';
import { newestConsortia, partsOfConsortium, consortiumVisibility } from './consortium.queries';

const consortiumStages: Readonly<Record<ConsortiumPhase, ActionStage>> = {
  PROPOSED: 'PREPARING',
  SIGNING: 'GATHERING',
  FOUNDED: 'GATHERING',
  REGISTERED: 'RUNNING',
  ACTIVE: 'RUNNING',
  DISSOLVING: 'SETTLING',
  DISSOLVED: 'CLOSED',
  ABANDONED: 'FAILED',
};

const target: CommandTarget = { aggregate: consortium, id: 'consortiumId', parts: partsOfConsortium };

export const consortiumKind: Kind = {
  type: 'Consortium',
  targets: [target, fundingCommands],
  visibility: consortiumVisibility,
  list: newestConsortia,
  stages: consortiumStages,
  // `own` are the viewer's enterprises.
  toDo: async (viewer, own, models) =>
    (await Promise.all([toVote(viewer, own, models), toRun(viewer, models), toFound(viewer, own, models)])).flat(),
  outcomes: async (association, own, models) => {
    const { entries } = await models.consortia.newest(association, { first: searchLimit });
    const funded = await outcomesOfFunding(entries, association, own, models);
    return [...funded, ...(await outcomesOfVotes(association, own, models))];
  },
};

/** What was decided at recent meetings, for enterprises that could vote. */
async function outcomesOfVotes(association: AssociationId, own: readonly EnterpriseId[], models: ReadModels) {
  // Outcomes are reported for a week. `meetingsUntil` finds the meetings that end after the given time.
  const since = later(models.clock.now(), -days(7));
  const meetings = await models.consortia.meetingsUntil(association, since, searchLimit);
  return meetings.flatMap(({ id: subjectId, title, endsAt, items }): Outcome[] => {
    if (!isRecent(endsAt, models) || items.some(({ result }) => !result)) return [];
    const passed = items.filter(({ result }) => result!.outcome === 'PASSED').length;
    // `COUNTED` means that some items passed and others did not.
    const became = passed === items.length ? 'PASSED' : passed === 0 ? 'REJECTED' : 'COUNTED';
    const voters = new Set(items.flatMap(({ ballots }) => ballots.map(({ enterpriseId }) => enterpriseId)));
    return own.filter((id) => voters.has(id)).map((enterpriseId) => ({ subjectId, enterpriseId, title, became }));
  });
}

/** Consortia whose statutes an enterprise can sign, and those that can be founded, because enough members signed. */
async function toFound(viewer: Viewer, own: readonly EnterpriseId[], models: ReadModels): Promise<ToDo[]> {
  const { entries } = await models.consortia.newest(viewer.association, { first: searchLimit });
  const unfounded = entries.filter(({ phase }) => phase === 'PROPOSED' || phase === 'SIGNING');
  const underway = unfounded.map(({ id }) => ({ id, steps: ['foundConsortium'] }));
  const signings = unfounded.map(({ id: consortiumId, signatures, registrationDueAt: dueAt }) =>
    tasksToJoin(own, signatures, { definition: SignStatutes, data: { consortiumId }, dueAt }, viewer, models),
  );
  const found = await Promise.all([nextSteps(target, underway, viewer, models), ...signings]);
  return found.flat();
}

/**
 * Meetings with items on which an enterprise can vote but has not. Votes that tellers count are not cast here, and the
 * viewer's mandate may not include votes.
 */
async function toVote(viewer: Viewer, own: readonly EnterpriseId[], models: ReadModels): Promise<ToDo[]> {
  const meetings = await models.consortia.meetingsUntil(viewer.association, models.clock.now(), searchLimit);
  const silent = meetings.flatMap(({ byTellers, items, ...meeting }) =>
    (byTellers ? [] : own).flatMap((enterpriseId) => {
      const item = items.find(({ ballots }) =>
        ballots.some((one) => one.enterpriseId === enterpriseId && one.choice === null && !one.proxyId),
      );
      return item ? [{ ...meeting, enterpriseId, itemId: item.id }] : [];
    }),
  );
  const able = await filterAsync(
    silent,
    async ({ consortiumId, itemId, enterpriseId }) =>
      !(await refusalNow(CastBallot, { consortiumId, itemId, enterpriseId }, viewer, models)),
  );
  const command = fieldName(CastBallot.type);
  return able.map(({ id: subjectId, endsAt: dueAt, enterpriseId }) => ({ command, dueAt, subjectId, enterpriseId }));
}

/** How long after a meeting its papers are requested. */
const timeForPapers = days(30);

/** Meetings that need the tellers' counts or, after all decisions, the signed minutes. */
async function toRun(viewer: Viewer, models: ReadModels): Promise<ToDo[]> {
  const since = later(models.clock.now(), -timeForPapers);
  const meetings = await models.consortia.meetingsUntil(viewer.association, since, searchLimit);
  const found = await Promise.all(
    meetings.map(async ({ id: subjectId, consortiumId, byTellers, items, minutes }): Promise<ToDo[]> => {
      // An item has a `standing` while its vote is open, and a `reportId` once the tellers' count is recorded.
      const uncounted = byTellers ? items.find(({ standing, reportId }) => standing && !reportId) : undefined;
      if (!uncounted && (minutes || items.some(({ result }) => !result))) return [];
      const definition = uncounted ? ReportVotes : RecordMinutes;
      const data = { consortiumId, ...(uncounted ? { itemId: uncounted.id } : { meetingId: subjectId }) };
      const refusal = await refusalNow(definition, data, viewer, models);
      return refusal ? [] : [{ command: fieldName(definition.type), dueAt: null, subjectId }];
    }),
  );
  return found.flat();
}
