// The queries on shared assets, such as a machine that members own together and book. What a viewer gets depends on
// `assetVisibility`: with `all` they see every member's use, and with `totals` the sums over all members.
import { mapAsync } from 'es-toolkit';
import {
  assetFileShape,
  assetShape,
  costShape,
  directory,
  distributionShape,
  downtimeShape,
  facts,
  fundingShape,
  maintenanceShape,
  readingShape,
  runShape,
  sharedAssets,
  statementShape,
  type AssetDetails,
  type AssetDocument,
  type AssetStatement,
  type CostDocument,
  type DowntimeDocument,
  type MaintenanceDocument,
  type ReadingDocument,
  type RunDocument,
} from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { ifSet, orThrow } from '@jointly/kernel';
import { filterAsync } from '../../core/queries/filter-async';
import { connectionType, type Connection } from '../../core/graphql/types/connection';
import { notFound } from '../../core/http/fault';
import { PageArgs, SpanArgs } from '../../core/fields/general.args';
import { defineField } from '../../core/fields/define-field';
import { defineFields } from '../../core/fields/define-fields';
import { pageToConnection, pageRequest } from '../../core/lists/paging';
import { visiblePart } from '../../core/rights/visibility';
import type { Viewer } from '../../core/rights/viewer';
import { SharedAssetsArgs } from './asset.args';
import { requirePeriod, wholeMonths } from '../../core/lists/period';
import { actionFundings } from '../funding/funding.queries';
import { actionDistributions, latestSharingTerms, sharingTermsShape } from '../sharing-out/sharing-out.queries';
import { findVisibility, managesAsset, type AssetVisibility } from './visibility';

const waitsFor = [sharedAssets];
/** A part of an asset is visible to people who act for its enterprise, so mandates must be up to date too. */
const readsMandates = [sharedAssets, directory];

/**
 * Assets as the viewer may see them. Only people who manage an asset or keep the accounts see its meter readings, since
 * these would reveal how much somebody used.
 */
const shownAssets = (viewer: Viewer, assets: readonly AssetDocument[]): Promise<AssetDocument[]> =>
  mapAsync(assets, async (asset) => visiblePart({ all: await managesAsset(viewer, asset) }, assetShape, asset));

/** Returns the assets with these ids, without those that do not exist. */
export const assetsShownTo = async (viewer: Viewer, ids: readonly string[], models: ReadModels) =>
  shownAssets(viewer, await models.sharedAssets.assetsById(ids));

export const sharedAssetList = defineField('Query', 'sharedAssets', {
  description: 'The shared assets of an association, the newest first.',
  type: connectionType(assetShape),
  args: SharedAssetsArgs,
  waitsFor,
  async answer(viewer, args, models): Promise<Connection<AssetDocument>> {
    const { clusterId, kind, phases } = args;
    const filter = { ...(clusterId && { clusterId }), ...ifSet({ kind }), ...(phases?.length && { phases }) };
    const page = await models.sharedAssets.assets(pageRequest(args), filter);
    return pageToConnection({ ...page, entries: await shownAssets(viewer, page.entries) });
  },
});

/**
 * What is on file about an asset beyond its `AssetDocument`: tariffs, prices to compare with, shareholders and damage.
 * @throws Fault NOT_FOUND
 */
export const assetFile = defineFields(assetShape, assetFileShape, {
  waitsFor: readsMandates,
  async answer(viewer, { id }, models): Promise<AssetDetails> {
    const [visibility, file] = await Promise.all([assetVisibility(viewer, id, models), models.sharedAssets.file(id)]);
    return visiblePart(visibility, assetFileShape, orThrow(file, 'the file of an asset'));
  },
});

/** The longest period of a statement, a little more than a year. */
const maxDays = 400;

/** Null for viewers who may not see totals over all members. @throws Fault BAD_USER_INPUT for the period */
export const assetStatement = defineField(assetShape, 'statement', {
  description: 'The statement for a period of 400 days at most. Null if the viewer may not see totals.',
  type: statementShape,
  nullable: true,
  args: SpanArgs,
  cost: 1_500,
  waitsFor: [...readsMandates, facts],
  async answer(viewer, { id, ...span }, models): Promise<AssetStatement | null> {
    const requestedPeriod = requirePeriod(span, maxDays);
    const { all: seesEveryUse, totals } = await assetVisibility(viewer, id, models);
    if (!totals) return null;
    const { timeZone } = await knownAsset(viewer, id, models);
    // Totals of short periods could reveal a single use, so only people who may see each use can ask for them.
    const period = seesEveryUse ? requestedPeriod : wholeMonths(requestedPeriod, timeZone, models.clock.now());
    const timeOfLastEvent = await models.indicators.time();
    return (await models.sharedAssets.statement(id, period, timeOfLastEvent, models.clock.now())) ?? null;
  },
});

