// A book pays a party only what it owes it, an advance, or a cost of the book itself.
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

/** Money that came in is always accepted. */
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
  const wrong = findItem(state, replaces);
  const wrongPayout = wrong && wrong.minor > 0 ? wrong : undefined;
  if (action) {
    const replacedAdvance = wrongPayout && isOfAction(wrongPayout, action) ? wrongPayout.left : 0;
    const total = totalAdvanced(state, action) - replacedAdvance + advancedToOthers(known, party) + amount.minor;
    // Only consortia have a limit for this.
    return spendingRefusal(known, { on: action.id, total: money(total, amount.currency) });
  }
  // What a wrong payment had settled is owed again.
  const owedAgain = wrongPayout ? wrongPayout.left - wrongPayout.open : 0;
  const owedToParty = state.status === 'OPEN' ? Math.max(0, freeCredit(state, payer) + owedAgain) : 0;
  const credit = money(owedToParty, amount.currency);
  if (amount.minor <= credit.minor) return undefined;
  // On the book's own account, what exceeds the credit is a cost of the book.
  return party.kind === 'BOOK'
    ? spendingRefusal(known, { total: subtractMoney(amount, credit) })
    : refusal('ABOVE_CREDIT', { credit });
}

/**
 * Advances to other parties for the same joint action. `pool` has the totals that each party paid for it (`takings`).
 * `minor` is below zero if the association paid the party.
 */
function advancedToOthers({ pool }: PartyLookups, { id }: Party): number {
  if (pool?.state.status !== 'OPEN') return 0;
  const advances = pool.state.takings.filter(
    ({ of, party, minor }) => of === 'advance' && party.id !== id && minor < 0,
  );
  return advances.reduce((sum, { minor }) => sum - minor, 0);
}
