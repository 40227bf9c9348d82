import type { ActionRef, FactBody } from '@jointly/kernel';

/** The latest known saving of one enterprise in one action, or a part of it, at one stage and on one basis. */
export interface SavingLine extends Omit<Extract<FactBody, { fact: 'saving' }>, 'fact'> {
  readonly factId: string;
  readonly action: ActionRef;
}
