// Lists the tasks that wait for other officers, so that an officer sees where work is stuck.
import { mapAsync, sortBy, uniq } from 'es-toolkit';
import { groupBy, orThrow, type PersonId } from '@jointly/kernel';
import { history } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { nodesShownTo } from '../../core/entities/node.fields';
import { filterAsync } from '../../core/queries/filter-async';
import { Viewer } from '../../core/rights/viewer';
import { eventAt } from '../../core/queries/event-at';
import { defineQuery } from '../../core/queries/query';
import { toDo } from './to-do.queries';
import type { ToDo } from './tasks';

interface Stuck extends ToDo {
  readonly beganAt: string;
  readonly personIds: readonly string[];
}

/** The number of officers whose tasks are searched. It is limited, since each search takes many queries. */
const maxPeople = 50;

/**
 * Lists other officers' tasks that are overdue or have no deadline, the longest wait first. A task that several
 * officers have is listed once. The tasks of enterprises are left out, since not every officer may see them.
 */
export const stuck = defineQuery({
  waitsFor: [...toDo.waitsFor, history],
  async answer(viewer, _args: object, models): Promise<Stuck[]> {
    if (!viewer.seesTotals && !viewer.isLimited) return [];
    const otherOfficers = uniq(viewer.officers).filter((person) => person !== viewer.person);
    // The officers are in the order in which their roles took effect, so the longest-serving officers are searched.
    const tasks = await mapAsync(otherOfficers.slice(0, maxPeople), (person) => findWaitingTasks(person, models));
    const visibleTasks = await filterAsync(tasks.flat(), ({ subjectId }) => isSeen(viewer, subjectId, models));
    const tasksBySubjectAndCommand = groupBy(visibleTasks, ({ subjectId, command }) => `${subjectId} ${command}`);
    const stuckTasks = await mapAsync([...tasksBySubjectAndCommand.values()], async (sameTasks) => {
      const task = orThrow(sameTasks[0], 'the first task of a group');
      const beganAt = task.dueAt ?? (await findLastChange(task.subjectId, models));
      return { ...task, beganAt, personIds: sameTasks.map(({ personId }) => personId) };
    });
    return sortBy(stuckTasks, ['beganAt']);
  },
});

/** Whether the viewer may see a task's subject. A subject other than a proposal needs the right to see its totals. */
async function isSeen(viewer: Viewer, subject: string, models: ReadModels): Promise<boolean> {
  if (subject.startsWith('proposal_')) return (await nodesShownTo(viewer, [subject], models)).length > 0;
  return (await viewer.within(subject)).seesTotals;
}

async function findWaitingTasks(personId: PersonId, models: ReadModels) {
  const viewer = await Viewer.of(personId, models);
  const now = models.clock.now();
  const tasks = await toDo.answer(viewer, {}, models);
  const officersTasks = tasks.filter(({ enterpriseId }) => !enterpriseId);
  return officersTasks.filter(({ dueAt }) => !dueAt || dueAt < now).map((task) => ({ ...task, personId }));
}

async function findLastChange(subject: string, models: ReadModels): Promise<string> {
  const [proposal] = await models.proposals.byIds([subject]);
  const lastSequence = await models.history.lastAbout(subject);
  if (proposal) return proposal.proposedAt;
  return lastSequence ? eventAt(lastSequence, models).event.recordedAt : models.clock.now();
}
