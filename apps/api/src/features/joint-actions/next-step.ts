// Finds the next step of a joint action for its officers.
import { compact, difference, flatMapAsync, uniq } from 'es-toolkit';
import type { ReadModels } from '@jointly/installation';
import { withOfficeIn } from '../../core/rights/offices';
import type { Viewer } from '../../core/rights/viewer';
import { actionsOn } from './actions-on';
import type { Listed } from './kind';
import { kindOf, stageOf } from './kinds';
import { isNoObstacle, type TaskSearch, type ToDo } from './tasks';
import { listWaitingMutations } from './waiting-commands';

/**
 * Lists the mutations that are due in a joint action, whoever has to send them. A mutation that was sent already and
 * waits for approval is replaced by `decide`.
 */
export async function listDueSteps(action: Listed, models: ReadModels): Promise<string[]> {
  const kind = kindOf(action.id);
  const stepsOfKind = await kind.steps?.(action.id, models, action as never);
  // A step that is not due is `false`, and `compact` leaves it out.
  const steps = compact(stepsOfKind ?? []);
  const waitingMutations = steps.length > 0 ? await listWaitingMutations(action.id, models) : [];
  return uniq(steps.map((step) => (waitingMutations.includes(step) ? 'decide' : step)));
}

/** Keeps the steps that the viewer may take now. */
export async function keepOwnSteps(steps: readonly string[], id: string, viewer: Viewer, models: ReadModels) {
  const viewerInAction = await withOfficeIn(viewer, id);
  // An inspector may dispatch a sale's lot, but can't see the members' deliveries for it, and so gets no such task.
  const relevantSteps = steps.filter(
    (step) => !['sendSaleLot', 'recordSaleDeliveries'].includes(step) || viewerInAction.seesMembers,
  );
  // `target.id` is the name of the field that contains the joint action's id, such as `saleId`.
  const actions = await flatMapAsync(kindOf(id).targets, (target) =>
    actionsOn(target, { [target.id]: id }, viewerInAction, models, steps),
  );
  return relevantSteps.filter((step) =>
    actions.some(({ command, refusal }) => command === step && isNoObstacle(refusal)),
  );
}

/** Officers may enter these from paper, but only members are asked for them. */
const membersSteps = ['promiseToSell', 'castBallot'];

const endStages = ['CLOSED', 'FAILED', 'CANCELLED'];

/** For each unfinished one of these joint actions, the first due step that the viewer may take. */
export const findNextSteps = (actions: readonly Listed[], { viewer, models }: TaskSearch): Promise<ToDo[]> =>
  flatMapAsync(actions, async (action) => {
    if (endStages.includes(stageOf(action))) return [];
    const dueSteps = difference(await listDueSteps(action, models), membersSteps);
    const [command] = await keepOwnSteps(dueSteps, action.id, viewer, models);
    return command ? [{ command, dueAt: null, subjectId: action.id }] : [];
  });
