// Finds what former members were charged for a period that began only after they had left.
import type { ReadModels } from '@jointly/installation';
import { orThrow } from '@jointly/kernel';
import { wholeList, type EnterpriseDocument } from '@jointly/read-models';
import { flatMapAsync } from 'es-toolkit';
import type { FindTasks } from '../joint-actions/tasks';

function hadLeftBy({ memberships }: EnterpriseDocument, moment: string): boolean {
  const { end: leftAt } = orThrow(memberships.at(-1), 'the last membership of a former member');
  return leftAt !== null && leftAt <= moment;
}

/**
 * Lists the charges in the association's own book for periods that began after the member had left. A charge is listed
 * until it is reversed or its period is over. `isWaiting` says that a proposal on the charge's batch awaits approval.
 */
export async function findChargesAfterLeaving(models: ReadModels, memberId?: string) {
  const enterprises = memberId
    ? await models.directory.enterprisesById([memberId])
    : (await models.directory.enterprises(wholeList, { membership: 'FORMER' })).entries;
  const leavers = enterprises.filter(({ membership }) => membership === 'FORMER');
  if (leavers.length === 0) return [];
  const associationsOwnBook = null;
  const runs = await models.batches.inBook(associationsOwnBook, 'DUES', 'CHARGES');
  return flatMapAsync(runs, async ({ id, status, dues, proposalId }) => {
    if (status !== 'APPROVED') return [];
    const { periodStartsAt, periodEndsAt } = orThrow(dues, 'the period of a run of dues');
    if (periodEndsAt <= models.clock.now()) return [];
    const idsGoneBeforePeriod = new Set<string | null>(
      leavers.filter((leaver) => hadLeftBy(leaver, periodStartsAt)).map((leaver) => leaver.id),
    );
    const lines = await models.batches.lines(id);
    const standingCharges = lines.filter(({ kind, isReversed }) => kind !== 'PAYABLE' && !isReversed);
    const chargesOfLeavers = standingCharges.filter(({ partyId }) => idsGoneBeforePeriod.has(partyId));
    const isWaiting = proposalId !== null;
    return chargesOfLeavers.map((line) => ({ ...line, isWaiting }));
  });
}

/** Asks coordinators and treasurers to reverse these charges, except those of an enterprise for which they act. */
export const findChargesToTakeBack: FindTasks = async ({ viewer, own: ownEnterprises, models }) => {
  if (!viewer.isCoordinatorOrTreasurer) return [];
  const charges = await findChargesAfterLeaving(models);
  return charges
    .filter(({ partyId, isWaiting }) => !isWaiting && !ownEnterprises.some((id) => id === partyId))
    .map(({ itemId: subjectId, dueAt }) => ({ command: 'reverseBatch', subjectId, dueAt }));
};
