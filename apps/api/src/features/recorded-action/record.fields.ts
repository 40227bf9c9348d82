import { mapAsync } from 'es-toolkit';
import { recordStatementFields } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { directory, recordedActions, recordedActionShape, type RecordedActionDocument } from '@jointly/read-models';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { defineField } from '../../core/fields/define-field';
import { PageArgs } from '../../core/fields/general.args';
import { connectionType, type Connection } from '../../core/graphql/types/connection';
import { pageRequest, pageToConnection } from '../../core/lists/paging';
import type { Viewer } from '../../core/rights/viewer';
import { visiblePart } from '../../core/rights/visibility';

/** The records without the fields that the viewer may not see. */
const visibleTo = (person: Viewer, records: readonly RecordedActionDocument[]): Promise<RecordedActionDocument[]> =>
  mapAsync(records, async (record) => {
    const viewer = await person.within(record.id);
    const visibility = { own: await person.ownEnterprises(), all: viewer.seesMembers, totals: viewer.seesTotals };
    return visiblePart(visibility, recordedActionShape, record);
  });

export const recordsShownTo = async (viewer: Viewer, ids: readonly string[], models: ReadModels) =>
  visibleTo(viewer, await models.recordedActions.recordsById(ids));

class RecordsArgs extends PageArgs {
  @OptionalArg(recordStatementFields.kind, 'Only those of this kind.')
  kind?: RecordedActionDocument['kind'] | null;
}

export const recordList = defineField('Query', 'recordedActions', {
  description: 'The joint actions that were recorded afterwards, the latest entry first.',
  type: connectionType(recordedActionShape),
  args: RecordsArgs,
  waitsFor: [recordedActions, directory],
  async answer(viewer, args, models): Promise<Connection<RecordedActionDocument>> {
    const page = await models.recordedActions.records(pageRequest(args), args.kind ?? undefined);
    return pageToConnection({ ...page, entries: await visibleTo(viewer, page.entries) });
  },
});
