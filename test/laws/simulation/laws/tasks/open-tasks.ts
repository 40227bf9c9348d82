// Law 17, for the tasks that the API lists. `home.ts` checks what the pages add to them.
import 'reflect-metadata';
import '../../../../../apps/api/src/app.module';
import { filterAsync, flatMapAsync, uniq } from 'es-toolkit';
import { delegateOf } from '@jointly/domain/testing';
import type { ReadModels } from '@jointly/installation';
import { getOrAdd, type PersonId } from '@jointly/kernel';
import { typeOfId } from '../../../../../apps/api/src/core/entities/entity-registry';
import { Viewer } from '../../../../../apps/api/src/core/rights/viewer';
import { kindOf, kinds, stageOf } from '../../../../../apps/api/src/features/joint-actions/kinds';
import { isNoObstacle, type ToDo } from '../../../../../apps/api/src/features/joint-actions/tasks';
import { toDo } from '../../../../../apps/api/src/features/joint-actions/to-do.queries';
import { listViewerActions } from '../../../../../apps/api/src/features/joint-actions/viewer-actions.fields';
import { dueSteps } from '../../../../../apps/api/src/features/proposals/due-steps.fields';
import { nodesShownTo } from '../../../../../apps/api/src/core/entities/node.fields';
import { members, officers } from '../../founding';
import type { Play } from '../../play';
import { Breach, type Law } from '../law';
import { playUntilAllIsOver } from './afterwards';
import { ModelsInMemory } from './models';

const everybody = [...officers, ...members.map(delegateOf)];

const isJointAction = (id: string): boolean => kinds().some(({ type }) => type === typeOfId(id));

const describeTask = (person: PersonId, { command, subjectId }: ToDo): string =>
  `${person} has the task ${command ?? 'to pay'} about ${subjectId}`;

/** The moment before each step's first command, and the end. */
function listMoments({ story, world }: Play) {
  const firstDeeds = story.filter((line, index) => typeof line !== 'string' && typeof story[index - 1] === 'string');
  const moments = (firstDeeds as Exclude<(typeof story)[number], string>[]).flatMap(({ firstEvent, at }) =>
    firstEvent ? { eventCount: world.log.indexOf(firstEvent), now: at } : [],
  );
  return [...moments, { eventCount: world.log.length, now: world.now }];
}

/** A member is invited only while its answer can still count. */
async function findLateInvitation(
  { command, enterpriseId, subjectId, dueAt }: ToDo,
  viewer: Viewer,
  models: ReadModels,
) {
  const isInvitation = enterpriseId !== undefined && command !== null;
  if (!isInvitation) return undefined;
  if (dueAt && dueAt <= models.clock.now()) return `its time ended at ${dueAt}`;
  if (!isJointAction(subjectId) || command === 'confirmRecordedAction') return undefined;
  const [action] = (await nodesShownTo(viewer, [subjectId], models)) as never[];
  if (!action) return 'it can’t see the joint action';
  if (['CANCELLED', 'FAILED'].includes(stageOf(action))) return 'the joint action is called off';
  const deadline = stageOf(action) === 'GATHERING' ? kindOf(subjectId).dueAt?.(action) : null;
  return deadline && !dueAt && deadline > models.clock.now() ? 'the task names no deadline' : undefined;
}

/** These change a book or the directory, so no joint action lists them. `home.ts` opens the pages that they lead to. */
const commandsOnOtherThings = new Set(['enterPayments', 'closeYear', 'registerConsortium']);

/** The page of these refusals names a step that comes first. The task's person has to be offered that step. */
const stepsBefore: Readonly<Record<string, string>> = {
  INVOICE_ABOVE_RECEIPT: 'recordRoundInvoice',
  MORE_THAN_RECEIVED: 'acceptRoundFigures',
  PRICE_NOT_ACCEPTED: 'acceptRoundFigures',
};

