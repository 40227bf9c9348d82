// Officers enter payments. Each has an effect once a second person confirms it.
import { Type } from '@sinclair/typebox';
import {
  accept,
  money,
  moneySchema,
  named,
  newIdOf,
  optional,
  described,
  subtractMoney,
  enumSchema,
  type Money,
  type Refusal,
} from '@jointly/kernel';
import { evidenceSchema } from '../../parts/evidence';
import { requireExisting } from '../../framework/existing';
import { bookOfCommand } from '../../framework/lookups';
import { spendingRefusal } from '../../book-owner/spending';
import type { AssociationState } from '../../parties/association/state';
import { refusal, noSuch } from '../../framework/refusals';
import { idSchema, instantSchema, nameSchema, objectSchema } from '../../framework/schemas';
import { bookOf } from '../../framework/streams';
import { takingUp } from '../notices/taking-up';
import type { Action, Party } from '../events';
import { advancedFor, freeCredit } from '../state/balances';
import type { AccountState, Item } from '../state/account';
import { fitsForeignBill, foreignFields, settledAmountOf } from './foreign-payment';
import { hasTermsOfLoan, loanFields } from './loan';
import { accountCommand, paidPartySchema, whoseIn, type AccountRule, type PartyLookups } from './account-command';

/** The id of the item that this command enters. */
export const newItemId = newIdOf('item');

export const paymentDirectionSchema = enumSchema('PaymentDirection', 'The direction of the money.', {
  IN: 'To the association: a member pays what it owes, or a supplier refunds.',
  OUT: 'From the association: it pays a supplier, or a member’s credit.',
});

/** Where a book keeps its money. */
const tillSchema = enumSchema('Till', 'Where money is kept.', {
  BANK: 'In the bank.',
  CASH: 'In the cash box.',
  MOBILE: 'In a mobile money account.',
  TAX: 'Nowhere. The amount was withheld and is owed to the tax office.',
});

/** The kind of joint action that an advance is for. Events name a kind by the category of its stream. */
const advancedKindSchema = {
  ...idSchema,
  pattern: '^(bulkPurchase|orderRound|sharedAsset|jointSale|campaign|consortium)$',
  must: 'be bulkPurchase, orderRound, sharedAsset, jointSale, campaign or consortium',
};

export const jointActionSchema = named(
  'JointActionReference',
  'A joint action, by its kind and its id.',
  objectSchema({
    kind: described(
      advancedKindSchema,
      'Its kind: bulkPurchase, orderRound, sharedAsset, jointSale, campaign or consortium.',
    ),
    id: described(idSchema, 'An opaque id that never changes.'),
  }),
);

/** In minor units. It keeps the sums of an account exact. */
const largestAmount = 1e14;

export function amountRefusal(association: AssociationState, amount: Money): Refusal | undefined {
  const { currency } = requireExisting(association);
  if (amount.currency !== currency) return refusal('WRONG_CURRENCY', { currency });
  if (amount.minor <= 0) return refusal('AMOUNT_NOT_POSITIVE');
  return amount.minor <= largestAmount ? undefined : refusal('AMOUNT_TOO_LARGE');
}

const isValidAmount: AccountRule<{ readonly amount: Money }> = ({ data }, _state, { association }) =>
  amountRefusal(association.state, data.amount);

const isPaidAlready: AccountRule<{ readonly paidAt: string }> = ({ data, now }) =>
  data.paidAt <= now ? undefined : refusal('OCCURRED_IN_THE_FUTURE', { field: 'paidAt' });

interface Paying {
  readonly direction: 'IN' | 'OUT';
  readonly amount: Money;
  readonly foreignAmount?: Money;
  readonly obligationId?: string;
  readonly furtherObligationIds?: readonly string[];
  readonly advanceFor?: Pick<Action, 'kind' | 'id'>;
  readonly payer?: Party;
}

const isMeantForAnObligation: AccountRule<Paying> = ({ data }, state) => {
  const { obligationId, furtherObligationIds: further = [], direction, payer } = data;
  const notFound = noSuch('obligation', 'obligationId');
  // Somebody else can pay only for a certain obligation.
  if (obligationId === undefined) return (payer && direction === 'IN') || further.length > 0 ? notFound : undefined;
  if (!isPaidBy(direction, itemIn(state, obligationId))) return notFound;
  const areOwed = further.every((id) => isPaidBy(direction, itemIn(state, id)));
  return areOwed ? undefined : noSuch('obligation', 'furtherObligationIds');
};

function isPaidBy(direction: Paying['direction'], item: Item | undefined): boolean {
  const { kind, undoes, minor = 0 } = item ?? {};
  // Above zero, the party owes the amount. Below zero, the association owes it.
  const owedDirection = minor > 0 ? 'IN' : 'OUT';
  // A party can also owe a payment that it received: of a bill that was voided, or because its own payment bounced.
  const isDebt = kind === 'OBLIGATION' || (kind === 'PAYMENT' && minor > 0);
  return isDebt && undoes === undefined && direction === owedDirection;
}

