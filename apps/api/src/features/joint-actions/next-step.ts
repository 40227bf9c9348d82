// Finds the next step of joint actions for their officers.
import type { ReadModels } from '@jointly/installation';
import type { Viewer } from '../../core/queries/viewer';
import { actionsOn } from './actions-on';
import type { CommandTarget } from './kind';
import type { ToDo } from './waiting';

interface Underway {
  readonly id: string;
  /** The mutations that can be its next step, the most urgent first. */
  readonly steps: readonly string[];
}

/** Asked in advance, a command has no input. A missing meter reading is one of the fields that its form asks for. */
const isNoObstacle = (refusal?: { readonly code: string } | null): boolean =>
  !refusal || refusal.code === 'READING_NEEDED';

/** The next step of each joint action, where the viewer has a role and may take it now. */
export async function nextSteps(
  target: CommandTarget,
  all: readonly Underway[],
  viewer: Viewer,
  models: ReadModels,
): Promise<ToDo[]> {
  if (!viewer.hasOfficeAnywhere) return [];
  const found = await Promise.all(
    all.map(async ({ id, steps }): Promise<ToDo[]> => {
      // A role that is limited to other joint actions does not count here.
      if (steps.length === 0 || !(await viewer.within(id)).hasOffice) return [];
      // `target.id` is the name of the field that contains the joint action's id, such as `saleId`.
      const commands = await actionsOn(target, { [target.id]: id }, viewer, models, steps);
      const next = steps.find((step) =>
        commands.some(({ command, refusal }) => command === step && isNoObstacle(refusal)),
      );
      return next ? [{ command: next, dueAt: null, subjectId: id }] : [];
    }),
  );
  return found.flat();
}
