import type { RefusalTable } from '@jointly/kernel';
import { refusalsWith } from '../../framework/refusals';

/**
 * Refusals about joint sales. Each has a sentence and, where needed, the input field that it is about and what to do.
 */
export const saleRefusals = {
  SALE_CANCELLED: 'This sale was cancelled, so nothing more can be done in it.',
  WRONG_GRADES: ['The grades are not complete. List each of these once: {grades}.', 'prices'],
  SALE_FULL: ['A sale can have {most} members at most. Open another one for the others.', 'enterpriseId'],
  PROMISES_CLOSED: [
    'Promises can’t change any more, because a buyer’s contract is approved or waits for a decision. Goods beyond the promise can still be handed over, and a coordinator can correct a wrong promise.',
    'WAIT',
  ],
  NOTHING_PROMISED: ['No member has promised anything at this buyer’s prices yet. Wait for promises.', 'WAIT'],
  NO_GATE_PRICE: [
    'The gate price is missing, against which the saving is measured. Ask a verifier to record it first.',
    'ASK_SOMEBODY',
  ],
  CONTRACT_PENDING: [
    'A contract waits for a decision. Ask another person to approve or reject it first.',
    'ASK_SOMEBODY',
  ],
  NOT_CONTRACTED: ['No buyer’s contract is approved yet. Wait for that.', 'WAIT'],
  DELIVERIES_MISSING: [
    'Some members have not delivered all that they promised. Wait for them or for the last day, or excuse them.',
    'WAIT',
  ],
  PROMISES_END_TOO_LATE: [
    'Promises have to end before the last day for deliveries. Choose an earlier day.',
    'promisesDueAt',
  ],
  SHEET_WAITS: [
    'Another person’s weighing sheet waits for confirmation. Approve or reject that sheet first.',
    'ASK_SOMEBODY',
  ],
  TWICE_ON_SHEET: ['This member has two rows for the same grade and day. Enter their sum in one row.', 'deliveries'],
  IN_A_LOT: ['A delivery is in another lot already. Remove it from that lot first.', 'deliveries', 'REFRESH'],
  LOT_JUDGED: ['The buyer’s result for this lot is recorded already. Withdraw the result first.', 'lotId', 'REFRESH'],
  BELOW_ACCEPTED: [
    'The buyer accepted {accepted} of the lot with this delivery, and the lot would have less. Correct the lot’s result first.',
    'quantity',
  ],
  OFFICER_NEEDED: [
    'Other members get less because of this, so an officer who does not act for this member has to approve it.',
    'ASK_SOMEBODY',
  ],
  DATE_NOT_MOVED:
    'The last day for deliveries has not moved since this member answered, so there is nothing to answer.',
  UNIT_IN_USE: [
    'Promises or prices were given for the present unit, so only a smaller step is possible. Keep the unit.',
    'target',
  ],
  GRADE_PROMISED: ['Members have promised goods of the grade “{grade}”. Keep it, or give it another name.', 'grades'],
  GRADES_AGREED: ['The buyer’s contract rests on these grades. Keep them all, and change only their names.', 'grades'],
  TERM_RELIED_ON:
    'Members have handed over goods under this term, and a change would move money between them or to others. Keep it as it is.',
  PAPERS_WAIT: [
    'Promises or deliveries with the present grades wait for confirmation. Ask another person to decide on them first.',
    'ASK_SOMEBODY',
  ],
  ABOVE_WORTH: ['The deduction exceeds the price of the lot. Enter a smaller amount.', 'deduction'],
  NOTHING_TO_SHARE: [
    'There is nothing new to share. All is shared already, unless a lot still waits for its result, a corrected bill or the buyer’s payment. What the buyer has paid of an open bill can be shared as a part payment.',
    'WAIT',
  ],
  LOT_NOT_OPEN: [
    'This lot has no open bill, or awaits a corrected one. Share the proceeds without a part payment for it.',
    'REFRESH',
  ],
  ABOVE_PAID_FOR_LOT: [
    'The buyer has paid only {paid} for the lot “{reference}”. Set its part payment to that amount or less.',
    'partPayments',
  ],
  GAIN_OUTDATED: [
    'The sale has changed since this saving was calculated. Ask a treasurer or coordinator to share the proceeds again, and then check the new saving.',
    'shareId',
    'ASK_SOMEBODY',
  ],
  HAS_OWN_PROMISE: [
    'This member has a promise of its own in this sale. Correct the deliveries and the promises of both members instead.',
    'enterpriseId',
  ],
  TOO_MANY_DELIVERIES:
    'A promise can be moved with {most} deliveries at most. Correct the member of the others one by one first.',
  HANDED_OVER: 'Members have handed over goods already. Withdraw their deliveries first.',
} as const satisfies RefusalTable;

export const refusal = refusalsWith(saleRefusals);
