// Turns ids in documents into fields with the things themselves.
import type { RequestContext } from './context';

/** The type of things that documents refer to, by the beginning of the field's name. */
const types = {
  enterprise: 'Enterprise',
  supplier: 'Supplier',
  // Buyers are entered among the suppliers.
  buyer: 'Supplier',
  cluster: 'Cluster',
  person: 'Person',
  custodian: 'Person',
  leader: 'Person',
  consortium: 'Consortium',
  meeting: 'Meeting',
  proxy: 'Enterprise',
  // A book has the id of the consortium whose accounts it contains.
  book: 'Consortium',
  seller: 'Enterprise',
  related: 'Enterprise',
  network: 'Network',
  parent: 'Network',
  purchase: 'BulkPurchase',
  asset: 'SharedAsset',
  sale: 'JointSale',
  mark: 'QualityMark',
  campaign: 'Campaign',
  booking: 'Booking',
  series: 'BookingSeries',
  meterReading: 'MeterReading',
  item: 'AccountItem',
  charge: 'AccountItem',
  credit: 'AccountItem',
  adjustment: 'AccountItem',
  undoes: 'AccountItem',
  settles: 'AccountItem',
  party: 'Party',
  // The party that advances a grant until it is paid.
  bridge: 'Party',
  action: 'JointAction',
  subject: 'Node',
  proposal: 'Proposal',
  dispute: 'Dispute',
} as const;

export type EntityType = (typeof types)[keyof typeof types];

/** Finds the thing with an id, as the viewer may see it; null if they may not. */
export type Linked = (context: RequestContext, type: EntityType, id: string) => Promise<object | null>;

/** A field of the API that shows the thing whose id a document contains. */
export interface Link {
  /** The field of the document. */
  readonly from: string;
  readonly name: string;
  readonly type: EntityType;
  readonly many: boolean;
}

const isLink = new RegExp(`^(${Object.keys(types).join('|')}|\\w+By)Id(s?)$`);

/** `supplierId` is shown as `supplier`, and `approvedByIds` as `approvedBy`, so that clients get more than an id. */
export function linkOf(field: string): Link | undefined {
  const [, one, plural] = isLink.exec(field) ?? [];
  if (one === undefined) return undefined;
  const isPerson = one.endsWith('By');
  return {
    from: field,
    name: plural && !isPerson ? `${one}s` : one,
    type: isPerson ? 'Person' : types[one as keyof typeof types],
    many: plural === 's',
  };
}
