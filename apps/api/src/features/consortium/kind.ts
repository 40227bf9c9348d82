// How consortia appear in the list of joint actions, and what members are told of them.
import type { ConsortiumPhase } from '@jointly/domain';
import { flatMapAsync } from 'es-toolkit';
import { days, later, type EnterpriseId } from '@jointly/kernel';
import type { ReadModels } from '@jointly/installation';
import { wholeList } from '@jointly/read-models';
import { fundingCommands, type ActionStage, type Kind } from '../joint-actions/kind';
import { isRecent, outcomesOfFunding, type Outcome } from '../joint-actions/outcomes';
import { searchLimit } from '../joint-actions/tasks';
import { newestConsortia, consortiumVisibility } from './consortium.fields';
import {
  consortiumCommands,
  findConsortiumTasks,
  findInvitations,
  findMeetingsToRecord,
  findVotesToCast,
  listConsortiumSteps,
} from './tasks';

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

export const consortiumKind: Kind = {
  type: 'Consortium',
  targets: [consortiumCommands, fundingCommands],
  visibility: consortiumVisibility,
  list: newestConsortia,
  stages: consortiumStages,
  steps: listConsortiumSteps,
  tasks: [findInvitations, findVotesToCast, findMeetingsToRecord, findConsortiumTasks],
  outcomes: async (own, models) => {
    const { entries } = await models.consortia.newest(wholeList);
    const funded = await outcomesOfFunding(entries, own, models);
    return [...funded, ...(await outcomesOfVotes(own, models))];
  },
};

/** What was decided at recent meetings, for enterprises that could vote, and which coming ones were cancelled. */
async function outcomesOfVotes(own: readonly EnterpriseId[], models: ReadModels) {
  // Outcomes are reported for a week. `meetingsUntil` finds the meetings that end after the given time.
  const since = later(models.clock.now(), -days(7));
  const meetings = await models.consortia.meetingsUntil(since, searchLimit);
  return flatMapAsync(
    meetings,
    async ({ id: subjectId, consortiumId, title, endsAt, items, isCancelled }): Promise<Outcome[]> => {
      if (isCancelled && endsAt > models.clock.now()) {
        const invited = (await models.consortia.capTable(consortiumId)).filter(({ enterpriseId }) =>
          own.includes(enterpriseId),
        );
        return invited.map(({ enterpriseId }) => ({ subjectId, enterpriseId, title, became: 'CANCELLED' }));
      }
      if (!isRecent(endsAt, models) || items.some(({ result }) => !result)) return [];
      const passed = items.filter(({ result }) => result!.outcome === 'PASSED').length;
      // `COUNTED` means that some items passed and others did not.
      const became = passed === items.length ? 'PASSED' : passed === 0 ? 'REJECTED' : 'COUNTED';
      const voters = new Set(items.flatMap(({ ballots }) => ballots.map(({ enterpriseId }) => enterpriseId)));
      return own.filter((id) => voters.has(id)).map((enterpriseId) => ({ subjectId, enterpriseId, title, became }));
    },
  );
}
