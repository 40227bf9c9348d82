import type { RefusalTable } from '@jointly/kernel';
import { refusalsWith } from '../../framework/refusals';

export const batchRefusals = {
  NOBODY_TO_CHARGE:
    'There is nobody to charge. All members that these rates are for were charged for this period already.',
  CHARGED_ALREADY: [
    'Some of these members have “{title}” for this period already. Confirm that this is in addition.',
    'isRepeated',
  ],
  OPENED_ALREADY: [
    'Line {line} is in an earlier opening list already. Remove the line here, and correct it in that list.',
    'lines',
  ],
  TOO_MANY_CHARGES: 'One run can have {most} charges at most. Charge one cluster or class of members at a time.',
  SAME_AMOUNT: ['The line has this amount already. Enter the right amount.', 'amount'],
  REVERSAL_WAITS: [
    'A correction or withdrawal is proposed already. Another person has to approve or reject it first.',
    'ASK_SOMEBODY',
  ],
  NO_APPROVED_RUN: 'Only the title of an approved run can be edited. Withdraw a run that waits, and enter it again.',
  CORRECTED_BY_LINE:
    'Credits, opening balances and an amount that only one member pays are corrected one by one. Use Correct on the line.',
  RUN_UNCHANGED: 'The run has this due date and these amounts already. Enter what is right.',
  NOTHING_TO_TAKE_BACK: 'There is nothing to take back. It was not approved, or it was taken back already.',
} as const satisfies RefusalTable;

export const refusal = refusalsWith(batchRefusals);
