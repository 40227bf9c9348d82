// What is known about parties and payments when a bank's list is matched.
import type { Direction } from '../list';

/** An open item between a party and the association. */
export interface OpenItem {
  readonly id: string;
  readonly partyId: string;
  /** The direction of the payment that settles it. */
  readonly direction: Direction;
  /** The open amount, as decimal text. If a row has the debt's reference, this includes what was written off. */
  readonly open: string;
  /** Set if the member is not asked to pay it: it is disputed, written off, a later instalment, or has a waiting payment. */
  readonly isSetAside?: boolean;
}

/** A member or a supplier. It is listed once for each name: its own, those of its delegates, and former ones. */
export interface KnownParty {
  readonly id: string;
  readonly name: string;
  readonly memberNumber?: string | null;
}

/** A payment that was entered before. */
interface Payment {
  readonly partyId: string;
  readonly reference: string;
}

/** A bill with its payment reference, open or not. */
export interface Bill {
  readonly id: string;
  readonly partyId: string;
  readonly paymentReference: string;
  /** For a debt that was corrected: the ids of all its bills. The reference names all of them. */
  readonly debtBillIds?: readonly string[];
}

/** Everything that the rows of a list are compared with. */
export interface Known {
  readonly items: readonly OpenItem[];
  readonly parties: readonly KnownParty[];
  readonly payments: readonly Payment[];
  /** It has to contain at least the bills whose payment references appear in the rows. */
  readonly bills: readonly Bill[];
  /** The references with which members pay all their bills in this book. */
  readonly members?: readonly Pick<Bill, 'partyId' | 'paymentReference'>[];
}
