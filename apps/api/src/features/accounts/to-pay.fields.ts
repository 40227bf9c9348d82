// The field `amountsToPay`: the amount, the reference and the bank account with which a member pays all its bills at
// once.
import { Type } from '@sinclair/typebox';
import { mapAsync, sumBy } from 'es-toolkit';
import { makeMemberReference } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { described, groupBy, instantSchema, money, moneySchema, nullable, orThrow, readIban } from '@jointly/kernel';
import {
  accounts,
  associationShape,
  defineDocument,
  directory,
  enterpriseShape,
  findDeadline,
  itemShape,
} from '@jointly/read-models';
import { defineCacheId } from '../../core/fields/cache-id';
import { defineField } from '../../core/fields/define-field';
import { writeEpcCode } from './epc-code';
import type { Item } from './item.queries';
import { isLaterInstalment } from './later-instalments';
import { loadRemainders } from './left-to-enter';
import { loadBills, owedShape } from './open-items.fields';

const toPayShape = defineDocument('AmountToPay', 'One payment for all of a member’s bills in a book.', {
  bookId: itemShape.properties.bookId,
  amount: described(
    moneySchema,
    'What is owed, without disputed bills, later instalments and `entered`. It can be zero.',
  ),
  owed: described(owedShape, 'The totals of the open bills.'),
  entered: described(moneySchema, 'What entries that await approval will settle of the undisputed bills.'),
  dueAt: nullable(instantSchema, 'When the first part of `amount` is due.'),
  reference: described(
    Type.String(),
    'Identifies the member and the book on a bank statement. It never changes. It goes into the message of a transfer.',
  ),
  account: associationShape.properties.paymentAccount,
  iban: nullable(Type.String(), 'The account’s number without spaces, if it is a valid IBAN.'),
  epcCode: nullable(
    Type.String(),
    'The text of an EPC QR code, to draw at level M. It needs euros and an IBAN in the EEA.',
  ),
});

export const toPayId = defineCacheId(toPayShape, 'part', ({ partyId, bookId }: Item) => [partyId, `toPay ${bookId}`]);

/**
 * Adds up a member's open bills in one book, which are sorted by due date. With bills of 100 and 50, a disputed one of
 * 30 and a payment of 40 that awaits approval, `owed.open` is 180, `entered` is 40 and `amount` is 110.
 */
async function describeAmountToPay(bills: readonly Item[], models: ReadModels) {
  const { bookId, partyId, amount: billed } = orThrow(bills[0], 'the first bill of a book');
  // A bill's remainder is what stays open once the waiting entries are approved.
  const remainders = await loadRemainders({ bookId, partyId }, models);
  const getRemainder = ({ id, open }: Item) => remainders.get(id)?.minor ?? open.minor;
  const addUp = (items: readonly Item[], getMinor = ({ open }: Item) => open.minor) =>
    money(sumBy(items, getMinor), billed.currency);
  const undisputed = bills.filter(({ disputeId }) => !disputeId);
  const unpaid = undisputed.filter((bill) => getRemainder(bill) > 0);
  // The unpaid bills with the earliest due date are always asked for, even if they are later instalments.
  const dueNext = unpaid.filter(
    (bill) => bill.dueAt === unpaid[0]?.dueAt || !isLaterInstalment(bill, models.clock.now()),
  );
  const amount = addUp(dueNext, getRemainder);
  const reference = makeMemberReference(partyId, bookId);
  const account = bookId ? null : (await models.directory.association())?.paymentAccount;
  return {
    partyId,
    bookId,
    amount,
    owed: {
      open: addUp(bills),
      overdue: addUp(
        undisputed.filter(({ standing }) => standing === 'OVERDUE'),
        ({ overduePart, open }) => (overduePart ?? open).minor,
      ),
      disputed: addUp(bills.filter(({ disputeId }) => disputeId)),
      credit: money(await models.accounts.credit(partyId, bookId), billed.currency),
    },
    entered: addUp(undisputed, (bill) => bill.open.minor - getRemainder(bill)),
    dueAt: dueNext.flatMap((bill) => findDeadline(bill) ?? []).toSorted()[0],
    reference,
    ...(account && { account, iban: readIban(account.number), epcCode: writeEpcCode(account, amount, reference) }),
  };
}

export const amountsToPay = defineField(enterpriseShape, 'amountsToPay', {
  description:
    'One payment for each book in which it has `bills`. Only for coordinators, treasurers and its delegates.',
  type: [toPayShape],
  nullable: true,
  cost: 100,
  waitsFor: [accounts, directory],
  async answer(viewer, { id }, models) {
    if (!(await viewer.sees(id))) return null;
    const billsByBook = groupBy(await loadBills([id], models), ({ bookId }) => bookId ?? '');
    return mapAsync([...billsByBook.values()], (bills) => describeAmountToPay(bills, models));
  },
});
