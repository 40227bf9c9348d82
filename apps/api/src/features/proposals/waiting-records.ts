// An imported list makes hundreds of records wait at once. They must neither hide other proposals nor slow every page.
import type { RecordInput } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { isIdOf } from '@jointly/kernel';
import type { ProposalDocument } from '@jointly/read-models';

/** As many as one `decide` takes. */
const mostRecords = 50;

/**
 * Keeps proposals by who may decide on them, such as those on which the viewer can decide. `isLikeKept` says that one
 * of the same group was kept before, so that the slow check of the rules may be skipped.
 */
type KeepProposals = (proposals: readonly ProposalDocument[], isLikeKept?: boolean) => Promise<ProposalDocument[]>;

export const isAboutRecord = ({ subjectId }: ProposalDocument): boolean => isIdOf(subjectId, 'recordedAction');

/**
 * Returns a key that records with the same approvers share. These are one person's new records with one cluster and one
 * supplier that post nothing to the books (OUTSIDE) and have no approval yet. Any other proposal is a group of its own.
 * `said` is the input with which the record was entered.
 */
function findGroup({ id, subjectId, proposedById, data }: ProposalDocument, partlyApproved: readonly string[]): string {
  const { settlement, corrects, clusterId, supplierId } = (data['said'] ?? {}) as Partial<RecordInput>;
  const isPlain = settlement === 'OUTSIDE' && !corrects && !partlyApproved.includes(subjectId);
  // An officer may have an interest in one supplier.
  return isPlain ? `${proposedById} ${clusterId} ${supplierId}` : id;
}

/**
 * Returns a filter for the pages of one list, which keeps the records that pass `keep`. It skips a whole group if the
 * group's first record does not pass. With `isLimited`, it keeps only the first 50.
 */
export function createRecordFilter(keep: KeepProposals, models: ReadModels, isLimited: boolean): KeepProposals {
  const passesByGroup = new Map<string, boolean>();
  let room = isLimited ? mostRecords : Infinity;
  return async (proposals) => {
    if (room === 0 || proposals.length === 0) return [];
    const partlyApproved = await models.recordedActions.partlyApprovedIds();
    const kept: ProposalDocument[] = [];
    for (const proposal of proposals) {
      if (room === 0) break;
      const group = findGroup(proposal, partlyApproved);
      if (passesByGroup.get(group) === false) continue;
      const passed = await keep([proposal], passesByGroup.has(group));
      if (!passesByGroup.has(group)) passesByGroup.set(group, passed.length > 0);
      room -= passed.length;
      kept.push(...passed);
    }
    return kept;
  };
}
