// Computes the read model of distributions from their events.
import { sharingOut, type SharingOutEvent } from '@jointly/domain';
import { defineProjection, type Recorded, type Writers } from '@jointly/projections';
import { listed, documentsUnchanged, applyFold, type FoldsInto } from '../documents';
import type { DistributionDocument } from './documents';

const tables = {
  distributions: listed<DistributionDocument, 'action'>({ action: ({ action }) => action.id }, [['action']]),
};
type Tables = Writers<typeof tables>;

const folds: FoldsInto<Tables, SharingOutEvent> = {
  SharingAgreed: documentsUnchanged,
  TakingsCounted: documentsUnchanged,
  AdvancesReleased: documentsUnchanged,
  DistributionProposed: ({ data, sequence: since }, { distributions }) => {
    const { distributionId: id, proposedBy: proposedById, ...proposed } = data;
    const status = { status: 'PROPOSED', decidedById: null } as const;
    distributions.put(id, { id, ...proposed, ...status, proposedById, since });
  },
  DistributionApproved: (event, tables) => {
    storeDecision(event, tables, 'APPROVED');
    const { undoes } = tables.distributions.getOrThrow(event.data.distributionId);
    if (undoes !== undefined) tables.distributions.update(undoes, { status: 'TAKEN_BACK' });
  },
  DistributionRejected: (event, tables) => storeDecision(event, tables, 'REJECTED'),
  SurplusShared: documentsUnchanged,
};

function storeDecision(
  { data, metadata }: Recorded<Extract<SharingOutEvent, { type: `Distribution${'Approved' | 'Rejected'}` }>>,
  { distributions }: Tables,
  status: DistributionDocument['status'],
): void {
  distributions.update(data.distributionId, { status, decidedById: metadata.actor });
}

/** The read model of distributions: how the surplus of joint actions was shared. */
export const distributions = defineProjection({
  name: 'distributions',
  foldVersion: 1,
  categories: [sharingOut.category],
  tables,
  fold: (event: Recorded<SharingOutEvent>, tables) => applyFold(folds, event, tables),
});
