// What is still owed: in a whole book, or by single enterprises.
import { described, later, money, moneySchema } from '@jointly/kernel';
import {
  accounts,
  associationShape,
  directory,
  itemShape,
  defineDocument,
  enterpriseShape,
} from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { flatMapAsync, mapValues, sortBy } from 'es-toolkit';
import { badInput } from '../../core/http/fault';
import { defineField } from '../../core/fields/define-field';
import { upToPage, type ListPage } from '../../core/lists/paging';
import { requireAssociation } from '../../core/queries/states';
import { association } from '../parties/association.fields';
import { BookStateArgs, toStoredBook } from './book.args';
import { requireBookkeeper } from './book-rights';
import { itemAt, withoutSharedText, type Item } from './item.queries';

/** The items that were open at a time, for people who keep the accounts. @throws Fault FORBIDDEN */
export const openItems = defineField('Query', 'openItems', {
  description: 'The open items at any date, the earliest due date first. Give `asOf` or `periodEndsAt`, not both.',
  pageSize: 500,
  type: [itemShape],
  args: BookStateArgs,
  waitsFor: [accounts],
  async answer(viewer, { asOf, periodEndsAt, book, ...page }: BookStateArgs & ListPage, models): Promise<Item[]> {
    await requireBookkeeper(viewer, book);
    if (asOf && periodEndsAt) throw badInput('Give either asOf or periodEndsAt, not both.');
    const moment = periodEndsAt ?? asOf ?? models.clock.now();
    const years = models.accounts.yearsOfBook(toStoredBook(book));
    const limit = upToPage(page).first;
    // `periodEndsAt` goes by accounting dates, and `asOf` by the time of recording.
    const items = await (periodEndsAt ? years.openBefore(moment, limit) : years.openAt(moment, limit));
    // A bill that is due on a period's last day is not overdue in that period.
    return items.map(await itemAt(periodEndsAt ? later(periodEndsAt, -1) : moment, models));
  },
});

/** What these enterprises owe in all books, the earliest due date first. */
export async function listOpenBills(parties: readonly string[], models: ReadModels) {
  const unsettledItems = await flatMapAsync(parties, (party) => models.accounts.itemsOfParty(party, { isOpen: 1 }));
  const owedItems = unsettledItems.filter(({ inFavourOf }) => inFavourOf === 'ASSOCIATION');
  return sortBy(owedItems, [({ dueAt }) => dueAt ?? '']);
}

export const loadBills = async (parties: readonly string[], models: ReadModels): Promise<Item[]> =>
  (await listOpenBills(parties, models)).map(withoutSharedText).map(await itemAt(models.clock.now(), models));

export const myObligations = defineField('Query', 'myObligations', {
  description: 'What the viewer’s enterprises owe, the earliest due date first.',
  type: [itemShape],
  waitsFor: [accounts, directory],
  answer: async (viewer, _args, models) => loadBills(await viewer.ownEnterprises(), models),
});

export const bills = defineField(enterpriseShape, 'bills', {
  description:
    'What it has to pay, to the association and to consortia, the earliest due date first. Only for coordinators, treasurers and its delegates.',
  type: [itemShape],
  nullable: true,
  cost: 100,
  waitsFor: [accounts],
  answer: async (viewer, { id }, models) => ((await viewer.sees(id)) ? loadBills([id], models) : null),
});

export const payTo = defineField(itemShape, 'payTo', {
  description:
    'For what is owed to the association: the account to pay to, with `paymentReference`. Null for a consortium’s bill, and while members pay in cash.',
  type: associationShape.properties.paymentAccount,
  nullable: true,
  async resolve({ paymentReference, bookId }: Item, { ask }) {
    // Only a debt has a payment reference, and only an item of a consortium has a `bookId`.
    const isOwedToAssociation = paymentReference && !bookId;
    if (!isOwedToAssociation) return null;
    const { paymentAccount } = await ask(association, {});
    return paymentAccount;
  },
});

export const owedShape = defineDocument('Owed', 'What a member owes in one book.', {
  open: described(moneySchema, 'The open amounts of all its bills, also of disputed ones. Its credit is not deducted.'),
  overdue: described(moneySchema, 'The part that is overdue and not disputed.'),
  disputed: described(moneySchema, 'The part that is in an open dispute.'),
  credit: described(moneySchema, 'What it is owed: the balance of its account if that is in its favour, or else zero.'),
});

/** What an enterprise owes to the association's own book. Null for viewers who may not see its account. */
export const owedBy = defineField(enterpriseShape, 'owed', {
  description: 'What it owes the association now. Only for coordinators, treasurers and its delegates.',
  type: owedShape,
  nullable: true,
  waitsFor: [accounts, directory],
  async answer(viewer, { id }, models) {
    if (!(await viewer.sees(id))) return null;
    const [debts] = await models.accounts.owed(models.clock.now(), id);
    const { open = 0, overdue = 0, disputed = 0 } = debts ?? {};
    const { currency } = await requireAssociation(models);
    const credit = await models.accounts.credit(id);
    return mapValues({ open, overdue, disputed, credit }, (minor) => money(minor, currency));
  },
});
