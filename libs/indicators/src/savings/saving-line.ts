import type { ActionRef, FactBody } from '@jointly/kernel';

/**
 * The latest known saving of one enterprise in one joint action, or in a part of it such as a booking. There is one
 * line for each stage, such as contracted or realised, and for each basis, which is the kind of price that it is
 * compared with. A line has the fields of the fact `saving` that stated it.
 */
export interface SavingLine extends Omit<Extract<FactBody, { fact: 'saving' }>, 'fact'> {
  readonly factId: string;
  readonly action: ActionRef;
}
