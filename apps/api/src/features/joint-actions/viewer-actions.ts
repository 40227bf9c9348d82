import { directory } from '@jointly/read-models';
import { defineQuery } from '../../core/queries/queries';
import { actionsOn, type ViewerAction } from './actions-on';
import { kindOf } from './kinds';

export interface ActionsArgs {
  readonly id: string;
  readonly enterpriseId?: string | null;
}

/**
 * What the viewer may do with a joint action now, until when, and why other actions are not possible. This is found out
 * by checking the rules of each command. An action on a part, such as a delivery, is listed if there is such a part.
 */
export const viewerActions = defineQuery({
  // Some actions name a supplier, which is looked up in the directory.
  waitsFor: [directory.name],
  answer: async (viewer, { id, enterpriseId }: ActionsArgs, models): Promise<ViewerAction[]> =>
    (
      await Promise.all(
        kindOf(id).targets.map((target) =>
          actionsOn(target, { [target.id]: id, ...(enterpriseId && { enterpriseId }) }, viewer, models),
        ),
      )
    ).flat(),
});
