import type { RefusalTable } from '@jointly/kernel';
import { refusalsWith } from '../../framework/refusals';

/** Refusals about closing and reopening a year, and about categories and bank accounts. */
export const yearRefusals = {
  NOT_A_YEAR_END: ['No financial year ends then. The next one ends at {expected}.', 'yearEndsAt'],
  YEAR_NOT_OVER: ['This year has not ended yet. You can close it from {from}.', 'WAIT'],
  YEAR_ALREADY_CLOSED: ['This year is closed already. To change it, reopen it first.', 'yearEndsAt'],
  EARLIER_YEAR_OPEN: ['An earlier year is still open. Close that year first.', 'yearEndsAt'],
  NOT_LATEST_CLOSED_YEAR: [
    'Only the latest closed year can be reopened. If later years are closed, reopen them first, beginning with the latest.',
    'yearEndsAt',
  ],
  YEAR_CHANGE_PENDING: [
    'A proposal to close or reopen a year waits for a decision. Ask another person to approve or reject it first.',
    'ASK_SOMEBODY',
  ],
  CATEGORY_EXISTS: ['There is a category with this name already. Choose another name.', 'name'],
  TOO_MANY_CATEGORIES: 'A book can name {most} categories at most. Rename one that has no entries.',
  BANK_ACCOUNT_EXISTS: ['There is a bank account with this name already. Choose another name.', 'name'],
  TOO_MANY_BANK_ACCOUNTS: 'A book can add {most} bank accounts at most. Rename one that has no entries.',
} as const satisfies RefusalTable;

export const refusal = refusalsWith(yearRefusals);
