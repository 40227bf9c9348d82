// The examples that the start page links to.
import type { Actor } from '../actor';
import { buildExampleVariables } from '../announcement';
import { requireMember, type Cast } from '../founding';
import { findUndecidedMember, member, officer, type Played } from '../guests';
import type { Founded } from '../play/consortium/story';
import type { Sharing } from '../play/equipment/asset';

/** A card on the start page. Its link signs a person in and opens one page of the console. */
export interface Sight {
  /** The last part of its link on the start page. */
  readonly name: string;
  readonly title: string;
  readonly about: string;
  /** The name of the person as whom the visitor is signed in. `officer` and `member` give both `who` and `by`. */
  readonly who: string;
  /** Sends requests as that person. */
  readonly by: Actor;
  /** The path of the page in the console, without the association's id at its start. */
  readonly path: string;
}

export const listCompanySights = ({ cast, consortiumId }: Founded): Sight[] => [
  {
    name: 'company',
    title: 'Chair a company',
    about: 'Fifty oil pressers founded a company and voted for a refinery. See its shares, meetings and books.',
    ...member('chair of a company', requireMember(cast, 0)),
    path: `/consortia/${consortiumId}`,
  },
  {
    name: 'association',
    title: 'Coordinate an association',
    about: 'So far, the founders’ refinery has only cost money. Add a supplier, and record their first purchase.',
    ...officer(cast, 'coordinator'),
    path: '',
  },
];

export const listCocoaSights = ({ cast, assets }: Sharing, saleId: string): Sight[] => [
  {
    name: 'nursery',
    title: 'Share a nursery',
    about: 'Cocoa families own a nursery together. See who used it, and what they paid.',
    ...officer(cast, 'coordinator'),
    path: `/equipment/${Object.values(assets)[0]}`,
  },
  describeSale(cast, saleId),
];

const describeSale = (cocoaFamilies: Cast, saleId: string): Sight => ({
  name: 'sale',
  title: 'Sell together',
  about: 'Eight families sold their cocoa to one exporter. See who got how much.',
  ...officer(cocoaFamilies, 'coordinator'),
  path: `/sales/${saleId}`,
});

const listMembersSights = ({ cast, split, suggestionId }: Played): Sight[] => [
  {
    name: 'suggestion',
    title: 'Ask who else needs it',
    about: 'An oil presser needs caustic soda, and four others have answered. Add your own quantity.',
    ...member('member', findUndecidedMember(cast)),
    path: `/suggestions/${suggestionId}`,
  },
  {
    name: 'split',
    title: 'Split a receipt',
    about: 'An oil presser paid for a truck that four members used. See who has confirmed, and tick who has repaid.',
    ...member('member', split.payer),
    path: `/recorded/${split.recordId}`,
  },
];

/** The examples that are shown once all stories have ended. */
export function listSights(played: Played): Sight[] {
  const { cast, equipment, exporters } = played;
  const { underwayId, assetId, saleId, campaignId } = buildExampleVariables(played);
  const garmentMakers = officer(equipment.cuttingTable.cast, 'coordinator');
  return [
    {
      name: 'purchase',
      title: 'Buy together',
      about: 'Oil pressers are ordering seed at a price that none of them gets alone.',
      ...officer(cast, 'coordinator'),
      path: `/purchases/${underwayId}`,
    },
    {
      name: 'machine',
      title: 'Share a machine',
      about: 'Garment makers book one cutting table, and pay by the hour.',
      ...garmentMakers,
      path: `/equipment/${assetId}`,
    },
    describeSale(equipment.nursery.cast, saleId),
    {
      name: 'campaign',
      title: 'Go to a fair together',
      about: 'Garment makers shared the stands, with a grant from their municipality.',
      ...garmentMakers,
      path: `/campaigns/${campaignId}`,
    },
    {
      name: 'recorded',
      title: 'Record what happened',
      about: 'Garment makers agreed on a purchase, a sale and a hired machine by phone. Each took one form afterwards.',
      ...garmentMakers,
      path: '/recorded',
    },
    {
      name: 'consortium',
      title: 'Run a company together',
      about: 'Eight workshops own an export company. It has bought varnish and sold stools. Start its next purchase.',
      ...member('chair of an export company', exporters.chair),
      path: `/consortia/${exporters.consortiumId}`,
    },
    ...listMembersSights(played),
  ];
}
