// Checks that an outgoing payment is "covered". It is covered if the book owes the party the money, if it is an
// advance, or if it is a cost of the book itself. A consortium's officers have a limit for advances and costs.
// An item's `left` is the part that was not reversed, and `open` is the part of `left` that is not matched.
import { money, subtractMoney, type Money } from '@jointly/kernel';
import { spendingRefusal } from '../../book-owner/spending';
import { refusal } from '../../framework/refusals';
import type { Party, WholeAction } from '../events/schemas';
import { findItem, isOfAction, type AccountState } from '../state/account';
import { totalAdvanced, freeCredit } from '../state/balances';
import type { AccountRule, PartyLookups } from './account-command';
import type { PaymentInput } from './entries';
import { settledForeignAmount } from './foreign-payment';
import { withoutReplaced } from './replacing';

/** Refuses an outgoing payment that is not covered. Money that came in is always accepted. */
export const isCovered: AccountRule<PaymentInput> = ({ data, now }, state, known) => {
  if (data.direction === 'IN') return undefined;
  const amount = settledForeignAmount(withoutReplaced(state, data, now), data) ?? data.amount;
  return coverRefusal(state, { ...data, amount, action: data.advanceFor }, known);
};

interface PaidOut {
  readonly amount: Money;
  readonly party: Party;
  readonly payer?: Party | undefined;
  /** The wrong entry that it corrects. */
  readonly replaces?: string | undefined;
  /** The joint action of the advance. */
  readonly action?: WholeAction | undefined;
}

/**
 * The refusal for a payment to a party that is neither owed to it nor allowed as an advance or as a cost of the book
 * itself.
 */
export function coverRefusal(
  state: AccountState,
  { amount, party, payer, action, replaces }: PaidOut,
  known: PartyLookups,
) {
  const replacedItem = findItem(state, replaces);
  const replacedPayout = replacedItem && replacedItem.minor > 0 ? replacedItem : undefined;
  if (action) {
    const replacedAdvance = replacedPayout && isOfAction(replacedPayout, action) ? replacedPayout.left : 0;
    const advancedToParty = totalAdvanced(state, action) - replacedAdvance;
    const total = advancedToParty + advancedToOthers(known, party) + amount.minor;
    // Only consortia have a limit for advances.
    return spendingRefusal(known, { on: action.id, total: money(total, amount.currency) });
  }
  // What a wrong payment had settled is owed again.
  const owedAgain = replacedPayout ? replacedPayout.left - replacedPayout.open : 0;
  const owedToParty = state.status === 'OPEN' ? Math.max(0, freeCredit(state, payer) + owedAgain) : 0;
  const credit = money(owedToParty, amount.currency);
  if (amount.minor <= credit.minor) return undefined;
  // On the book's own account, what exceeds the credit is a cost of the book.
  return party.kind === 'BOOK'
    ? spendingRefusal(known, { total: subtractMoney(amount, credit) })
    : refusal('ABOVE_CREDIT', { credit });
}

/**
 * Adds up the advances that other parties got for the same joint action. `takings` are the totals that each party paid
 * for that joint action. A total is below zero if the book paid the party.
 */
function advancedToOthers({ pool }: PartyLookups, { id }: Party): number {
  if (pool?.state.status !== 'OPEN') return 0;
  const advances = pool.state.takings.filter(
    ({ of, party, minor }) => of === 'advance' && party.id !== id && minor < 0,
  );
  return advances.reduce((sum, { minor }) => sum - minor, 0);
}
