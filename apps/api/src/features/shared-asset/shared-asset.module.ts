import { Module } from '@nestjs/common';
import { directory, sharedAssets } from '@jointly/read-models';
import { byIds, RegisterEntities } from '../../core/queries/register-entities';
import { RegisterKind } from '../joint-actions/kinds';
import { assetMutations } from './asset.mutations';
import { assetsShownTo, readingsShownTo } from './asset.queries';
import { assetResolvers } from './asset.resolver';
import { bookingsShownTo, seriesShownTo } from './booking.queries';
import { CorrectedUseInProposal } from './corrected-use';
import { assetKind } from './kind';

/** Members own or rent equipment together, and book it. */
@Module({ providers: [...assetMutations, ...assetResolvers, CorrectedUseInProposal] })
@RegisterKind(assetKind)
@RegisterEntities(
  { type: 'SharedAsset', idPrefix: 'asset', query: byIds([sharedAssets, directory], assetsShownTo) },
  { type: 'Booking', idPrefix: 'booking', query: byIds([sharedAssets, directory], bookingsShownTo) },
  { type: 'BookingSeries', idPrefix: 'series', query: byIds([sharedAssets, directory], seriesShownTo) },
  { type: 'MeterReading', idPrefix: 'reading', query: byIds([sharedAssets, directory], readingsShownTo) },
)
export class SharedAssetModule {}
