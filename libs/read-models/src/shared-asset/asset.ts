// A shared asset as lists show it.
import { assetPhase, sharesIssued, type Asset, type SharedAssetState, listUsesInHand } from '@jointly/domain';
import type { Recorded } from '@jointly/projections';
import { ifSet } from '@jointly/kernel';
import { bookIdOf } from '../document';
import type { AssetDocument } from './documents';
import type { AssetDetails } from './file-documents';

/**
 * Builds an asset's entry for lists. Most fields come from the domain's state of the asset after the event. The rest
 * comes from `details`, which the read model stores because the state does not keep them.
 */
export function toAsset(state: SharedAssetState, details: AssetDetails, event: Recorded): AssetDocument {
  const asset = state as Asset;
  const { meterUnit, acquisition = null, shareCapital, commissionedAt = null, downtime, plan } = asset;
  return {
    association: event.association,
    id: details.id,
    clusterId: asset.clusterId,
    title: details.title,
    kind: asset.kind,
    bookId: bookIdOf(details.id),
    phase: assetPhase(asset, details.isFunded),
    disclosure: asset.disclosure,
    owner: asset.owner,
    custodianIds: [...asset.custodians].sort(),
    ...ifSet({ meterUnit }),
    meter: asset.readings.last()?.value ?? null,
    currency: asset.currency,
    timeZone: asset.timeZone,
    rules: asset.rules,
    rulesVersion: asset.rulesVersion,
    acquisition,
    sale: asset.sale ?? null,
    commissionedAt,
    retiredAt: details.retiredAt,
    downtime: downtime ? { id: downtime.downtimeId, ...downtime } : null,
    dueBackAt:
      listUsesInHand(asset)
        .map(({ end }) => end)
        .sort()[0] ?? null,
    maintenancePlan: plan ? { ...plan, due: plan.due !== null } : null,
    shareCapital: shareCapital ? { ...shareCapital, issued: sharesIssued(asset) } : null,
    lastMaintenanceId: asset.lastMaintenance?.maintenanceId ?? null,
    waiting: asset.waitlist.size,
    registeredAt: details.registeredAt,
    since: details.since,
    sequence: event.sequence,
    asOf: event.recordedAt,
  };
}
