// Writes the opening lists of an archive, with which an association's books can begin on another installation. The
// association has one book, and so has each consortium. A list has the book's unpaid bills and credits ("open items").
// Other balances are noted in the file `not-imported`.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { sortBy, sumBy } from 'es-toolkit';
import { classOfAccount, isMoneyAccount } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { getOrAdd, later } from '@jointly/kernel';
import { wholeList, type ItemDocument } from '@jointly/read-models';
import type { SheetRow } from '@jointly/tables';
import { readTitles } from '../../financial-years/statement-names';
import type { ArchiveLists } from './lists';
import { listUnsharedSales, type UnsharedSale } from './proceeds';

const head = ['Name', 'Member number', 'Debit', 'Credit', 'Due date'];

/** An import takes 3,000 lines at most. This leaves room for the balances that are typed beside the file. */
const mostItems = 2_900;

/** A closure or a reopened bill can have given the member more time, also for a part of the bill. */
function divideByDeadline({ partyId, inFavourOf, open, dueAt, openAmounts }: ItemDocument) {
  const amounts = openAmounts?.length ? openAmounts : [{ minor: open.minor, dueAt }];
  return amounts.map((amount) => ({ partyId, inFavourOf, ...amount }));
}

/** The sellers' parts of a sale are due when the buyer's last open bill is. */
function listSellersItems({ id, shares }: UnsharedSale, openItems: readonly ItemDocument[]) {
  const buyersBills = openItems.filter(({ actionId, inFavourOf }) => actionId === id && inFavourOf === 'ASSOCIATION');
  const dueAt = sortBy(buyersBills, ['dueAt']).at(-1)?.dueAt;
  return shares.map(({ enterpriseId: partyId, amount: { minor } }) => ({
    partyId,
    inFavourOf: minor > 0 ? 'PARTY' : 'ASSOCIATION',
    minor: Math.abs(minor),
    dueAt,
  }));
}

const sumShares = ({ shares }: UnsharedSale): number => sumBy(shares, ({ amount }) => amount.minor);

interface Book {
  readonly id: string | null;
  readonly title: string;
  readonly sales: readonly UnsharedSale[];
}

export async function addOpeningLists(lists: ArchiveLists, models: ReadModels): Promise<void> {
  const { entries: consortia } = await models.consortia.consortia(wholeList);
  const books = [{ id: null, title: lists.association.name }, ...consortia];
  const unsharedSales = await listUnsharedSales(models);
  for (const [index, { id, title }] of books.entries()) {
    const sales = unsharedSales.filter(({ book }) => book === id);
    const name = id ? `consortium-${index}-opening-balances` : 'opening-balances';
    await lists.add(name, head, await listOpenItems({ id, title, sales }, lists, models), mostItems);
    await noteOtherAccounts({ id, title: `${title} (${name})`, sales }, lists, models);
    for (const sale of sales)
      lists.note('Pay the sellers only once the buyer has paid', `${title}: ${sale.title}`, sumShares(sale));
  }
}

/**
 * Returns the rows of a book, grouped by party. A party's rows must stay in one file: the import would refuse an equal
 * amount in a second file as a duplicate.
 */
async function listOpenItems({ id: book, title, sales }: Book, lists: ArchiveLists, models: ReadModels) {
  const rowsByParty = new Map<string, SheetRow[]>();
  const { entries: items } = await models.accounts.items(wholeList, { book, open: true });
  const sellersItems = sales.flatMap((sale) => listSellersItems(sale, items));
  for (const { partyId, inFavourOf, minor, dueAt } of [...items.flatMap(divideByDeadline), ...sellersItems]) {
    const party = lists.party(partyId);
    const isDebit = inFavourOf === 'ASSOCIATION';
    const sides = isDebit ? [lists.amount(minor), ''] : ['', lists.amount(minor)];
    // A bill is due at the first moment after its last day.
    const row = [...party, ...sides, dueAt && lists.day(later(dueAt, -1))];
    if (party[0]) getOrAdd(rowsByParty, partyId, () => []).push(row);
    else lists.note(isDebit ? 'Owed by no named party' : 'Owed to no named party', title, minor);
    await nextTurn();
  }
  const { entries: waiting } = await models.accounts.items(wholeList, { book, status: 'ENTERED' });
  for (const { partyId, kind, amount } of waiting)
    lists.note('Not approved', `${title}: ${kind}`, amount.minor, partyId);
  return [...rowsByParty.values()];
}

/**
 * Notes the balances that belong to no party. The treasurer types money, capital, loans and tax into the form of the
 * opening list. That form has no field for the others.
 */
async function noteOtherAccounts({ id: book, title, sales }: Book, lists: ArchiveLists, models: ReadModels) {
  const carried = new Map(sales.map((sale) => [`action:jointSale:${sale.id}`, sumShares(sale)]));
  for (const { account, balance } of await models.accounts.balances(book ? { book } : {})) {
    const rest = balance.minor + (carried.get(account) ?? 0);
    const accountClass = classOfAccount(account, rest);
    if (!rest || account.startsWith('party:') || ['INCOME', 'EXPENSE'].includes(accountClass)) continue;
    const hasFieldInForm = isMoneyAccount(account) || ['equity', 'loan', 'tax'].includes(account);
    const titles = await readTitles(account.split(':').slice(2), undefined, models);
    const details = [title, account, ...titles.values()].join(': ');
    // An overdraft and a tax refund are typed with a minus.
    const isDebit = hasFieldInForm ? isMoneyAccount(account) : accountClass === 'ASSET';
    const minor = isDebit ? rest : -rest;
    lists.note(hasFieldInForm ? 'Type into the opening list' : `Other ${accountClass.toLowerCase()}`, details, minor);
  }
}
