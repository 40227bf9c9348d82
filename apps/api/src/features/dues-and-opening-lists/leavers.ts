// What former members were charged for a period that began only after they had left.
import type { ReadModels } from '@jointly/installation';
import { wholeList } from '@jointly/read-models';
import { flatMapAsync } from 'es-toolkit';
import type { FindTasks } from '../joint-actions/tasks';

/** Those in the association's own book that were not taken back, until their period is over. */
export async function findChargesAfterLeaving(models: ReadModels, memberId?: string) {
  const enterprises = memberId
    ? await models.directory.enterprisesById([memberId])
    : (await models.directory.enterprises(wholeList, { membership: 'FORMER' })).entries;
  const leavers = enterprises.filter(({ membership }) => membership === 'FORMER');
  const runs = leavers.length > 0 ? await models.batches.inBook(null, 'DUES', 'CHARGES') : [];
  const current = runs.filter(({ status, dues }) => status === 'APPROVED' && models.clock.now() < dues!.periodEndsAt);
  return flatMapAsync(current, async ({ id, dues, proposalId }) => {
    const gone = new Set<string | null>(
      leavers.flatMap((leaver) => (leaver.memberships.at(-1)!.end! <= dues!.periodStartsAt ? leaver.id : [])),
    );
    const lines = await models.batches.lines(id);
    return lines
      .filter(({ kind, isReversed, partyId }) => kind !== 'PAYABLE' && !isReversed && gone.has(partyId))
      .map((line) => ({ ...line, isWaiting: proposalId !== null }));
  });
}

/** People who keep the books are asked to take them back. Nobody does that for an enterprise for which they act. */
export const findChargesToTakeBack: FindTasks = async ({ viewer, own, models }) =>
  (viewer.isCoordinatorOrTreasurer ? await findChargesAfterLeaving(models) : [])
    .filter(({ partyId, isWaiting }) => !isWaiting && !own.some((id) => id === partyId))
    .map(({ itemId: subjectId, dueAt }) => ({ command: 'reverseBatch', subjectId, dueAt }));
