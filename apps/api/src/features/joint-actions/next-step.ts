// Finds the next step of a joint action for its officers.
import { compact, flatMapAsync, uniq } from 'es-toolkit';
import type { ReadModels } from '@jointly/installation';
import { withOfficeIn } from '../../core/rights/offices';
import type { Viewer } from '../../core/rights/viewer';
import { actionsOn } from './actions-on';
import type { Listed } from './kind';
import { kindOf, stageOf } from './kinds';
import { isNoObstacle, type TaskSearch, type ToDo } from './tasks';
import { listWaitingMutations } from './waiting-commands';

/** The mutations that are due in a joint action, whoever has to send them. `decide` stands for one that waits for approval. */
export async function listDueSteps(action: Listed, models: ReadModels): Promise<string[]> {
  const steps = compact((await kindOf(action.id).steps?.(action.id, models, action as never)) ?? []);
  const waiting = steps.length > 0 ? await listWaitingMutations(action.id, models) : [];
  return uniq(steps.map((step) => (waiting.includes(step) ? 'decide' : step)));
}

/** Keeps the steps that the viewer may take now. */
export async function keepOwnSteps(steps: readonly string[], id: string, viewer: Viewer, models: ReadModels) {
  const person = await withOfficeIn(viewer, id);
  // An inspector may send a lot, but does not see the members' deliveries to choose from, and so is not asked.
  const relevantSteps = steps.filter((step) => step !== 'sendSaleLot' || person.seesMembers);
  // `target.id` is the name of the field that contains the joint action's id, such as `saleId`.
  const actions = await flatMapAsync(kindOf(id).targets, (target) =>
    actionsOn(target, { [target.id]: id }, person, models, steps),
  );
  return relevantSteps.filter((step) =>
    actions.some(({ command, refusal }) => command === step && isNoObstacle(refusal)),
  );
}

const endStages = ['CLOSED', 'FAILED', 'CANCELLED'];

/** For each unfinished one of these joint actions, the first due step that the viewer may take. */
export const findNextSteps = (actions: readonly Listed[], { viewer, models }: TaskSearch): Promise<ToDo[]> =>
  flatMapAsync(actions, async (action) => {
    if (endStages.includes(stageOf(action))) return [];
    const [command] = await keepOwnSteps(await listDueSteps(action, models), action.id, viewer, models);
    return command ? [{ command, dueAt: null, subjectId: action.id }] : [];
  });
