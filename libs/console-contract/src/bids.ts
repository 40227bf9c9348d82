/**
 * The link by which a supplier sends a sealed bid. Two people each send the supplier one half of the link, and both
 * halves are needed. `halves` are those that the supplier's browser has so far.
 */
export interface BidLink {
  readonly association: string;
  readonly purchaseId: string;
  readonly halves: readonly string[];
}

/** What a supplier gets back after it sent or withdrew a bid. */
export interface Receipt {
  readonly at: string;
  /** Absent if the bid was withdrawn. */
  readonly code?: string;
}

/** What a supplier reads behind its link. It never says whether there is a bid. */
export interface Invitation {
  readonly association: string;
  readonly timeZone: string;
  readonly title: string;
  readonly item: { readonly name: string; readonly unit: string };
  /** The approximate quantity. */
  readonly about: string;
  /** The quantity in one package, if members buy whole packages. */
  readonly packSize?: string | undefined;
  readonly currency: string;
  readonly currencies?: readonly { readonly currency: string }[];
  readonly specification?: string | undefined;
  readonly delivery: string;
  readonly closesAt: string;
  readonly answers: readonly { readonly question: string; readonly answer: string }[];
  /** Whether all suppliers are told the winning price. */
  readonly tellsPrice?: boolean;
  /** When the data was restored from a backup while bids were sealed. */
  readonly restoredAt?: string | null;
  /** Whether bids are taken now. */
  readonly takes: boolean;
  readonly isAssociationClosed: boolean;
  /** `OVER`: the purchase ended without an award. */
  readonly result: 'SEALED' | 'OPENED' | 'WON' | 'LOST' | 'OVER';
  readonly winningPrice?: { readonly amount: string; readonly currency: string };
}
