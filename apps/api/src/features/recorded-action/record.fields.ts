// The queries for "records": joint actions that were entered after they happened. A "split" is a record that a member
// entered for a shared expense. An "outlay" (`paidBy`) is what a member paid to the supplier for the others.
import { ID } from '@nestjs/graphql';
import { mapAsync } from 'es-toolkit';
import { findEndOfObjection, recordStatementFields } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { ifSet } from '@jointly/kernel';
import {
  directory,
  listConcerned,
  recordPhaseSchema,
  recordedActions,
  recordedActionShape,
  withOpenedTexts,
  type RecordedActionDocument,
} from '@jointly/read-models';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { defineField } from '../../core/fields/define-field';
import { PageArgs } from '../../core/fields/general.args';
import { connectionType, type Connection } from '../../core/graphql/types/connection';
import { pageRequest, pageToConnection, withNodes } from '../../core/lists/paging';
import { matchingPage } from '../../core/lists/search';
import { filterAsync } from '../../core/queries/filter-async';
import { loadLeaving } from '../../core/queries/states';
import type { Viewer } from '../../core/rights/viewer';
import { visiblePart } from '../../core/rights/visibility';
import { showSplit } from './split/visibility';

/** Members see a record once it is approved, and a split only if it concerns them. Whoever sees totals sees both. */
async function maySee(viewer: Viewer, record: RecordedActionDocument): Promise<boolean> {
  const own = await viewer.ownEnterprises();
  const isShownToMember = record.split
    ? listConcerned(record).some((member) => own.includes(member))
    : record.approvedAt !== null;
  return isShownToMember || (await viewer.within(record.id)).seesTotals;
}

const withDecryptedTexts = (record: RecordedActionDocument, models: ReadModels): RecordedActionDocument => ({
  ...withOpenedTexts(record, models),
  ...(record.correction && { correction: withOpenedTexts(record.correction, models) }),
  earlierVersions: record.earlierVersions.map((version) => withOpenedTexts(version, models)),
});

/** Takes a version that is filtered for the viewer. If no share and no outlay is left in it, it hides who paid. */
const hidePayers = <Version extends Pick<RecordedActionDocument, 'parts' | 'paidBy'>>(version: Version): Version =>
  version.parts.length > 0 || version.paidBy?.length
    ? version
    : { ...version, paidBy: undefined, payingMemberIds: undefined };

/** Extends the members' time to object if the association was closed meanwhile. */
async function withTimeToObject(record: RecordedActionDocument, models: ReadModels): Promise<RecordedActionDocument> {
  const { closures } = await loadLeaving(models);
  if (!closures) return record;
  const parts = record.parts.map((part) => ({
    ...part,
    ...ifSet({ objectionEndsAt: findEndOfObjection(part, closures) }),
  }));
  return { ...record, parts };
}

/** The records without the fields that the viewer may not see. */
const visibleTo = (
  person: Viewer,
  records: readonly RecordedActionDocument[],
  models: ReadModels,
): Promise<RecordedActionDocument[]> =>
  mapAsync(records, async (stored) => {
    const record = await withTimeToObject(stored, models);
    const viewer = await person.within(record.id);
    const visibility = { own: await person.ownEnterprises(), all: viewer.seesMembers, totals: viewer.seesTotals };
    const visible = visiblePart(visibility, recordedActionShape, record);
    const shown = { ...hidePayers(visible), earlierVersions: visible.earlierVersions.map(hidePayers) };
    if (!record.split) return shown;
    return withDecryptedTexts(visibility.all ? shown : showSplit(record, shown, visibility.own), models);
  });

export async function recordsShownTo(viewer: Viewer, ids: readonly string[], models: ReadModels) {
  const records = await models.recordedActions.recordsById(ids);
  return visibleTo(viewer, await filterAsync(records, (record) => maySee(viewer, record)), models);
}

class RecordsArgs extends PageArgs {
  /** No argument of the API: `jointActions` passes its filter on. */
  declare clusterId?: string;

  @OptionalArg(recordStatementFields.kind, 'Only those of this kind.')
  kind?: RecordedActionDocument['kind'] | null;

  @OptionalArg(recordPhaseSchema, 'Only those in this phase.')
  phase?: RecordedActionDocument['phase'] | null;

  @OptionalArg(ID, 'Only those with a row or an outlay of this member: approved ones, and its own splits.')
  enterpriseId?: string | null;

  @OptionalArg(Boolean, 'True for the latest day first, and for `totalCount`.')
  byDay?: boolean | null;
}

export const recordList = defineField('Query', 'recordedActions', {
  description: 'The joint actions that were recorded afterwards, the latest entry first.',
  type: connectionType(recordedActionShape),
  args: RecordsArgs,
  waitsFor: [recordedActions, directory],
  async answer(viewer, args, models): Promise<Connection<RecordedActionDocument>> {
    if (args.enterpriseId) await viewer.mustSee(args.enterpriseId);
    // A limited role or a permit opens only some records, and the read model can't tell which.
    const checksEach = !viewer.seesTotals && (viewer.isLimited || Boolean(viewer.permit));
    const filter = { ...args, own: await viewer.ownEnterprises(), isOfficer: viewer.seesTotals || checksEach };
    const list = async (request: PageArgs) =>
      pageToConnection(await models.recordedActions.records(pageRequest(request), filter));
    const page = await (checksEach ? matchingPage(list, args, (record) => maySee(viewer, record)) : list(args));
    return withNodes(page, await visibleTo(viewer, page.nodes, models));
  },
});
