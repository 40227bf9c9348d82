import { ID } from '@nestjs/graphql';
import { Type } from '@sinclair/typebox';
import { flatMapAsync, uniqBy } from 'es-toolkit';
import type { ReadModels } from '@jointly/installation';
import { described, instantSchema, nullable } from '@jointly/kernel';
import { defineDocument, directory } from '@jointly/read-models';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { JointAction } from '../../core/graphql/types/interfaces';
import { defineField } from '../../core/fields/define-field';
import { userErrorShape } from '../../core/graphql/types/mutation-payload';
import type { Viewer } from '../../core/rights/viewer';
import { actionsOn, type ViewerAction } from './actions-on';
import { findCommonActions, findFurtherActions } from './further-actions';
import type { CommandTarget } from './kind';
import { kindOf } from './kinds';
import { inReleasedOrder } from './order-of-actions';

export const viewerActionShape = defineDocument('ViewerAction', 'An action, and whether the viewer can take it.', {
  command: described(Type.String(), 'The mutation that does it: "registerDemand".'),
  dueAt: nullable(
    instantSchema,
    'Until when the viewer can do it. Null if there is no deadline or the action is refused.',
  ),
  refusal: nullable(userErrorShape, 'Why it would be refused now. Null if it is allowed.'),
  dependsOn: described(
    Type.Array(Type.String()),
    'Actions are checked without their optional input fields. Sending one of these, such as "corrects" or "evidence", may lift the refusal.',
  ),
});

export class ViewerActionsArgs {
  @OptionalArg(ID, 'The enterprise that the viewer acts for. Members’ actions are listed only if it is given.')
  enterpriseId?: string | null;
}

/**
 * What the viewer may do with a joint action now, until when, and why other actions are not possible. This is found out
 * by checking the rules of each command.
 */
export const viewerActions = defineField(JointAction, 'viewerActions', {
  description:
    'What the viewer can do here now and until when, and why other actions are refused. An action on a part or a member, such as one booking, is allowed if it is possible for one of them. Otherwise it may be absent. Figures are checked only when they are sent. The list leaves out decisions on proposals, and mutations on other things, such as payments, disputes, notices and supply agreements.',
  type: [viewerActionShape],
  args: ViewerActionsArgs,
  cost: 300,
  // Some actions name a supplier, which is looked up in the directory.
  waitsFor: [directory],
  answer: (viewer, args, models) => listViewerActions(viewer, args, models),
});

/** @param onlyMutations the mutations of the kind to check; all if absent */
export async function listViewerActions(
  viewer: Viewer,
  { id, enterpriseId }: ViewerActionsArgs & { readonly id: string },
  models: ReadModels,
  onlyMutations?: readonly string[],
): Promise<ViewerAction[]> {
  const { targets } = kindOf(id);
  // `target.id` is the name of the field that contains the joint action's id, such as `saleId`.
  const idsFor = (target: CommandTarget) => ({ [target.id]: id, ...(enterpriseId && { enterpriseId }) });
  const actions = await flatMapAsync(targets, (target) =>
    actionsOn(target, idsFor(target), viewer, models, onlyMutations),
  );
  const isWanted = (mutation: string) =>
    (onlyMutations?.includes(mutation) ?? true) && !actions.some(({ command }) => command === mutation);
  const furtherActions = await flatMapAsync(targets, (target) =>
    findFurtherActions(target, idsFor(target), isWanted, viewer, models),
  );
  // An asset takes both bookings and pledges by phone.
  const distinctActions = uniqBy(furtherActions, ({ command }) => command);
  return inReleasedOrder(actions, [...distinctActions, ...(await findCommonActions(id, viewer, models))]);
}
