// Records a cluster's partner clusters, called twins, and the results of these partnerships, such as a visit.
// The cluster's `records` has the ids of both: "twin_…" for a partner cluster, and "twinResult_…" for a result.
import { accept, described, defineIdKind, optional, recordAs } from '@jointly/kernel';
import { noSuch } from '../../framework/refusals';
import { idSchema, reasonSchema } from '../../framework/schemas';
import { isPast } from '../../joint-action/baseline';
import { evidenceSchema } from '../../parts/evidence';
import { clusterCommand, correctionReason, correctsField, correctsRecorded } from '../commands';
import { plannersOnly } from '../plan/commands';
import type { Cluster, ClusterEvent } from '../state';
import { twinFields, twinningResultFields } from './twinning-events';

export const newTwinId = defineIdKind('twin');
export const newTwinningResultId = defineIdKind('twinResult');

function namedTwinExists({ records }: Cluster, { data: { twinId } }: { readonly data: { readonly twinId?: string } }) {
  if (twinId === undefined) return undefined;
  const isRecordedTwin = twinId.startsWith('twin_') && records.has(twinId);
  return isRecordedTwin ? undefined : noSuch('partner cluster', 'twinId');
}

export const TwinCluster = clusterCommand({
  type: 'TwinCluster',
  description:
    'A coordinator, a development agent or the commission names a partner cluster. One person is enough: it moves no money and gives no right, and earlier records stay in the log.',
  fields: {
    ...twinFields,
    twinId: optional(idSchema, 'The partner cluster that is edited. Its results stay. Absent for a new one.'),
  },
  allowed: plannersOnly,
  rules: [namedTwinExists],
  // For an edit, the `twinId` in `data` overrides the new id.
  decide: ({ id, data }) =>
    accept({
      type: 'ClusterTwinned',
      data: { twinId: newTwinId(id), ...data, ...(data.twinId && { isEdit: true as const }) },
    }),
});

export const RecordTwinningResult = clusterCommand({
  type: 'RecordTwinningResult',
  description:
    'A visit, a partnership, a club or a joint venture with a partner cluster is recorded. One person is enough: it moves no money and gives no right, and earlier records stay in the log.',
  fields: {
    ...twinningResultFields,
    evidence: optional(evidenceSchema, 'A report or an agreement. Absent for none.'),
    ...correctsField,
  },
  allowed: plannersOnly,
  rules: [namedTwinExists, isPast('happenedAt'), correctsRecorded('twinResult')],
  decide: ({ id, data: { corrects, ...data } }) => {
    const resultId = newTwinningResultId(id);
    const recorded: ClusterEvent = { type: 'TwinningResultRecorded', data: { resultId, ...data } };
    if (!corrects) return accept(recorded);
    const removed = { clusterId: data.clusterId, twinningId: corrects, reason: correctionReason };
    return accept<ClusterEvent>({ type: 'TwinningRecordRemoved', data: removed }, recorded);
  },
});

export const RemoveTwinningRecord = clusterCommand({
  type: 'RemoveTwinningRecord',
  description:
    'A partner cluster is removed with its results, or one wrong result is. One person is enough: it moves no money and gives no right, and earlier records stay in the log.',
  fields: {
    twinningId: described(idSchema, 'The partner cluster, or the result.'),
    reason: described(reasonSchema, 'What was wrong with the record. The reason stays in the history.'),
  },
  allowed: plannersOnly,
  rules: [
    ({ records }, { data: { twinningId } }) =>
      twinningId.startsWith('twin') && records.has(twinningId) ? undefined : noSuch('record', 'twinningId'),
  ],
  decide: recordAs('TwinningRecordRemoved'),
});
