// What officers, custodians and members have to do with shared assets. Most functions return a `PossibleTask`: a
// command (`definition`) with its input. It becomes a task only if the rules would accept it from the viewer now.
import {
  ConfirmBooking,
  CorrectRunCost,
  RecordHandOver,
  RecordReturn,
  sharedAsset,
  UpholdUse,
  type Asset,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { wholeList, type AssetDocument } from '@jointly/read-models';
import { flatMapAsync, uniqBy } from 'es-toolkit';
import { reachOfOffices } from '../../core/rights/offices';
import type { CommandTarget, Steps } from '../joint-actions/kind';
import { findNextSteps } from '../joint-actions/next-step';
import { searchLimit, type FindTasks, type PossibleTask, type TaskSearch } from '../joint-actions/tasks';
import { assetParts } from './parts';

export const assetCommands: CommandTarget = {
  aggregate: sharedAsset,
  id: 'assetId',
  furtherParts: assetParts,
  memberTraits: (asset: Asset) => (member) => [asset.shares.has(member), asset.issues?.has(member)],
};

export const findAssetTasks: FindTasks = async (search) => {
  const { viewer, models } = search;
  const { entries } = await models.sharedAssets.assets(wholeList);
  const isOfficerFor = await reachOfOffices(viewer, models);
  const managedAssets = entries.filter(
    ({ id, custodianIds }) => isOfficerFor(id) || custodianIds.includes(viewer.person),
  );
  const nextSteps = await findNextSteps(managedAssets, search);
  const handOvers = await flatMapAsync(managedAssets, (asset) => findHandOversAndReturns(asset, search));
  const isOfficerOfAnAsset = entries.some(({ id }) => isOfficerFor(id));
  const missingCosts = isOfficerOfAnAsset ? await findMissingRunCosts(models) : [];
  const disputes = await flatMapAsync(managedAssets, (asset) => findDisputedUses(asset, models));
  return [...nextSteps, ...handOvers, ...missingCosts, ...disputes];
};

async function findDisputedUses({ id: assetId }: AssetDocument, models: ReadModels): Promise<PossibleTask[]> {
  return (await models.bookings.disputedUses(assetId)).map(({ id: bookingId, enterpriseId }) => ({
    definition: UpholdUse,
    input: { assetId, bookingId, enterpriseId },
    subjectId: bookingId,
  }));
}

/** One task for each asset with a run whose only cost was withdrawn or rejected. */
async function findMissingRunCosts(models: ReadModels): Promise<PossibleTask[]> {
  const runs = await models.sharedAssets.runsWithoutCost();
  const tasks = await flatMapAsync(runs, async ({ id: runId, assetId, estimatedCost: cost }) => {
    const { entries } = await models.proposals.open(wholeList, assetId);
    const isCostProposed = entries.some(({ data }) => data['runId'] === runId);
    return isCostProposed ? [] : [{ definition: CorrectRunCost, input: { assetId, runId, cost }, subjectId: assetId }];
  });
  return uniqBy(tasks, ({ subjectId }) => subjectId);
}

/**
 * Lists the mutations that are due before members can book an asset, for the first time or after a breakdown. An entry
 * that is `false` stands for no step.
 */
export async function listAssetSteps(
  id: string,
  models: ReadModels,
  { phase, downtime }: AssetDocument,
): Promise<Steps> {
  if (downtime?.isUnconfirmed) return ['reportDowntime'];
  if (downtime) {
    const shouldHaveEnded = downtime.expectedEndAt <= models.clock.now();
    return [shouldHaveEnded && 'endDowntime'];
  }
  const latestFunding = phase === 'FUNDING' ? (await models.fundings.ofAction(id)).at(-1) : undefined;
  const isReadyToBuy = phase === 'PROPOSED' || latestFunding?.outcome === 'REACHED';
  if (!isReadyToBuy && phase !== 'ACQUIRED') return [];
  // A cost or a set-up that waits for a second person does not have to be entered again.
  const { entries } = await models.proposals.open(wholeList, id);
  if (entries.some(({ approve }) => approve === 'ApproveCommissionAsset')) return [];
  if (phase === 'ACQUIRED') return ['commissionAsset'];
  const isCostProposed = entries.some(({ kind }) => kind === 'INVOICE');
  return [!isCostProposed && 'recordAcquisition'];
}

/**
 * Finds the bookings for which the viewer has to record that the asset was handed over or returned. A booking that is
 * simply billed for its booked time needs neither record.
 */
async function findHandOversAndReturns(
  { id: assetId, custodianIds }: AssetDocument,
  { viewer, models }: TaskSearch,
): Promise<PossibleTask[]> {
  const isCustodian = custodianIds.includes(viewer.person);
  const isResponsible = isCustodian || (await viewer.within(assetId)).holds('COORDINATOR');
  if (!isResponsible) return [];
  const filter = { asset: assetId, statuses: ['CONFIRMED', 'IN_USE'] } as const;
  const { entries } = await models.bookings.bookings({ first: searchLimit }, filter);
  const bookingsToRecord = entries.filter(({ isBilledAsBooked, handOver }) => {
    const isUsedAsBooked = handOver ? handOver.isAsBooked : isBilledAsBooked;
    return !isUsedAsBooked;
  });
  return bookingsToRecord.map(({ id, enterpriseId, status, end, noShowAt }) => ({
    ...(status === 'IN_USE'
      ? { definition: RecordReturn, dueAt: end }
      : { definition: RecordHandOver, dueAt: noShowAt }),
    input: { assetId, bookingId: id, enterpriseId },
    subjectId: id,
  }));
}

/**
 * Finds the bookings that are held for the viewer's enterprises (`own`) until these confirm them. A held booking may
 * wait for an approval instead.
 */
export const findBookingsToConfirm: FindTasks = ({ own, models }) =>
  flatMapAsync(own, async (enterpriseId) => {
    const heldBookings = await models.bookings.heldFor(enterpriseId);
    return heldBookings.map(({ id, assetId, expiresAt }) => ({
      definition: ConfirmBooking,
      input: { assetId, bookingId: id, enterpriseId },
      subjectId: id,
      dueAt: expiresAt,
      enterpriseId,
    }));
  });