async function findMissingOffer(task: ToDo, viewer: Viewer, models: ReadModels): Promise<string | undefined> {
  const { command, subjectId: id, enterpriseId } = task;
  if (!command || commandsOnOtherThings.has(command) || !isJointAction(id)) return undefined;
  const actions = await listViewerActions(viewer, { id, enterpriseId: enterpriseId ?? null }, models, [command]);
  const action = actions.find((offered) => offered.command === command);
  if (!action) return 'it is not offered';
  const stepBefore = stepsBefore[action.refusal?.code ?? ''];
  if (stepBefore) return findMissingOffer({ ...task, command: stepBefore }, viewer, models);
  return isNoObstacle(action.refusal) ? undefined : `it is refused: ${action.refusal?.message}`;
}

async function listImpossibleTasks(person: PersonId, tasks: readonly ToDo[], models: ReadModels): Promise<string[]> {
  const viewer = await Viewer.of(person, models);
  return flatMapAsync(tasks, async (task) => {
    const fault = (await findLateInvitation(task, viewer, models)) ?? (await findMissingOffer(task, viewer, models));
    return fault ? [`${describeTask(person, task)}, but ${fault}.`] : [];
  });
}

/** Pages name no officer for the members' own steps. Those who can enter payments need not do so before they are due. */
const stepsWithoutTask = ['promiseToSell', 'castBallot', 'enterPayments'];

/** The page of a joint action says "Waiting for Grace". Grace then has a task about it. */
async function listUnasked(id: string, tasksOf: (person: PersonId) => Promise<ToDo[]>, models: ReadModels) {
  const reader = await Viewer.of('person_treasurer3' as PersonId, models);
  const [action] = await nodesShownTo(reader, [id], models);
  if (!action) return [];
  const steps = (await dueSteps.answer(reader, { id }, models)).filter(
    ({ command }) => !stepsWithoutTask.includes(command),
  );
  return flatMapAsync(steps, ({ command, personIds }) =>
    flatMapAsync(personIds, async (person) => {
      const isAboutStep = (task: ToDo) => (command === 'decide' ? task.command === command : task.subjectId === id);
      return (await tasksOf(person)).some(isAboutStep)
        ? []
        : [`${id} waits for ${command} by ${person}, who has no task.`];
    }),
  );
}

async function listFaults(people: readonly PersonId[], actionIds: readonly string[], models: ReadModels) {
  const tasks = new Map<PersonId, Promise<ToDo[]>>();
  const tasksOf = (person: PersonId) =>
    getOrAdd(tasks, person, async () => toDo.answer(await Viewer.of(person, models), {}, models));
  return [
    ...(await flatMapAsync(people, async (person) => listImpossibleTasks(person, await tasksOf(person), models))),
    ...(await flatMapAsync(actionIds, (id) => listUnasked(id, tasksOf, models))),
  ];
}

export const tasksCanBeDone: Law = {
  title: 'Law 17, every task can be done',
  isSlow: true,
  async check({ play }) {
    const { log } = play.world;
    const models = new ModelsInMemory(log);
    let earlierCount = 0;
    for (const { eventCount, now } of listMoments(play)) {
      const changedIds = uniq(log.slice(earlierCount, eventCount).map(({ stream }) => stream.split('.')[1]!));
      const faults = await listFaults(everybody, changedIds.filter(isJointAction), models.at(eventCount, now));
      if (faults.length > 0) throw new Breach(`At ${now}:\n${faults.slice(0, 8).join('\n')}`);
      earlierCount = eventCount;
    }
  },
};

/** Closing a year is about no joint action, and neither is paying out a member's credit. */
async function isAboutJointAction({ command, subjectId }: ToDo, models: ReadModels): Promise<boolean> {
  const [item] = await models.accounts.itemsById([subjectId]);
  return item ? item.actionId !== null : command !== 'closeYear';
}

export const tasksEnd: Law = {
  title: 'Law 17, every task ends',
  async check(played) {
    const later = await playUntilAllIsOver(played);
    const models = new ModelsInMemory(later.world.log).at(later.world.log.length, later.now);
    const left = await flatMapAsync(everybody, async (person) => {
      const tasks = await toDo.answer(await Viewer.of(person, models), {}, models);
      const aboutActions = await filterAsync(tasks, (task) => isAboutJointAction(task, models));
      return aboutActions.map((task) => `${describeTask(person, task)}.`);
    });
    if (left.length > 0) throw new Breach(`90 days after all is over:\n${left.slice(0, 8).join('\n')}`, later);
  },
};
