// The queries on quality marks. A member applies for a mark, is audited, and then holds a licence to use the mark.
import { licenceAt, qualityMark, wasLicensed } from '@jointly/domain';
import {
  directory,
  markHolderShape,
  qualityMarks,
  qualityMarkShape,
  type MarkHolderDocument,
  type QualityMarkDocument,
} from '@jointly/read-models';
import { connectionType, type Connection } from '../../core/graphql/types/connection';
import { actionsOn, type ViewerAction } from '../joint-actions/actions-on';
import type { CommandTarget } from '../joint-actions/kind';
import { ViewerActionsArgs, viewerActionShape } from '../joint-actions/viewer-actions.fields';
import { inReleasedOrder } from '../joint-actions/order-of-actions';
import { searchLimit } from '../joint-actions/tasks';
import { PageArgs } from '../../core/fields/general.args';
import { defineCacheId } from '../../core/fields/cache-id';
import { defineField } from '../../core/fields/define-field';
import { pageToConnection, pageRequest } from '../../core/lists/paging';
import { matchingPage } from '../../core/lists/search';

export const markList = defineField('Query', 'qualityMarks', {
  description: 'The quality marks of an association, the oldest first.',
  type: connectionType(qualityMarkShape),
  args: PageArgs,
  waitsFor: [qualityMarks],
  answer: async (_viewer, args, models): Promise<Connection<QualityMarkDocument>> =>
    pageToConnection(await models.qualityMarks.marks(pageRequest(args))),
});

export const markActions = defineField(qualityMarkShape, 'viewerActions', {
  description: 'What the viewer can do with it now, and why other actions are refused.',
  type: [viewerActionShape],
  args: ViewerActionsArgs,
  cost: 100,
  waitsFor: [],
  async answer(viewer, { id, enterpriseId }, models): Promise<ViewerAction[]> {
    const ids = { markId: id, ...(enterpriseId && { enterpriseId }) };
    return inReleasedOrder(await actionsOn(target, ids, viewer, models));
  },
});

const target: CommandTarget = {
  aggregate: qualityMark,
  id: 'markId',
  /** The members that an audit can be about: those that applied or have a licence. */
  parts: async (id, models) => {
    const { entries } = await models.qualityMarks.holders(id, { first: searchLimit });
    return { enterpriseId: entries.map(({ enterpriseId }) => enterpriseId) };
  },
};

/**
 * These values replace a holder's application and audits for a viewer who may not see them. `isWithdrawable` is
 * replaced too, since it could give away a failed audit.
 */
const withoutFindings = { application: null, audits: null, isWithdrawable: false };

/**
 * Lists the holders of a mark. Only a holder's own people, and viewers who see totals, get its application and audits.
 */
export const markHolders = defineField(qualityMarkShape, 'holders', {
  description: 'The members that have or had a licence, and applicants that the viewer may see.',
  type: connectionType(markHolderShape),
  args: PageArgs,
  waitsFor: [qualityMarks, directory],
  async answer(viewer, { id, ...page }, models) {
    const ownEnterprises = await viewer.ownEnterprises();
    const now = models.clock.now();
    const list = async (pageArgs: PageArgs) =>
      pageToConnection(await models.qualityMarks.holders(id, pageRequest(pageArgs)), (holder) => {
        // The standing says whether the licence is valid now or, for example, suspended. It is null without a licence.
        const standing = licenceAt(holder.licences, now)?.standing ?? null;
        const seesFindings = viewer.seesTotals || ownEnterprises.includes(holder.enterpriseId);
        return { ...holder, standing, ...(!seesFindings && withoutFindings) };
      });
    // Members without a licence are listed only if the viewer may see their applications and audits.
    return matchingPage(list, page, ({ licences, audits }) => wasLicensed(licences) || audits !== null);
  },
});

export const markHolderId = defineCacheId<MarkHolderDocument>(markHolderShape, 'holder', (holder) => [
  holder.markId,
  holder.enterpriseId,
]);
