// What a treasurer should look at before a year is closed. None of it prevents the closing.
import { bookOf, isMoneyAccount } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { money, type Instant } from '@jointly/kernel';
import {
  wholeList,
  bulkPurchases,
  campaigns,
  cutsOfYear,
  orderRounds,
  unfinishedShape,
  type UnfinishedWork,
} from '@jointly/read-models';
import { sortBy, sum } from 'es-toolkit';
import { defineField } from '../../core/fields/define-field';
import { requireBook, waitsFor, yearEndingAt, type Book } from './book-years';
import { FinancialYearArgs } from './year.args';

/** Lists the amounts of all the book's invoices that await approval. Even a recent invoice may be dated in the year. */
async function listWaitingInvoiceAmounts({ id }: Book, models: ReadModels): Promise<number[]> {
  const { entries } = await models.proposals.open(wholeList);
  return entries
    .filter(({ kind, subjectId, roundId }) => kind === 'INVOICE' && bookOf(roundId ?? subjectId) === id)
    .map(({ amount }) => amount?.minor ?? 0);
}

/** Counts the purchases and order rounds of the year that were ordered, and whose costs are not in the books yet. */
async function countUnbilled({ id, queries }: Book, endsAt: Instant, models: ReadModels): Promise<number> {
  const phases = ['ORDERED', 'DELIVERING', 'SETTLING'] as const;
  const purchases = await models.bulkPurchases.actions(wholeList, { phases });
  const rounds = await models.orderRounds.rounds(wholeList, { phase: ['ORDERED', 'RECEIVED'] });
  const orderedActions = [
    ...purchases.entries.filter(({ openedAt }) => openedAt < endsAt),
    ...rounds.entries.filter(({ orderedAt }) => orderedAt !== null && orderedAt < endsAt),
  ];
  const invoicedActionIds = new Set(await queries.actionIds('INVOICE'));
  return orderedActions.filter((action) => bookOf(action.id) === id && !invoicedActionIds.has(action.id)).length;
}

/** The account of a joint action has a balance until its costs are shared out. Next year's fair rightly has one. */
async function listUnshared(balances: readonly [string, number][], endsAt: Instant, models: ReadModels) {
  const { entries } = await models.campaigns.campaigns(wholeList);
  const laterFairs = entries.filter(({ fair }) => fair && fair.heldAt >= endsAt);
  const accountsOfLaterFairs = new Set(laterFairs.map(({ id }) => `action:campaign:${id}`));
  return balances
    .filter(([account]) => account.startsWith('action:') && !accountsOfLaterFairs.has(account))
    .map(([account, minor]) => ({ actionId: account.replace(/.*:/, ''), minor: Math.abs(minor) }));
}

const orderOfKinds = Object.keys(unfinishedShape.properties.kind.words);

/** @throws Fault FORBIDDEN, BAD_USER_INPUT */
export const unfinishedWork = defineField('Query', 'unfinishedWork', {
  description: 'What to look at before a year is closed. None of it prevents the closing.',
  type: [unfinishedShape],
  args: FinancialYearArgs,
  cost: 500,
  waitsFor: [...waitsFor, bulkPurchases, campaigns, orderRounds],
  async answer(viewer, args, models): Promise<UnfinishedWork[]> {
    const book = await requireBook(viewer, args, models);
    const year = yearEndingAt(book, args.yearEndsAt);
    const summarize = (kind: UnfinishedWork['kind'], amounts: readonly number[], count = amounts.length) => ({
      kind,
      count,
      amount: money(sum(amounts), book.currency),
      actionIds: [],
    });
    const balances = [...(await book.queries.posted(cutsOfYear(year, book.years).closing))];
    const overdrawnAmounts = balances
      .filter(([account, minor]) => isMoneyAccount(account) && minor < 0)
      .map(([, minor]) => -minor);
    // The account `empties` has the deposits on returnable packaging that suppliers have yet to credit.
    const deposits = balances
      .filter(([account, minor]) => account === 'empties' && minor > 0)
      .map(([, minor]) => minor);
    const items = await book.queries.unfinishedItems(year.endsAt);
    const unshared = await listUnshared(balances, year.endsAt, models);
    const unsharedAmounts = unshared.map(({ minor }) => minor);
    const unfinishedEntries: UnfinishedWork[] = [
      ...items.map(({ kind, count, minor }) => summarize(kind, [minor], count)),
      summarize('UNAPPROVED_INVOICES', await listWaitingInvoiceAmounts(book, models)),
      { ...summarize('UNSHARED_COSTS', unsharedAmounts), actionIds: unshared.map(({ actionId }) => actionId) },
      summarize('NEGATIVE_MONEY', overdrawnAmounts),
      summarize('UNCREDITED_EMPTIES', deposits),
      { kind: 'UNINVOICED_ORDERS', count: await countUnbilled(book, year.endsAt, models), amount: null, actionIds: [] },
    ];
    return sortBy(unfinishedEntries, [({ kind }) => orderOfKinds.indexOf(kind)]).filter(({ count }) => count > 0);
  },
});
