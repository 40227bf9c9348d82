import { purchaseKind } from '../bulk-purchase/kind';
import { campaignKind } from '../campaign/kind';
import { consortiumKind } from '../consortium/kind';
import { saleKind } from '../joint-sale/kind';
import { assetKind } from '../shared-asset/kind';
import type { ActionStage, Kind, Listed } from './kind';

/** Every kind of joint action, by the beginning of its ids. */
export const kinds: Readonly<Record<string, Kind>> = {
  purchase: purchaseKind,
  asset: assetKind,
  consortium: consortiumKind,
  sale: saleKind,
  campaign: campaignKind,
};

export const kindOf = (id: string): Kind => kinds[id.slice(0, id.indexOf('_'))]!;

export const stageOf = ({ id, phase }: Pick<Listed, 'id' | 'phase'>): ActionStage => kindOf(id).stages[phase]!;
