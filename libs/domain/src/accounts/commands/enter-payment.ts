// Officers enter payments. Each has an effect once a second person confirms it.
import { Type } from '@sinclair/typebox';
import { omit } from 'es-toolkit';
import {
  accept,
  ifSet,
  listKindsWhere,
  money,
  moneySchema,
  named,
  optional,
  described,
  enumSchema,
  type ActionRefKind,
} from '@jointly/kernel';
import { bookOfCommand } from '../../framework/lookups';
import { noSuch } from '../../framework/refusals';
import { idSchema, instantSchema, listSchema, nameSchema, objectSchema } from '../../framework/schemas';
import { bookOf } from '../../framework/streams';
import { evidenceSchema } from '../../parts/evidence';
import { moneyPlaceSchema } from '../chart';
import { ItemEntered } from '../events';
import { fieldsFromNotices } from '../notices/taking-up';
import { findItem, type Item } from '../state/account';
import type { CategoryLookups } from '../years/categories';
import {
  accountCommand,
  isNotOwnAccount,
  paidPartySchema,
  partyAndBook,
  withPartyAndBanks,
  type AccountRule,
  type PartyLookups,
} from './account-command';
import { isCovered } from './cover';
import { isValidAmount, isPaidAlready, newItemId, statementFields, type PaymentInput } from './entries';
import { fitsForeignBill, foreignFields, settledForeignAmount } from './foreign-payment';
import { hasTermsOfLoan, loanFields } from './loan';
import { listPaidBills, mostFurtherBills } from './paid-bills';
import {
  accountOfReplaced,
  canReplacePayment,
  formerPartyField,
  movedFromField,
  onceReplaced,
  replacesField,
  withoutReplaced,
} from './replacing';
import { accountOfPlace, bankAccountExists, bankAccountFor, bankNamesField } from '../years/bank-accounts';

export const paymentDirectionSchema = enumSchema('PaymentDirection', 'The direction of the money.', {
  IN: 'To the association: a member pays what it owes, or a supplier refunds.',
  OUT: 'From the association: it pays a supplier, or a member’s credit.',
});

/** Where a book keeps its money. */
const tillSchema = enumSchema('Till', 'Where money is kept.', {
  ...moneyPlaceSchema.words,
  TAX: 'Nowhere. The amount was withheld and is owed to the tax office.',
});

const advancedKinds = listKindsWhere({
  bulkPurchase: true,
  orderRound: true,
  sharedAsset: true,
  jointSale: true,
  campaign: true,
  consortium: true,
  recordedAction: false,
});
const advancedKindsText = `${advancedKinds.slice(0, -1).join(', ')} or ${advancedKinds.at(-1)}`;

/** The kind of joint action that an advance is for. Events name a kind by the category of its stream. */
const advancedKindSchema = Type.Unsafe<ActionRefKind>({
  ...idSchema,
  pattern: `^(${advancedKinds.join('|')})$`,
  must: `be ${advancedKindsText}`,
});

export const jointActionSchema = named(
  'JointActionReference',
  'A joint action, by its kind and its id.',
  objectSchema({
    kind: described(advancedKindSchema, `Its kind: ${advancedKindsText}.`),
    id: described(idSchema, 'An opaque id that never changes.'),
  }),
);

const namesPayableItems: AccountRule<PaymentInput> = ({ data }, state) => {
  const { obligationId, furtherObligationIds: furtherIds = [], direction, payer } = data;
  const notFound = noSuch('obligation', 'obligationId');
  if (obligationId === undefined) {
    // Somebody else can pay only for a certain obligation, and further obligations need a first one.
    const needsObligation = (payer !== undefined && direction === 'IN') || furtherIds.length > 0;
    return needsObligation ? notFound : undefined;
  }
  if (!canBePaid(direction, findItem(state, obligationId))) return notFound;
  const areOwed = furtherIds.every((id) => canBePaid(direction, findItem(state, id)));
  return areOwed ? undefined : noSuch('obligation', 'furtherObligationIds');
};

function canBePaid(direction: PaymentInput['direction'], item: Item | undefined): boolean {
  if (!item) return false;
  const { kind, undoes, minor } = item;
  // Above zero, the party owes the amount. Below zero, the association owes it.
  const owedDirection = minor > 0 ? 'IN' : 'OUT';
  // A party can also owe a payment that it received: of a bill that was voided, or because its own payment bounced.
  const isDebt = kind === 'OBLIGATION' || (kind === 'PAYMENT' && minor > 0);
  return isDebt && undoes === undefined && direction === owedDirection;
}

