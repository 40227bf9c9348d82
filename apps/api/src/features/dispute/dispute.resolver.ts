// The API’s queries and fields of disputes.
import { ArgsType } from '@nestjs/graphql';
import { dispute, disputeIdOf } from '@jointly/domain';
import type { EnterpriseId } from '@jointly/kernel';
import { accounts, disputeShape, itemShape, personShape } from '@jointly/read-models';
import { IdField } from '../../core/graphql/fields';
import { entityType, objectType } from '../../core/graphql/output';
import { viewerActionType } from '../joint-actions/joint-action.resolver';
import { actionsOn } from '../joint-actions/actions-on';
import { IdArgs } from '../../core/queries/arguments.graphql';
import { fieldOf, queryField } from '../../core/queries/fields';
import { defineQuery } from '../../core/queries/queries';
import { entityQuery } from '../../core/queries/entities';
import {
  disputesOf,
  disputesOfBatches,
  disputesShownTo,
  mediatorsOf,
  commandFieldsOf,
  involvementModels,
} from './dispute.queries';
import { lineOf } from './line';

const Dispute = objectType(disputeShape);

const disputeActions = defineQuery({
  waitsFor: involvementModels.map(({ name }) => name),
  answer: async (viewer, { id }: { readonly id: string }, models) => {
    const [one] = await models.disputes.byIds([id]);
    return actionsOn(
      { aggregate: dispute, id: 'disputeId' },
      await commandFieldsOf(one!, viewer, models),
      viewer,
      models,
    );
  },
});

@ArgsType()
class LineArgs extends IdArgs {
  @IdField('The member enterprise, as the register lists it.')
  enterpriseId!: EnterpriseId;
}

/**
 * A line is what a dispute is about, such as a charge, a booking or a sale. Opening a dispute needs what the log says
 * about the line, and so does the question whether somebody may open one.
 */
const lineActions = defineQuery({
  waitsFor: lineOf.waitsFor,
  answer: async (viewer, { id: lineId, enterpriseId }: LineArgs, models) => {
    const line = await lineOf.answer(viewer, { enterpriseId, lineId }, models);
    if (!line) return [];
    return actionsOn({ aggregate: dispute, id: 'lineId' }, { enterpriseId, lineId, line }, viewer, models);
  },
});

const disputeOfItem = defineQuery({
  waitsFor: [accounts.name, ...involvementModels.map(({ name }) => name)],
  answer: async (viewer, { id }: { readonly id: string }, models) => {
    const [item] = await models.accounts.itemsById([id]);
    const ids = item?.actionId ? [disputeIdOf(item.partyId, id, item.actionId)] : [];
    return (await disputesShownTo(viewer, ids, models))[0] ?? null;
  },
});

export const disputeResolvers = [
  fieldOf(objectType(itemShape), 'lastDispute', disputeOfItem, {
    type: Dispute,
    nullable: true,
    cost: 100,
    description: 'The dispute about it, also after it has ended. Null if there never was one.',
  }),
  queryField('lineActions', lineActions, {
    type: [viewerActionType],
    args: LineArgs,
    cost: 100,
    description: 'Whether the viewer can dispute an item of a member, such as a charge, or why not.',
  }),
  queryField('batchDisputes', disputesOfBatches, {
    type: [Dispute],
    cost: 100,
    description:
      'The disputes about dues and opening items that the viewer may see, the latest first. They belong to no joint action.',
  }),
  entityQuery('Dispute', 'The dispute with this id. Null if there is none that the viewer may see.'),
  fieldOf(entityType('JointAction'), 'disputes', disputesOf, {
    type: [Dispute],
    cost: 100,
    description: 'The disputes that the viewer may see.',
  }),
  fieldOf(Dispute, 'viewerActions', disputeActions, {
    type: [viewerActionType],
    cost: 100,
    description: 'What the viewer can do in it now and until when, and why other actions are refused.',
  }),
  fieldOf(Dispute, 'mediators', mediatorsOf, {
    type: [objectType(personShape)],
    cost: 100,
    description:
      'The mediators who can propose an outcome now, which are those without a part in the matter. Empty while an outcome is proposed. If there is nobody otherwise, a coordinator can give the role to somebody from outside.',
  }),
];
