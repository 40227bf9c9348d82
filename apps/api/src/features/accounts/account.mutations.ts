import {
  AddPaymentEvidence,
  DismissPaymentNotice,
  EnterExpense,
  EnterIncome,
  EnterIncomeOrExpense,
  EnterTransfer,
  newItemId,
  ReportPayment,
  ReverseItem,
  WithdrawPaymentNotice,
  WriteOff,
  associationBook,
  type Evidence,
} from '@jointly/domain';
import { asSignedList } from '@jointly/papers';
import { itemShape } from '@jointly/read-models';
import { mutation } from '../../core/commands/mutation';
import type { PayloadField } from '../../core/commands/payload';
import type { Part } from '../../core/commands/parts';
import { enterPayments } from './enter-payments.mutations';
import { changedItems } from './item.queries';

const itemsField: PayloadField = {
  field: 'items',
  type: itemShape,
  listDescription: 'The new item, and all items of the account whose open amounts changed.',
  read: ({ command: changedBy }, ask) => ask(changedItems, { changedBy }),
};

const returns = [itemsField];
/** The payload returns the id of the new item as `itemId`. */
const creates = ['itemId', newItemId] as const;

/** Clients name only the item. The server looks up the fields in `follows`, which say on which account it is. */
const itemPart: Part = {
  field: 'itemId',
  follows: ['party', 'book'],
  entity: itemShape,
  fieldsFromEvent: true,
  // People can work out the ids of other members' charges, and must not learn which of them exist. So a command about a
  // hidden or an unknown charge is sent to the association's own account, which refuses both in the same way.
  ifUnknown: { party: { kind: 'BOOK', id: associationBook } },
};

const noticeOptions = {
  returns: [{ ...itemsField, listDescription: 'The bill, with its `paymentNotice`.' }],
  part: itemPart,
};

/**
 * The mutations on accounts. One person enters an entry, and another decides on it. A member's notice that it has paid
 * is no entry, and books nothing.
 */
export const accountMutations = [
  enterPayments,
  mutation(EnterTransfer, { returns, creates }),
  mutation(EnterIncomeOrExpense, { returns, creates }),
  mutation(EnterIncome, { returns, creates }),
  mutation(EnterExpense, { returns, creates }),
  mutation(WriteOff, { returns, creates, part: itemPart }),
  mutation(ReverseItem, { returns, creates, part: itemPart }),
  mutation(AddPaymentEvidence, {
    returns: [{ ...itemsField, listDescription: 'The payment, as `accountItems` lists it.' }],
    part: itemPart,
    // The evidence may be a bank statement that shows what others paid. `asSignedList` marks it, so that members can't
    // open it.
    handle: ({ send }, data) =>
      send(AddPaymentEvidence, { ...data, evidence: asSignedList(data['evidence'] as Evidence) }),
  }),
  mutation(ReportPayment, noticeOptions),
  mutation(WithdrawPaymentNotice, noticeOptions),
  mutation(DismissPaymentNotice, noticeOptions),
];
