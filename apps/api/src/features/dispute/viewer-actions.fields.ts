// What the viewer can do in a dispute, and whether they can open one.
import { ID } from '@nestjs/graphql';
import { dispute } from '@jointly/domain';
import { orThrow, type EnterpriseId } from '@jointly/kernel';
import { disputeShape } from '@jointly/read-models';
import { Arg } from '../../core/fields/arg-decorators';
import { actionsOn } from '../joint-actions/actions-on';
import { nodesShownTo } from '../../core/entities/node.fields';
import { notFound } from '../../core/http/fault';
import { IdArgs } from '../../core/fields/general.args';
import { defineField } from '../../core/fields/define-field';
import { viewerActionShape } from '../joint-actions/viewer-actions.fields';
import { involvementModels, toCommandFields } from './dispute.fields';
import { disputableLine } from './line.queries';

export const disputeActions = defineField(disputeShape, 'viewerActions', {
  description: 'What the viewer can do in it now and until when, and why other actions are refused.',
  type: [viewerActionShape],
  cost: 100,
  waitsFor: involvementModels,
  async answer(viewer, { id }, models) {
    const [document] = await models.disputes.byIds([id]);
    const fields = await toCommandFields(orThrow(document, 'the dispute'), viewer, models);
    return actionsOn({ aggregate: dispute, id: 'disputeId' }, fields, viewer, models);
  },
});

class LineArgs extends IdArgs {
  @Arg(ID, 'The member enterprise, as the register lists it.')
  enterpriseId!: EnterpriseId;
}

/**
 * Tells whether the viewer can open a dispute about a line, such as a charge, a booking or a sale. The command that
 * opens a dispute needs the log's facts about the line, so they are looked up before the command is tried.
 */
export const lineActions = defineField('Query', 'lineActions', {
  description: 'Whether the viewer can dispute an item of a member, such as a charge, or why not.',
  type: [viewerActionShape],
  args: LineArgs,
  cost: 100,
  waitsFor: disputableLine.waitsFor,
  async answer(viewer, { id: lineId, enterpriseId }, models) {
    const line = await disputableLine.answer(viewer, { enterpriseId, lineId }, models);
    if (!line) {
      const isUnknown = (await nodesShownTo(viewer, [lineId], models)).length === 0;
      if (isUnknown) throw notFound('item');
      return [];
    }
    return actionsOn({ aggregate: dispute, id: 'lineId' }, { enterpriseId, lineId, line }, viewer, models);
  },
});
