// All that the rest of the system needs to know about shared assets.
import { defineKind } from '../../framework/kind';
import { sharedAsset } from './aggregate';
import { sharedAssetEvents } from './events';
import { sharedAssetFacts } from './facts';
import { sharedAssetResults } from './results';
import { assetProposals } from './proposals';
import { assetRefusals } from './refusals';
import { assetSettlementProcess } from './settlement';

export const sharedAssetKind = defineKind({
  refusals: ['Shared equipment', assetRefusals],
  aggregates: [sharedAsset],
  topic: 'EQUIPMENT',
  events: sharedAssetEvents,
  facts: sharedAssetFacts,
  results: sharedAssetResults,
  proposals: assetProposals,
  process: assetSettlementProcess,
});
