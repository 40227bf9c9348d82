import {
  AnswerMarkNotice,
  ApplyForMark,
  ChangeMarkCriteria,
  licenceAt,
  qualityMark,
  RecordMarkAudit,
} from '@jointly/domain';
import { directory, qualityMarks, type QualityMarkDocument } from '@jointly/read-models';
import type { Connection } from '../../core/graphql/connection.graphql';
import { fieldName } from '../../core/graphql/field-name';
import { actionsOn, type ViewerAction } from '../joint-actions/actions-on';
import type { CommandTarget } from '../joint-actions/kind';
import type { ActionsArgs } from '../joint-actions/viewer-actions';
import { searchLimit } from '../joint-actions/tasks';
import type { PageArgs } from '../../core/queries/arguments.graphql';
import { connectionOf, pageRequest } from '../../core/queries/paging';
import { defineQuery } from '../../core/queries/queries';
import { matchingPage } from '../../core/queries/search';

export const markList = defineQuery({
  waitsFor: [qualityMarks.name],
  answer: async (_viewer, args: PageArgs, models): Promise<Connection<QualityMarkDocument>> =>
    connectionOf(await models.qualityMarks.marks(pageRequest(args))),
});

/** What the viewer may do with a mark now. */
export const markActions = defineQuery({
  waitsFor: [],
  answer: (viewer, { id, enterpriseId }: ActionsArgs, models): Promise<ViewerAction[]> =>
    actionsOn(target, { markId: id, ...(enterpriseId && { enterpriseId }) }, viewer, models, actions),
});

/** Everything that people do with an existing mark. */
const actions = [ChangeMarkCriteria, ApplyForMark, RecordMarkAudit, AnswerMarkNotice].map(({ type }) =>
  fieldName(type),
);

const target: CommandTarget = {
  aggregate: qualityMark,
  id: 'markId',
  /** The members that an audit can be about: those that applied or have a licence. */
  parts: async (_viewer, id, models) => {
    const { entries } = await models.qualityMarks.holders(id, { first: searchLimit });
    return { enterpriseId: entries.map(({ enterpriseId }) => enterpriseId) };
  },
};

/** Licences are public. Applications and findings are not. */
export const markHolders = defineQuery({
  waitsFor: [qualityMarks.name, directory.name],
  answer: async (viewer, { id, ...page }: PageArgs & { readonly id: string }, models) => {
    const own = await viewer.ownEnterprises(models.directory);
    const now = models.clock.now();
    const list = async (pageArgs: PageArgs) =>
      connectionOf(await models.qualityMarks.holders(id, pageRequest(pageArgs)), (holder) => ({
        ...holder,
        // Whether the licence is valid now or, for example, suspended. Null if the member never had one.
        standing: licenceAt(holder.licences, now)?.standing ?? null,
        ...(!viewer.seesTotals && !own.includes(holder.enterpriseId) && { application: null, audits: null }),
      }));
    // Members without a licence are listed only if the viewer may see their applications and audits.
    return matchingPage(list, page, ({ licences, audits }) => licences.length > 0 || audits !== null);
  },
});
