import type { RefusalTable } from '@jointly/kernel';
import { refusalsWith } from '../../framework/refusals';

/** Refusals about recorded actions: the sentence, and the field to correct or another remedy. */
export const recordRefusals = {
  ALREADY_RECORDED: [
    'An action with this day, title, party and invoice number was entered already. Open it to correct it. If this is another action, change the title.',
    'title',
  ],
  ABOVE_MEMBER_DEBT: [
    'You can mark up to {most} as repaid by this member. If it has yet to confirm its share, ask it to, or ask a coordinator.',
    'repayments',
  ],
  COSTS_ABOVE_SALE: ['The costs are higher than what the buyer paid. Check both amounts.', 'costs'],
  MEMBER_IN_TWO_ROWS: [
    'This member has a row already. Put its figures into one row. For a machine, it can have one row for each day.',
    'rows',
  ],
  ROW_NEEDS_QUANTITY: [
    'This row needs a quantity. For mixed goods, give each row an amount, and leave out all quantities and the price per unit.',
    'rows',
  ],
  ROWS_PARTLY_COMPARED: [
    'Only some rows of this member have an amount alone. Enter it in all of them, or in none.',
    'rows',
  ],
  TOO_OLD_TO_RECORD: ['Only actions of the last five years can be recorded. Check the year.', 'happenedAt'],
  TOTAL_NEEDED: ['The total is missing. Enter it, or give each member its own amount.', 'amount'],
  USE_IN_OTHER_MONTH: ['This day is not in the month of the record. Record each month separately.', 'rows'],
  ROWS_DO_NOT_ADD_UP: [
    'The parts add up to {sum}, which does not fit the total. Look for a missing row or a typing mistake, and enter freight and tax separately. If every row has an amount, a discount can take off up to half.',
    'amount',
  ],
  PAYERS_DO_NOT_ADD_UP: [
    'What the payers paid has to add up to {total}, the total with costs and tax. Correct their amounts.',
    'paidBy',
  ],
  TAX_DOES_NOT_FIT: [
    'The rates in the rows give {sum} of tax. Enter the tax on the invoice, and check the rates.',
    'tax',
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
  TOO_MANY_SPLITS: [
    'A member can have {most} splits that wait for an officer or a first answer, and send {daily} a day. Wait, or take one back.',
    'WAIT',
  ],
  TOO_LARGE_TO_SPLIT: ['Members can split up to {limit}. Ask an officer to record this expense.', 'paid'],
  USE_COUNTED: [
    'This member’s use on that day is in the machine’s log or in a record already. A row without a day stands for the whole month. Leave the use out, or give each row its day.',
    'rows',
  ],
} as const satisfies RefusalTable;

export const refusal = refusalsWith(recordRefusals);
