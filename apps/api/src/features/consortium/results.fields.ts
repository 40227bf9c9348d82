// What a consortium earned in a year, and what it did for its members.
import { buildSections, bookOf, instantSchema, momentBefore, type FinancialYear } from '@jointly/domain';
import { addUpResults, type ResultLine } from '@jointly/indicators';
import type { ReadModels } from '@jointly/installation';
import {
  described,
  groupBy,
  idsOf,
  money,
  moneySchema,
  nullable,
  type ActionRefKind,
  type Currency,
} from '@jointly/kernel';
import {
  loadBalancesBetween,
  consortia,
  consortiumShape,
  cutsOfYear,
  defineDocument,
  facts,
} from '@jointly/read-models';
import { mapAsync } from 'es-toolkit';
import { defineField } from '../../core/fields/define-field';
import { loadConsortium } from '../../core/queries/states';
import { keepsBook } from '../accounts/book-rights';
import { isYearWithin, readBook, waitsFor, type Book } from '../financial-years/book-years';
import { consortiumVisibility } from './consortium.fields';
import { exposesMember, listBilledIn } from '../../core/rights/small-groups';

const describeMembersTotal = (sentence: string) =>
  nullable(
    moneySchema,
    `${sentence} Those who don’t keep the book get null until the year has ended, and if a joint action had only one or two members.`,
  );

const yearShape = defineDocument('ConsortiumYear', 'The results of a consortium in one financial year.', {
  startsAt: described(instantSchema, 'The first moment of the year.'),
  endsAt: described(instantSchema, 'The first moment after the year.'),
  income: described(moneySchema, 'The total of its income, as in the annual statement.'),
  costs: described(moneySchema, 'The total of its expenses, as in the annual statement.'),
  profit: described(moneySchema, 'The income less the costs. Below zero for a loss.'),
  bought: describeMembersTotal('What members were billed in its purchases and order rounds.'),
  sold: describeMembersTotal('What members earned in its joint sales.'),
  membersSaved: describeMembersTotal('What members saved or gained in its joint actions, as in `results`.'),
});

/** Adds up what all members bought, sold and saved, from their result lines in the consortium's joint actions. */
function addUpForMembers(lines: readonly ResultLine[], currency: Currency) {
  const addUpAccount = (...kinds: ActionRefKind[]) =>
    addUpResults(
      lines.filter(({ action }) => kinds.includes(action.kind)),
      currency,
    ).account;
  return {
    bought: addUpAccount('bulkPurchase', 'orderRound')?.billed ?? money(0, currency),
    sold: addUpAccount('jointSale')?.earned ?? money(0, currency),
    membersSaved: addUpResults(lines, currency).membersSaved,
  };
}

/** Whether each joint action billed so many members that its total exposes none of them. */
function totalsHideMembersParts(lines: readonly ResultLine[], own: readonly string[]): boolean {
  const linesByAction = groupBy(lines, ({ action }) => action.id);
  return [...linesByAction.values()].every((actionLines) => !exposesMember(listBilledIn(actionLines), own));
}

interface BookReader {
  readonly isBookkeeper: boolean;
  readonly own: readonly string[];
}

async function readYear(book: Book, year: FinancialYear, { isBookkeeper, own }: BookReader, { results }: ReadModels) {
  const balances = await loadBalancesBetween(book, cutsOfYear(year, book.years));
  const { income, expenses, surplus } = buildSections(book, balances);
  // The consortium itself is a joint action with the same id as its book. It is left out of the members' totals.
  const actionIds = idsOf(await results.actions()).filter((id) => id !== book.id && bookOf(id) === book.id);
  const lines = await results.lines({ action: actionIds }, { period: { from: year.startsAt, until: year.endsAt } });
  const hasYearEnded = year.endsAt <= book.now;
  const showsMembersTotals = isBookkeeper || (hasYearEnded && totalsHideMembersParts(lines, own));
  const membersTotals = showsMembersTotals
    ? addUpForMembers(lines, book.currency)
    : { bought: null, sold: null, membersSaved: null };
  const { startsAt, endsAt } = year;
  return { startsAt, endsAt, income: income.total, costs: expenses.total, profit: surplus, ...membersTotals };
}

export const consortiumYears = defineField(consortiumShape, 'years', {
  description:
    'Its results in the present financial year, and then in the year before if it kept books then. Empty before its registration, and for those who may not see the shareholders. An auditor gets the last years that the permit covers.',
  type: [yearShape],
  cost: 500,
  waitsFor: [...waitsFor, consortia, facts],
  async answer(viewer, { id }, models) {
    const state = await loadConsortium(id, models);
    const isRegistered = state.status !== 'ABSENT' && Boolean(state.enterpriseId);
    if (!isRegistered) return [];
    const { all: seesBooks, own, audited } = await consortiumVisibility(viewer, id, models);
    if (!seesBooks && !audited) return [];
    const book = await readBook(id, models);
    const isBookkeeper = audited !== undefined || (await keepsBook(viewer, id));
    const until = audited && viewer.auditedUntil;
    const presentYear = book.yearAt(until ? momentBefore(until) : book.now);
    const years = [presentYear];
    const hasEarlierEntries = book.firstDate && book.firstDate < presentYear.startsAt;
    if (hasEarlierEntries) years.push(book.yearAt(momentBefore(presentYear.startsAt)));
    const period = { periodStartsAt: audited?.start ?? null, periodEndsAt: audited?.end ?? null };
    const permittedYears = years.filter((year) => isYearWithin(period, book, year));
    return mapAsync(permittedYears, (year) => readYear(book, year, { isBookkeeper, own }, models));
  },
});