/**
 * An advance becomes free when its joint action ends, in the book of that joint action. In another book, or without a
 * joint action, it would never become free.
 */
const isForActionInSameBook: AccountRule<Paying> = ({ data }, _state, { advanced }) =>
  advanced && (advanced.state.status === 'ABSENT' || bookOf(data.advanceFor!.id) !== bookOfCommand(data))
    ? noSuch('joint action in this book', 'advanceFor')
    : undefined;

export const itemIn = (state: AccountState, id: string): Item | undefined =>
  state.status === 'OPEN' ? state.items.get(id) : undefined;

/** Money that came in is always accepted. */
const isCovered: AccountRule<Paying> = ({ data }, state, known) =>
  data.direction === 'IN'
    ? undefined
    : coverRefusal(
        state,
        { ...data, amount: settledAmountOf(state, data) ?? data.amount, action: data.advanceFor },
        known,
      );

interface PaidOut {
  readonly amount: Money;
  readonly party: Party;
  readonly payer?: Party | undefined;
  /** The joint action of the advance. */
  readonly action?: Pick<Action, 'kind' | 'id'> | undefined;
}

/**
 * The refusal for a payment to a party that is neither owed to it nor allowed as an advance or as a cost of the book
 * itself.
 */
export function coverRefusal(state: AccountState, { amount, party, payer, action }: PaidOut, known: PartyLookups) {
  if (action) {
    const total = money(advancedFor(state, action) + advancedToOthers(known, party) + amount.minor, amount.currency);
    // Only consortia have a limit for this.
    return spendingRefusal(known, { on: action.id, total });
  }
  const credit = money(state.status === 'OPEN' ? Math.max(0, freeCredit(state, payer)) : 0, amount.currency);
  if (amount.minor <= credit.minor) return undefined;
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
  const others = pool.state.takings.filter(({ of, party, minor }) => of === 'advance' && party.id !== id && minor < 0);
  return others.reduce((sum, { minor }) => sum - minor, 0);
}

export const EnterPayment = accountCommand({
  type: 'EnterPayment',
  description:
    'A treasurer or coordinator enters a payment that was received, or orders a payment. It counts once another person confirms it.',
  fields: {
    direction: paymentDirectionSchema,
    amount: described(moneySchema, 'The sum of money, with the decimals of its currency.'),
    through: optional(tillSchema, 'The account of the money. Absent for the bank.'),
    paidAt: described(instantSchema, 'When the payment was made or ordered.'),
    reference: described(nameSchema, 'The payment’s reference, as on the bank statement.'),
    evidence: optional(
      evidenceSchema,
      'The bank statement or receipt. Without it, a member’s payment counts for its reliability as made 7 days before its entry at the earliest.',
    ),
    obligationId: optional(idSchema, 'The item that it pays. Absent for the item that is due first.'),
    furtherObligationIds: optional(
      Type.Array(idSchema, { maxItems: 50 }),
      'For one payment of several items: those that it pays after `obligationId`, in this order.',
    ),
    ...foreignFields,
    payer: optional(
      paidPartySchema,
      'Who pays for the party, such as its guarantor. Requires `obligationId`, which then counts as paid but not as kept. The payer gets back what is not needed.',
    ),
    advanceFor: optional(
      jointActionSchema,
      'The joint action that this is a deposit or an advance for. It pays nothing else until the party’s part of that joint action is settled. A consortium, if it lends this amount to the party.',
    ),
    ...loanFields,
  },
  rules: [
    isValidAmount,
    isPaidAlready,
    isForActionInSameBook,
    isMeantForAnObligation,
    hasTermsOfLoan,
    fitsForeignBill,
    isCovered,
  ],
  decide: ({ id, now, data }, state) => {
    const { obligationId: meantFor, furtherObligationIds: alsoFor = [], advanceFor: action, ...paid } = data;
    const { direction, amount, through = 'BANK', ...payment } = paid;
    const settledAmount = settledAmountOf(state, data);
    // An item is below zero if it is in the party's favour.
    const minor = direction === 'IN' ? -amount.minor : amount.minor;
    const entered = {
      ...payment,
      ...whoseIn(data),
      partyId: payment.party.id,
      itemId: newItemId(id),
      kind: 'PAYMENT' as const,
      amount: money(minor, amount.currency),
      ...(through !== 'BANK' && { against: through.toLowerCase() }),
      ...(meantFor !== undefined && { meantFor }),
      ...(alsoFor.length > 0 && { alsoFor }),
      ...(settledAmount && { settledAmount }),
      ...takingUp(data, state, now),
      // A `bound` payment is reserved for its joint action.
      ...(action && { action, bound: true as const }),
    };
    return accept({ type: 'ItemEntered', data: entered });
  },
});