/**
 * Refuses an advance whose joint action does not exist or belongs to another book. An advance is reserved until its
 * joint action ends, and is then released only in the book of that joint action. Elsewhere it would stay reserved.
 */
const isForActionInSameBook: AccountRule<PaymentInput> = ({ data }, _state, { advanced }) => {
  if (!data.advanceFor || !advanced) return undefined;
  const isInThisBook = advanced.state.status !== 'ABSENT' && bookOf(data.advanceFor.id) === bookOfCommand(data);
  return isInThisBook ? undefined : noSuch('joint action in this book', 'advanceFor');
};

const paymentFields = {
  direction: paymentDirectionSchema,
  amount: described(moneySchema, 'The sum of money, with the decimals of its currency.'),
  through: optional(tillSchema, 'The account of the money. Absent for the bank.'),
  bankAccount: bankAccountFor('through'),
  paidAt: described(instantSchema, 'When the payment was made or ordered.'),
  reference: described(nameSchema, 'The payment’s reference, as on the bank statement.'),
  isPartOfRow: optional(
    Type.Boolean(),
    'True for a part of a split row of a bank statement. Its `reference` may name other members, so only those who keep the book see it. The server sets it for the parts that it finds in `bankList`, and for the correction of a part.',
  ),
  evidence: optional(
    evidenceSchema,
    'The bank statement or receipt. Without it, a member’s payment counts for its reliability as made 7 days before its entry at the earliest.',
  ),
  obligationId: optional(
    idSchema,
    'Any bill of the debt that it pays. Absent for the bills whose payment references are in `reference`, or else for the item that is due first. A member’s payment goes on to the bills that were open on its day, then to written-off ones, and only then becomes credit.',
  ),
  furtherObligationIds: optional(
    listSchema(idSchema, mostFurtherBills),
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
  counterpart: ItemEntered.schema.properties.counterpart,
  ...replacesField,
  ...formerPartyField,
  ...loanFields,
  ...statementFields,
};

export const EnterPayment = accountCommand<typeof paymentFields, PartyLookups & CategoryLookups>({
  type: 'EnterPayment',
  description:
    'A treasurer or coordinator enters a payment that was received, or orders a payment. It counts once another person confirms it.',
  fields: paymentFields,
  foundByServer: ['formerParty'],
  lookups: withPartyAndBanks,
  rules: [
    isValidAmount,
    bankAccountExists,
    isPaidAlready,
    canReplacePayment,
    isForActionInSameBook,
    namesPayableItems,
    hasTermsOfLoan,
    onceReplaced(fitsForeignBill),
    isCovered,
  ],
  decide: (command, state, known) => {
    const { id, now, data } = command;
    const ownAccountRefusal = isNotOwnAccount(command, state, known);
    const isForOwnFirm = ownAccountRefusal !== undefined;
    const { advanceFor: action, isPartOfRow, ...paymentInput } = omit(data, ['obligationId', 'furtherObligationIds']);
    const { direction, amount, ...payment } = omit(paymentInput, ['formerParty', 'through', 'bankAccount']);
    const against = accountOfPlace(data);
    const [meantFor, ...alsoFor] = listPaidBills(withoutReplaced(state, data, now), data);
    const replacedItem = findItem(accountOfReplaced(state, known), data.replaces);
    const settledAmount = settledForeignAmount(withoutReplaced(state, data, now), data);
    // An item is below zero if it is in the party's favour.
    const minor = direction === 'IN' ? -amount.minor : amount.minor;
    const entry = {
      ...payment,
      ...partyAndBook(data),
      partyId: payment.party.id,
      itemId: newItemId(id),
      kind: 'PAYMENT' as const,
      amount: money(minor, amount.currency),
      ...(against !== 'bank' && { against }),
      ...ifSet({ meantFor }),
      ...(alsoFor.length > 0 && { alsoFor }),
      ...(isPartOfRow && { isPartOfRow: true as const }),
      ...ifSet({ settledAmount }),
      ...fieldsFromNotices(data, state, now, replacedItem),
      ...movedFromField(known, replacedItem),
      ...(isForOwnFirm && { needsTwoApprovals: true as const }),
      // A `bound` payment is reserved for its joint action.
      ...(action && { action, bound: true as const }),
    };
    return accept({ type: 'ItemEntered', data: { ...entry, ...bankNamesField(known, entry, replacedItem) } });
  },
});
