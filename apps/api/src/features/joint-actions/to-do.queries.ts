import { Type } from '@sinclair/typebox';
import { enterpriseIdSchema, idSchema, instantSchema, personIdSchema } from '@jointly/domain';
import { foreseenRefusal, optional, nullable, described } from '@jointly/kernel';
import { directory, fundings, defineDocument } from '@jointly/read-models';
import { flatMapAsync, sortBy } from 'es-toolkit';
import { fieldName } from '../../core/graphql/types/field-name';
import { loadLeaving } from '../../core/queries/states';
import { defineQuery, type WaitsFor } from '../../core/queries/query';
import { draftCommand } from '../../core/queries/refusal';
import { keepUndismissed } from './dismissals.fields';
import { kinds, readModelsOfKinds } from './kinds';
import { findFundingTasks, isNoObstacle, type FindTasks, type FoundTask, type TaskSearch, type ToDo } from './tasks';
import { isWaiting } from './waiting-commands';

const shape = {
  command: nullable(Type.String(), 'The mutation that does it: "makeCommitment". Null for what has to be paid.'),
  dueAt: nullable(instantSchema, 'The deadline. Null if there is none.'),
  subjectId: described(idSchema, 'What it is about: a joint action, a booking, a proposal or a debt.'),
  enterpriseId: optional(enterpriseIdSchema, 'The enterprise that the viewer would act for.'),
  bookId: optional(idSchema, 'For the payments of a joint action: the consortium in whose book they are recorded.'),
  isPayout: optional(Type.Boolean(), 'For the payments of a joint action: whether the money goes out.'),
  approvableByIds: optional(
    Type.Array(personIdSchema),
    'For the due step `enterPayments`: the people who can approve the entered payments. Members see only themselves.',
  ),
  dismissalId: optional(idSchema, 'For an invitation that the member can dismiss: the `subjectId` for `setReminder`.'),
  beganAt: optional(instantSchema, 'When it began to wait. Only for what waits for others.'),
  personIds: optional(Type.Array(personIdSchema), 'The people who can do it. Empty in the viewer’s own list of tasks.'),
};
export const toDoShape = defineDocument('ToDo', 'A task of the viewer or of others.', shape);

const registrations: { readonly waitsFor: WaitsFor; readonly finders: readonly FindTasks[] }[] = [];

/**
 * Puts the tasks of a feature's module on people's home pages and into their messages. A kind of joint action lists
 * its own in `Kind.tasks`.
 */
export function RegisterTasks(waitsFor: WaitsFor, ...finders: readonly FindTasks[]): ClassDecorator {
  return () => {
    registrations.push({ waitsFor, finders });
  };
}

/** Returns a list with the task, or an empty list if the task's command would be refused or waits for approval. */
async function keepIfAllowed(task: FoundTask, { viewer, models, onRefused }: TaskSearch): Promise<ToDo[]> {
  // A task with `command` is a finished `ToDo`. Any other task has a command's definition that has to be tried.
  if ('command' in task) return [task];
  const { definition, input, ...details } = task;
  const draft = draftCommand(definition, input, viewer, models.clock.now());
  const { state } = await models.load(definition.stream(draft));
  const refusal = await foreseenRefusal(definition, draft, state, models.load);
  // A refusal is no obstacle if the command's form asks for what is missing, such as a meter reading.
  const isDue = isNoObstacle(refusal) && !isWaiting(definition, input, state);
  if (!isDue) onRefused?.(task);
  return isDue ? [{ command: fieldName(definition.type), dueAt: null, ...details }] : [];
}

/** The tasks that the finders give and that the viewer may do, in the order of the finders. */
export async function collectTasks(finders: readonly FindTasks[], search: TaskSearch): Promise<ToDo[]> {
  const tasks = await flatMapAsync(finders, (find) => find(search));
  return flatMapAsync(tasks, (task) => keepIfAllowed(task, search));
}

/** Times are compared as text, and "~" sorts after all of them. */
const afterEveryDate = '~';

/** The viewer's tasks, sorted by due date. Tasks without one come last. */
export const toDo = defineQuery({
  waitsFor: [directory, fundings, readModelsOfKinds(), () => registrations.flatMap(({ waitsFor }) => waitsFor)],
  // People can ask this even if they have no part in the association, since it is only about themselves.
  isAboutViewer: () => true,
  async answer(viewer, { onRefused }: Pick<TaskSearch, 'onRefused'>, models): Promise<ToDo[]> {
    const own = await viewer.ownEnterprises();
    const finders = [
      ...registrations.flatMap((feature) => feature.finders),
      findFundingTasks,
      ...kinds().flatMap(({ tasks }) => tasks),
    ];
    const tasks = await keepUndismissed(await collectTasks(finders, { viewer, own, models, onRefused }), models);
    // In a closed association, people only decide on its officers and its end.
    const { closed } = await loadLeaving(models);
    const possibleTasks = closed ? tasks.filter(({ command }) => command === 'decide') : tasks;
    return sortBy(possibleTasks, [({ dueAt }) => dueAt ?? afterEveryDate]);
  },
});
