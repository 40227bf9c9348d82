// What the fold notes for the comparisons of the auditor's review. Notes are only added, so a query can leave out
// those that were recorded after a permit's end. Amounts are in minor units.
import type { Instant } from '@jointly/kernel';
import type { SupplyKind } from '../supply-kind';

/** A quantity on a bill, with its amount. Lines of one action with the same `code` and unit are for the same thing. */
interface SupplyLine {
  readonly code?: string;
  readonly name?: string;
  readonly quantity: number;
  readonly unit?: string | undefined;
  readonly minor: number;
}

/** Something that one member got: goods, a use, a stand, a period of membership, or the proceeds of a sale. */
export interface Supply {
  readonly kind: SupplyKind;
  readonly enterprise: string;
  /** The booking or the run. */
  readonly part?: string;
  readonly at: Instant;
  /** What it should cost. Zero if no price is known. */
  readonly worth: number;
  /** For a machine that is paid by the hour: what the booked time would cost. */
  readonly bookedWorth?: number;
  readonly billed: number;
  readonly lines: readonly SupplyLine[];
  /** Whether some of it is on no bill. */
  readonly isOpen?: boolean;
  /** Until when a missing bill is usual. */
  readonly billBy?: Instant;
  readonly isWithdrawn?: boolean;
  /** Whether a right use has taken the place of this one. */
  readonly isReplaced?: boolean;
  /** Whether `worth` is a share of costs by an agreed rule, so that members' prices for a unit may differ. */
  readonly isShare?: boolean;
}

/** A later note with the same id changes the fields that it has. */
export type Note<Fields> = Partial<Fields> & { readonly id: string };

/** The sum of all notes with one id. `enteredAt` is when the first was recorded. */
export type Noted<Fields> = Fields & { readonly id: string; readonly enteredAt: Instant };

export interface DuesRun {
  readonly title: string;
  readonly book: string;
  /** Whether it charges chosen members something beside their dues. */
  readonly isLevy: boolean;
  readonly at: Instant;
  readonly periodStartsAt: Instant;
  readonly periodEndsAt: Instant;
  /** Each member's dues by the rates. */
  readonly asked: Readonly<Record<string, number>>;
  /** The members whose dues have not been taken back. */
  readonly chargedIds: readonly string[];
  readonly joiningFeeIds: readonly string[];
}

/** Who holds office from now on in the association, in a consortium, or as a machine's custodian. */
export interface Offices {
  /** The book or the machine. */
  readonly scope: string;
  readonly holders: readonly { readonly personId: string; readonly end?: Instant | undefined }[];
}

/** An enterprise got another size, kind or cluster, and so perhaps another rate of dues. */
export interface Reclassification {
  readonly enterprise: string;
}

/** The days after which a bill is missed: while its amount depends on a supplier's invoice, and once it is known. */
export const daysToBill = { awaited: 30, known: 14 };

/** Notes that concern no single joint action are stored under these subjects. */
export const subjects = { dues: 'dues', offices: 'offices', classes: 'classes' };
