import type { RefusalTable } from '@jointly/kernel';
import { refusalsWith } from '../framework/refusals';

/** Refusals about disputes. Each has a sentence and, where needed, the input field that it is about and what to do. */
export const disputeRefusals = {
  DISPUTE_TOO_LATE: [
    'This could be disputed until {until}. Ask the people who keep the books to check it.',
    'ASK_SOMEBODY',
  ],
  DISPUTED_ALREADY: ['This is disputed already. Add a statement to that dispute.', 'lineId', 'REFRESH'],
  DISPUTED_ONCE: [
    'This was disputed before and can’t be disputed again. If there are new facts, ask a mediator to propose another outcome.',
    'lineId',
    'ASK_SOMEBODY',
  ],
  DISPUTE_OVER: 'This dispute is {status}, so nothing more can be done in it.',
  DISPUTE_FULL: 'This dispute has the maximum number of statements. A mediator decides on it as it is.',
  TAKES_PART: [
    'You have a part in this matter or made a statement in it. A mediator without a part in it has to decide. If there is none, ask a coordinator to give the role to somebody from outside.',
    'ASK_SOMEBODY',
  ],
  OUTCOME_WAITS: ['An outcome is proposed already. Another person has to accept or reject it first.', 'ASK_SOMEBODY'],
  NO_AMOUNT_HERE: ['A dispute can’t change an amount here. Leave `amount` out, and set `excused`.', 'amount'],
  STILL_AN_ADVANCE: [
    'This is an advance until the sale’s proceeds are finally shared. Decide on the amount after that.',
    'amount',
    'WAIT',
  ],
  BILL_VOIDED: ['The invoice behind this was voided. Wait until the corrected invoice is recorded.', 'WAIT'],
  ABOVE_DISPUTED: ['A dispute can’t make anybody owe more. Enter {most} at most.', 'amount'],
} as const satisfies RefusalTable;

export const refusal = refusalsWith(disputeRefusals);
