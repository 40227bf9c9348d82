// The review of the money: one list of what left the books and what people entered, with marks on what deserves a look.
import { Type, type Static, type TObject } from '@sinclair/typebox';
import { instantSchema } from '@jointly/domain';
import { described, enumSchema, moneySchema, nullable, type Instant, type Money, type SealedAt } from '@jointly/kernel';
import { reviewGroupSchema, type Leaving } from '../../accounts/outflows/documents';
import type { DocumentOf } from '../../document';
import type { PostingNote } from '../gains/documents';
import type { Step } from '../observed';
import { markingFields, type MarkFacts } from './mark-documents';
import type { Rise } from './rises';

const kindSchema = enumSchema('ReviewKind', 'What happened to the money, such as an expense or a write-off.', {
  EXPENSE: 'An expense of a book, income that it paid back, or a cost of an asset, a sale or a campaign.',
  SHORTFALL: 'Money that was missing, or was taken out of the books by a transfer.',
  WRITE_OFF: 'An amount that was written off.',
  CREDIT: 'A credit for members, or the reduction of a bill after a dispute.',
  FREE_LINES: 'The lines of a supplier’s invoice that are neither goods, freight, duty nor insurance.',
  OWN_PRICE: 'Goods of an order round at a price that is not on the approved list.',
  MORE_TAKEN: 'What members of an order round were billed beyond the quantity that arrived.',
  REVERSAL: 'A reversal, a correction, or the voiding of a cost or an invoice that counted.',
  PURCHASE: 'An award, the order of a round, or a price list. It is listed only with a mark.',
  OTHER: 'Any other payment, invoice or decision on money.',
});

export const isKindOfEntry = (name: string): name is Static<typeof kindSchema> => name in kindSchema.words;

const entryLineFields = {
  kind: kindSchema,
  amount: nullable(moneySchema, 'Its amount, without a sign. Null for a price list.'),
  datedAt: described(instantSchema, 'The date that it names, or else the time of its entry.'),
  purpose: nullable(
    Type.String(),
    'What it is for, the reason that was given, or else the name of its joint action. Null if there is none.',
  ),
  ...markingFields,
  isReversed: described(Type.Boolean(), 'Whether it was reversed, corrected or voided by the end of the period.'),
};

/** A line for something that a person entered. */
export interface EntryLine extends DocumentOf<TObject<typeof entryLineFields>> {
  readonly paper?: Entry['paper'];
  /** The number of the event that entered it. */
  readonly since: number;
  /** Set if the line was made from a posting in the books, because the review had no entry for it. */
  readonly isOfLedgerOnly?: true;
}

export const reviewLineFields = { ...entryLineFields, group: reviewGroupSchema };

/** A line of the complete review. Its figures are in minor units. */
export interface ReviewLine extends EntryLine, Leaving {
  /** Null for the association's own book, and for a line without a posting. */
  readonly book: string | null;
  readonly gain?: PostingNote['gain'];
  /** The purpose that the books give. */
  readonly sealedPurpose?: SealedAt | string | null;
}

/** Gives the text of a sealed field, or null if it was erased. */
export type Unseal = (text: SealedAt | string | undefined) => string | null;

export const toRecordEntryId = (recordId: string): string => `${recordId} paper`;

export const isOfSupplier = ({ partyId }: Entry): boolean => partyId?.startsWith('supplier_') === true;

/** Something that a person entered or proposed. The rules on approvals read these too. */
export interface Entry extends Step, MarkFacts, Pick<EntryLine, 'kind' | 'datedAt' | 'marks'> {
  readonly id: string;
  /** The id of the person who entered or proposed it. */
  readonly by: string;
  /** It waits for a second person, or was rejected. */
  readonly isWaiting: boolean;
  /** The local day of `datedAt`, such as "2026-12-31". */
  readonly day: string;
  /** The accounting date of its reversal. */
  readonly undoneAt?: Instant | undefined;
  /** Above zero if the money goes out. */
  readonly amount?: Money | undefined;
  readonly partyId?: string | undefined;
  readonly purpose?: SealedAt | string | undefined;
  /** Set if its paper and its reference are compared with those of other entries. */
  readonly comparedAs?: 'BILL' | 'PAYMENT' | undefined;
  readonly paper?: { readonly uri: SealedAt; readonly sha256: string } | undefined;
  readonly reference?: SealedAt | string | undefined;
  /** The entry that it reverses. */
  readonly undoes?: string | undefined;
  /** For a payment: the id of the previous payment with the same party and the same amount, however old that is. */
  readonly earlierId?: string | undefined;
  /** The same for all parts of an invoice that covers several rounds. */
  readonly wholeId?: string | undefined;
  /** It is a record that posts nothing. Two of these may share a receipt. */
  readonly isOutside?: boolean;
  /** The papers that earlier versions of a record cited. */
  readonly replaced?: readonly Pick<Entry, 'sequence' | 'paper'>[];
  readonly priceListId?: string | undefined;
  /** For a price list: how its prices differ from the supplier's earlier prices. */
  readonly rise?: Rise | undefined;
}
