import { ID } from '@nestjs/graphql';
import { Type } from '@sinclair/typebox';
import { flatMapAsync } from 'es-toolkit';
import { described, instantSchema, nullable } from '@jointly/kernel';
import { defineDocument, directory } from '@jointly/read-models';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { JointAction } from '../../core/graphql/types/interfaces';
import { defineField } from '../../core/fields/define-field';
import { userErrorShape } from '../../core/graphql/types/mutation-payload';
import { actionsOn, type ViewerAction } from './actions-on';
import { kindOf } from './kinds';
import { inReleasedOrder } from './order-of-actions';

export const viewerActionShape = defineDocument('ViewerAction', 'An action, and whether the viewer can take it.', {
  command: described(Type.String(), 'The mutation that does it: "registerDemand".'),
  dueAt: nullable(
    instantSchema,
    'Until when the viewer can do it. Null if there is no deadline or the action is refused.',
  ),
  refusal: nullable(userErrorShape, 'Why it would be refused now. Null if it is allowed.'),
});

export class ViewerActionsArgs {
  @OptionalArg(ID, 'The enterprise that the viewer acts for. Members’ actions are listed only if it is given.')
  enterpriseId?: string | null;
}

/**
 * What the viewer may do with a joint action now, until when, and why other actions are not possible. This is found out
 * by checking the rules of each command. An action on a part, such as a delivery, is listed if there is such a part.
 */
export const viewerActions = defineField(JointAction, 'viewerActions', {
  description:
    'What the viewer can do here now and until when, and why other actions are refused. Actions on a part, such as one booking, are not included.',
  type: [viewerActionShape],
  args: ViewerActionsArgs,
  cost: 300,
  // Some actions name a supplier, which is looked up in the directory.
  waitsFor: [directory],
  async answer(viewer, { id, enterpriseId }, models): Promise<ViewerAction[]> {
    const actions = await flatMapAsync(kindOf(id).targets, (target) => {
      // `target.id` is the name of the field that contains the joint action's id, such as `saleId`.
      const ids = { [target.id]: id, ...(enterpriseId && { enterpriseId }) };
      return actionsOn(target, ids, viewer, models);
    });
    return inReleasedOrder(actions);
  },
});
