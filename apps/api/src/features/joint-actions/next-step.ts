// Finds the next step of a joint action for its officers.
import { compact } from 'es-toolkit';
import { actionsOn } from './actions-on';
import type { CommandTarget } from './kind';
import { isNoObstacle, type TaskSearch, type ToDo } from './tasks';

/** The mutations that can be the next step, the most urgent first. One that does not apply is `false`. */
export type Steps = readonly (string | false)[];

/** A kind's table of next steps. A phase without an entry has none. */
export type StepsByPhase<Phase extends string, Action> = Readonly<Partial<Record<Phase, (action: Action) => Steps>>>;

/** The first of the steps that the viewer may take now, if the viewer has a role in this joint action. */
export async function findNextStep(
  target: CommandTarget,
  id: string,
  steps: Steps | undefined,
  { viewer, models }: TaskSearch,
): Promise<ToDo[]> {
  const wanted = compact(steps ?? []);
  // A role that is limited to other joint actions does not count here.
  if (wanted.length === 0 || !viewer.hasOfficeAnywhere || !(await viewer.within(id)).seesTotals) return [];
  // `target.id` is the name of the field that contains the joint action's id, such as `saleId`.
  const actions = await actionsOn(target, { [target.id]: id }, viewer, models, wanted);
  const next = wanted.find((step) => actions.some(({ command, refusal }) => command === step && isNoObstacle(refusal)));
  return next ? [{ command: next, dueAt: null, subjectId: id }] : [];
}
