// The marks of the review: why a line deserves a look, and which lines are routine.
import { Type, type Static, type TObject } from '@sinclair/typebox';
import { described, enumSchema, nullable } from '@jointly/kernel';
import type { DocumentOf } from '../../document';

const markSchema = enumSchema('ReviewMark', 'Why a line of the review deserves a look. None is an accusation.', {
  NO_PAPER: 'An expense or a shortfall has no paper.',
  PAPER_REUSED: 'An earlier bill or payment has the same paper.',
  REFERENCE_REUSED: 'An earlier bill or payment has the same reference.',
  BACKDATED: 'It is dated more than 60 days before its entry.',
  BEFORE_DUE: 'It was written off before it was due.',
  AFTER_REVERSAL: 'It was written off after a payment of it was reversed.',
  LESS_THAN_REPORTED: 'It was written off after less was entered than the member reported as paid.',
  INTERESTED_OFFICER: 'An officer had an interest in it, and there was no third officer to decide.',
  PRICE_JUMP: 'A price or a price alone rose by a quarter more than other prices did.',
  SPLIT: 'With other purchases from the same supplier within 21 days, it passes a limit that each stays within.',
  SOLE_SUPPLIER:
    'One supplier won all purchases of these goods in two years, at least three, and its price rose by a tenth.',
  NO_BILL: 'At the end of the period, no approved bill or credit covered all of this payment.',
  NO_RECEIVER: 'Money was transferred to the book’s capital, and the books don’t say who got it.',
  CASH_SHORT: 'A year was closed with less cash than the books have.',
  RECEIPT_DISMISSED: 'A notice of payment was dismissed although it had a receipt.',
  NAMES_OTHER_MEMBER: 'The text of a payment names another member, or another member’s bill, and not this member.',
});
export type ReviewMark = Static<typeof markSchema>;

export const routineSchema = enumSchema('ReviewRoutine', 'A kind of ordinary entry, which the review only counts.', {
  APPROVED_BILL: 'A payment of approved bills from suppliers, or of approved costs.',
  OWN_PAYMENT: 'An officer’s enterprise paid, or was paid what it was owed, and the bank’s evidence shows it.',
  SAME_CONTRACT: 'A regular expense, such as the rent, or an instalment cites the same paper as the one before.',
  SAME_STATEMENT: 'One statement of the bank is the paper of several fees and payments.',
});
export type Routine = Static<typeof routineSchema>;

export const markingFields = {
  marks: described(Type.Array(markSchema), 'Why it deserves a look. Empty for most lines, and if it is reversed.'),
  repeats: nullable(Type.Integer(), 'The number of the earlier event with the same paper or reference.'),
  routine: nullable(routineSchema, 'Which routine it is. Null for other lines, and for all that have a mark.'),
};
export type Marking = DocumentOf<TObject<typeof markingFields>>;

export const noMarking: Marking = { marks: [], repeats: null, routine: null };

/** A mark that follows from comparing the entry of this event with others. */
export interface Marked {
  readonly sequence: number;
  readonly mark: ReviewMark;
  readonly repeats?: number;
}
