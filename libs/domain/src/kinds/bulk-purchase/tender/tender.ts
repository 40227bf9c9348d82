import { daysAfter, type Instant, type PersonId } from '@jointly/kernel';
import type { answerFields, invitationFields } from './events';
import type { FieldValues } from '../../../framework/schemas';

type Invitation = FieldValues<typeof invitationFields>;

/** An invitation to sealed bids. The bids themselves are kept beside the log until they are opened. */
export interface Tender extends Invitation {
  readonly tenderId: string;
  readonly preparedBy: PersonId;
  /** Absent until another person approved it. */
  readonly approvedById?: PersonId;
  readonly approvedAt?: Instant;
  readonly answers: readonly FieldValues<typeof answerFields>[];
  /**
   * Each supplier's link has two halves. The person who prepared the invitation sends one, and the person who approved
   * it sends the other. These people have sent theirs.
   */
  readonly linksSentByIds: readonly PersonId[];
  /** The suppliers that were reminded of the deadline. */
  readonly reminded: readonly string[];
  /** The last move of the deadline. */
  readonly move?: {
    readonly at: Instant;
    /** Whether both people had sent their halves before it, so that nobody is asked to send them again. */
    readonly wereLinksSent: boolean;
    /** The suppliers that don't know the new deadline yet. */
    readonly untold: readonly string[];
  };
  /** Who agreed to open the bids; two people are needed. */
  readonly openedByIds: readonly PersonId[];
  /** The suppliers whose bid, or the lack of one, is on record. */
  readonly opened: readonly string[];
}

/** Suppliers are reminded within a day of the deadline. */
export const isLastDay = ({ closesAt }: Tender, now: Instant): boolean => closesAt <= daysAfter(now, 1);

/** Whether two people have agreed to open the bids. */
export const isOpeningAgreed = (tender: Tender | undefined): boolean => (tender?.openedByIds.length ?? 0) > 1;

/** Whether the bids have yet to be opened, or some of them are not on record yet. */
export function areBidsSealed(tender: Tender | undefined): tender is Tender {
  if (tender === undefined) return false;
  if (!isOpeningAgreed(tender)) return true;
  const areAllOnRecord = tender.supplierIds.every((id) => tender.opened.includes(id));
  return !areAllOnRecord;
}
