// The fields and rules that all entries share. An entry is a payment, write-off, transfer or reversal that a person
// types in, and that counts once a second person confirms it.
import { defineIdKind, optional, type Money, type Refusal, type Policy, type Instant } from '@jointly/kernel';
import type { AssociationLookups } from '../../authority';
import { requireExisting } from '../../framework/existing';
import { refusal } from '../../framework/refusals';
import { reasonSchema } from '../../framework/schemas';
import type { AssociationState } from '../../party-states/association/state';
import type { Party, WholeAction } from '../events/schemas';

export interface OnItem {
  readonly itemId: string;
}

/** The id of the item that this command enters. */
export const newItemId = defineIdKind('item');

/** What a person changed in the bank statement that an entry is from. The second person sees it. */
export const statementFields = {
  correctedFrom: optional(reasonSchema, 'For a row of a bank statement that somebody corrected: what the row says.'),
  leftOutRows: optional(reasonSchema, 'The rows of the bank statement that somebody left out, such as "7, 12".'),
};

/** The largest amount of an entry, in minor units. The limit keeps the sums of an account exact. */
const largestAmount = 1e14;

export function entryAmountRefusal(association: AssociationState, amount: Money): Refusal | undefined {
  const { currency } = requireExisting(association);
  if (amount.currency !== currency) return refusal('WRONG_CURRENCY', { currency });
  if (amount.minor <= 0) return refusal('AMOUNT_NOT_POSITIVE');
  return amount.minor <= largestAmount ? undefined : refusal('AMOUNT_TOO_LARGE');
}

export const isValidAmount: Policy<{ readonly amount: Money }, unknown, AssociationLookups> = (
  { data },
  _state,
  { association },
) => entryAmountRefusal(association.state, data.amount);

export const isPaidAlready: Policy<{ readonly paidAt: Instant }, unknown, unknown> = ({ data, now }) =>
  data.paidAt <= now ? undefined : refusal('OCCURRED_IN_THE_FUTURE', { field: 'paidAt' });

/** The part of the input of `EnterPayment` that its rules read. */
export interface PaymentInput {
  readonly party: Party;
  readonly direction: 'IN' | 'OUT';
  readonly amount: Money;
  readonly foreignAmount?: Money;
  readonly obligationId?: string;
  readonly furtherObligationIds?: readonly string[];
  readonly advanceFor?: WholeAction;
  readonly payer?: Party;
  readonly paidAt: Instant;
  readonly evidence?: object;
  readonly replaces?: string;
}