/** Returns the latest first; null for viewers who neither manage the asset nor keep the accounts. */
export const meterReadings = defineField(assetShape, 'readings', {
  description: 'The meter readings, the latest first. Null if the viewer does not keep the asset or the books.',
  type: connectionType(readingShape),
  nullable: true,
  args: PageArgs,
  waitsFor: readsMandates,
  async answer(viewer, { id, ...args }, models): Promise<Connection<ReadingDocument> | null> {
    const { all: seesEveryUse } = await assetVisibility(viewer, id, models);
    return seesEveryUse ? pageToConnection(await models.sharedAssets.readings(id, pageRequest(args))) : null;
  },
});

/** The readings with these ids that the viewer may see. */
export async function readingsShownTo(viewer: Viewer, ids: readonly string[], models: ReadModels) {
  const readings = await models.sharedAssets.readingsById(ids);
  return filterAsync(readings, async ({ assetId }) => (await assetVisibility(viewer, assetId, models)).all);
}

/** For viewers who may see totals over all members; null for others. */
export const assetCosts = defineField(assetShape, 'costs', {
  description: 'The costs of keeping and running it, the latest first. Null if the viewer may not see totals.',
  type: connectionType(costShape),
  nullable: true,
  args: PageArgs,
  waitsFor: readsMandates,
  async answer(viewer, { id, ...args }, models): Promise<Connection<CostDocument> | null> {
    const { totals } = await assetVisibility(viewer, id, models);
    return totals ? pageToConnection(await models.sharedAssets.costs(id, pageRequest(args))) : null;
  },
});

export const assetRuns = defineField(assetShape, 'runs', {
  description: 'Joint runs, the latest planned first.',
  type: connectionType(runShape),
  args: PageArgs,
  waitsFor: readsMandates,
  async answer(viewer, { id, ...args }, models): Promise<Connection<RunDocument>> {
    const visibility = await assetVisibility(viewer, id, models);
    const page = await models.sharedAssets.blocks(id, 'RUN', pageRequest(args));
    return pageToConnection(page, (run) => visiblePart(visibility, runShape, run));
  },
});

export const assetDowntimes = defineField(assetShape, 'downtimes', {
  description: 'The downtimes, the latest first.',
  type: connectionType(downtimeShape),
  args: PageArgs,
  waitsFor,
  answer: async (_viewer, { id, ...args }, models): Promise<Connection<DowntimeDocument>> =>
    pageToConnection(await models.sharedAssets.blocks(id, 'DOWNTIME', pageRequest(args))),
});

export const assetMaintenance = defineField(assetShape, 'maintenance', {
  description: 'The maintenance, the latest planned first.',
  type: connectionType(maintenanceShape),
  args: PageArgs,
  waitsFor,
  answer: async (_viewer, { id, ...args }, models): Promise<Connection<MaintenanceDocument>> =>
    pageToConnection(await models.sharedAssets.blocks(id, 'MAINTENANCE', pageRequest(args))),
});

/** The asset, read once in a request. @throws Fault NOT_FOUND */
export async function knownAsset(viewer: Viewer, id: string, models: ReadModels): Promise<AssetDocument> {
  const asset = await viewer.once(knownAsset, id, () => models.sharedAssets.asset(id));
  if (!asset) throw notFound('shared asset');
  return asset;
}

/** What the viewer may see of others in the asset. @throws Fault NOT_FOUND */
export const assetVisibility = (viewer: Viewer, id: string, models: ReadModels): Promise<AssetVisibility> =>
  viewer.once(assetVisibility, id, async () => findVisibility(viewer, await knownAsset(viewer, id, models), models));

export const assetFundings = defineField(assetShape, 'fundings', {
  description: 'The attempts to raise the money to buy it, the latest last.',
  type: [fundingShape],
  ...actionFundings,
});

export const assetDistributions = defineField(assetShape, 'distributions', {
  description: 'The distributions of its surplus, the latest last.',
  type: [distributionShape],
  ...actionDistributions,
});

export const assetSharingTerms = defineField(assetShape, 'sharingTerms', {
  description: 'The latest agreement on how its surplus is shared. Without one, everything is shared by use.',
  type: sharingTermsShape,
  ...latestSharingTerms,
});
