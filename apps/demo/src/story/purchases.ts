import type { SupplierKey } from './association';

/** One bulk purchase of the demonstration. Quantities in kg, prices in birr per kg, amounts in birr. */
export interface PurchasePlan {
  readonly title: string;
  readonly opensOn: string;
  readonly item: string;
  readonly minimumQuantity: string;
  readonly minimumMembers: number;
  /**
   * The part of its seasonal need that each member asks for: with 0.5, a member that presses 2,000 kg asks for 1,000
   * kg.
   */
  readonly share: number;
  /** The number of members that are interested, in the order of the list. Most of the others decline. */
  readonly responding: number;
  /** The indexes of members who need nothing this time, although they are among the first `responding` ones. */
  readonly without: readonly number[];
  /** The price that a member would pay alone, from each quantity on. */
  readonly alone: readonly Tier[];
  /** The supplier that wins the purchase, with the following `offer` and `freight`. */
  readonly supplier: SupplierKey;
  readonly offer: readonly Tier[];
  readonly freight: string;
  readonly awardReason: string;
  /** Another supplier's offer, if the coordinator asks for prices. */
  readonly second?: Bid & { readonly supplier: SupplierKey };
  /** Sealed bids of other suppliers, if suppliers bid for this purchase. */
  readonly rivals?: Readonly<Partial<Record<SupplierKey, Bid>>>;
  /** The highest price, with all costs, that members accept. */
  readonly maximum: string;
  /** The share of the ordered quantity in each delivery, and what the inspector rejects. */
  readonly deliveries: readonly Delivery[];
  /** What the supplier is paid in advance. */
  readonly advance?: string;
  /** The reduction of the freight that the supplier grants afterwards. */
  readonly credited?: string;
  /** The member (by its place in the list, from 0) that pays twice by mistake and gets the money back. */
  readonly paidTwice?: number;
}

export interface Tier {
  readonly from: string;
  readonly price: string;
}

/** One price for any quantity, and the freight. */
export interface Bid {
  readonly price: string;
  readonly freight: string;
}

interface Delivery {
  readonly share: number;
  readonly rejected: number;
  /** Why the inspector rejected these kilograms. */
  readonly remark?: string;
}

const wholesale: readonly Tier[] = [
  { from: '0', price: '64.00' },
  { from: '1000', price: '62.50' },
  { from: '5000', price: '61.00' },
];

/** These purchases are played one after another, each to its end. */
export const settledPurchasePlans: readonly [PurchasePlan, PurchasePlan, PurchasePlan] = [
  {
    title: 'Niger seed for the rainy season',
    opensOn: '2025-05-12',
    item: 'Niger seed (noug), cleaned, new harvest',
    minimumQuantity: '40000',
    minimumMembers: 25,
    share: 0.5,
    responding: 50,
    without: [2, 7, 14, 18, 25, 29, 38, 44],
    alone: wholesale,
    supplier: 'union',
    offer: [
      { from: '1000', price: '60.00' },
      { from: '20000', price: '56.50' },
      { from: '45000', price: '54.00' },
      { from: '80000', price: '52.80' },
    ],
    freight: '48500.00',
    awardReason: 'The lower price, and cleaned seed within ten days.',
    second: { supplier: 'wollo', price: '56.20', freight: '52000.00' },
    maximum: '60',
    deliveries: [{ share: 1, rejected: 0 }],
  },
  {
    title: 'Linseed before the fasting months',
    opensOn: '2025-08-11',
    item: 'Linseed, machine cleaned',
    minimumQuantity: '30000',
    minimumMembers: 25,
    share: 0.35,
    responding: 50,
    without: [1, 7, 13, 17, 20, 28, 29, 30, 34, 40, 44, 48],
    alone: [
      { from: '0', price: '58.00' },
      { from: '1000', price: '56.80' },
    ],
    supplier: 'gojam',
    offer: [
      { from: '1000', price: '55.00' },
      { from: '25000', price: '51.20' },
      { from: '60000', price: '49.90' },
    ],
    freight: '39900.00',
    awardReason: 'Lowest landed price of the two suppliers that have linseed.',
    second: { supplier: 'wollo', price: '53.00', freight: '41000.00' },
    maximum: '54.5',
    deliveries: [
      { share: 0.6, rejected: 0 },
      { share: 0.4, rejected: 640, remark: 'Sixteen bags wet from the rain.' },
    ],
    advance: '100000.00',
    credited: '9900.00',
    paidTwice: 4,
  },
  {
    title: 'Niger seed for the dry season',
    opensOn: '2025-12-15',
    item: 'Niger seed (noug), cleaned',
    minimumQuantity: '45000',
    minimumMembers: 30,
    share: 0.55,
    responding: 50,
    without: [4, 18, 28, 40],
    alone: wholesale,
    supplier: 'union',
    offer: [
      { from: '1000', price: '59.40' },
      { from: '20000', price: '55.90' },
      { from: '50000', price: '53.10' },
      { from: '90000', price: '52.00' },
    ],
    freight: '50200.00',
    awardReason: 'Delivered on time in the season before.',
    second: { supplier: 'metema', price: '54.90', freight: '67000.00' },
    maximum: '59',
    deliveries: [{ share: 1, rejected: 0 }],
  },
];

/** Nine members commit to less than the minimum, so this purchase fails when commitments close. */
export const failedPurchasePlan: PurchasePlan = {
  ...settledPurchasePlans[1],
  title: 'Sesame for roasting',
  opensOn: '2025-10-13',
  item: 'Sesame, white, for roasting',
  minimumQuantity: '20000',
  minimumMembers: 20,
  share: 0.2,
  responding: 9,
  without: [],
  supplier: 'metema',
};

/** This purchase is in the middle of its commitments when the demonstration is ready. */
export const underwayPurchasePlan: PurchasePlan = {
  ...settledPurchasePlans[0],
  title: 'Sunflower seed, first joint order',
  opensOn: '2026-03-30',
  item: 'Sunflower seed, high oil',
  minimumQuantity: '35000',
  minimumMembers: 25,
  share: 0.45,
  responding: 41,
  without: [28, 29],
  supplier: 'gojam',
  awardReason: 'The members tried its seed and found the yield good.',
  // Metema bids the lowest price, but its freight makes its bid the most expensive one.
  rivals: {
    metema: { price: '51.00', freight: '890000.00' },
    union: { price: '58.40', freight: '36000.00' },
    wollo: { price: '57.90', freight: '61000.00' },
  },
};

/** The number of members who have committed to the purchase that is under way. They are the first ones in the list. */
export const committedUnderway = 17;
