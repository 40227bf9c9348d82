import type { RefusalTable } from '@jointly/kernel';
import { refusalsWith } from '../../framework/refusals';

/** Refusals about recorded actions: the sentence, and the field to correct or another remedy. */
export const recordRefusals = {
  ALREADY_RECORDED: [
    'An action with this day, title, party and invoice number was entered already. Open it to correct it. If this is another action, change the title.',
    'title',
  ],
  ROWS_DO_NOT_ADD_UP: [
    'The members’ amounts and the grant add up to {sum}, which does not fit the total. Check the rows and the total.',
    'amount',
  ],
  TOO_LARGE_TO_BILL: [
    'Purchases above {limit} need sealed bids here, so this one can’t be billed afterwards. Record it as settled outside these books.',
    'settlement',
  ],
  TOO_LATE_TO_OBJECT: ['The time to object ended on {until}. Ask an officer to correct the record.', 'ASK_SOMEBODY'],
  BILLED_BEFORE_OPENING: [
    'These books began with the opening list of {day}, which has what was owed until then. Record this as settled outside these books.',
    'settlement',
  ],
  USE_COUNTED: [
    'This member’s use on that day is in the machine’s log or in a record already. A row without a day stands for the whole month. Leave the use out, or give each row its day.',
    'rows',
  ],
} as const satisfies RefusalTable;

export const refusal = refusalsWith(recordRefusals);
