// Finds the joint actions that a record may repeat. They are a warning for both officers, and refuse nothing.
// `terms` describes the record, and a "trade" is an existing record, order, invoice or the like. In both, `minor` is
// the total, and `goods` is the amount without costs and tax.
import { filterAsync, intersection, uniq, xor } from 'es-toolkit';
import type { ReadModels } from '@jointly/installation';
import type { Trade, TradeTerms } from '@jointly/read-models';
import { isAlike } from '../../../core/lists/search';
import { daysAround, loadTimeZone } from './days';
import { findMachinesWithSimilarUse } from './machine-uses';
import { loadPartyNames } from './parties';
import { repeatsSwapped, swapDayAndMonth } from './swapped-dates';

export const similarWithinDays = 7;
const mostShown = 10;

const listMemberIds = ({ rows = [] }: TradeTerms): string[] => rows.map(({ enterpriseId }) => enterpriseId);
const goodsOf = ({ minor, goods = minor }: TradeTerms): number => goods;

/** Allows for a typo in the name, unless both parties are registered. */
async function hasLikeParty(terms: TradeTerms, trade: Trade, models: ReadModels): Promise<boolean> {
  const { keyOf } = await loadPartyNames(models);
  // If a member entered the expense (`splitBy`), the shop's name is encrypted and can't be compared.
  if ([terms, trade].some((side) => side.splitBy && !keyOf(side))) return false;
  return terms.supplierId && trade.supplierId ? keyOf(terms) === keyOf(trade) : isAlike(keyOf(terms), keyOf(trade));
}

/** The same invoice number, with the same amount or party. */
async function findByNumber(terms: TradeTerms, models: ReadModels): Promise<Trade[]> {
  const hasParty = Boolean(terms.supplierId ?? terms.partyName);
  return filterAsync(await models.trades.withNumber(terms.reference), async (trade) => {
    const hasSameAmount = trade.minor === terms.minor || goodsOf(trade) === goodsOf(terms);
    return hasSameAmount || (hasParty && hasLikeParty(terms, trade, models));
  });
}

/** The same total or amount for the goods within seven days, with the same party or members. */
async function findByAmount(terms: TradeTerms, timeZone: string, models: ReadModels): Promise<Trade[]> {
  const period = daysAround(terms.happenedAt, timeZone, similarWithinDays);
  const sameTotal = await models.trades.within(period, { minor: terms.minor });
  const sameGoods = await models.trades.within(period, { goods: goodsOf(terms) });
  const memberIds = listMemberIds(terms);
  return filterAsync([...sameTotal, ...sameGoods.filter(({ minor }) => minor !== terms.minor)], async (trade) => {
    if (await hasLikeParty(terms, trade, models)) return true;
    return memberIds.length > 0 && xor(memberIds, await models.trades.membersOf(trade)).length === 0;
  });
}

/** The same title: on the same day with a member in common, or with day and month swapped. */
async function findByTitle(terms: TradeTerms, timeZone: string, models: ReadModels): Promise<Trade[]> {
  const { title, happenedAt } = terms;
  const sameTitle = await models.trades.withTitle(title, [happenedAt, swapDayAndMonth(happenedAt, timeZone)]);
  return filterAsync(sameTitle, async (trade) =>
    trade.happenedAt === happenedAt
      ? intersection(listMemberIds(terms), listMemberIds(trade)).length > 0
      : repeatsSwapped(terms, trade, models),
  );
}

/** The strongest signs come first. The terms must have whole days. */
export async function findSimilarIds(terms: TradeTerms, models: ReadModels, exceptId?: string | null) {
  // A carried debt is no trade, and all debts of one list have the same day.
  if (terms.isDebtOnly) return [];
  const timeZone = await loadTimeZone(models);
  const samePaper = await models.trades.withPaper(terms.paper);
  const alike = [
    ...(await findByNumber(terms, models)),
    ...(await findByTitle(terms, timeZone, models)),
    ...(await findByAmount(terms, timeZone, models)),
  ].filter(({ kind, isDebtOnly }) => !isDebtOnly && (kind === 'SALE') === (terms.kind === 'SALE'));
  const actionIds = [...samePaper, ...alike].map(({ actionId }) => actionId).filter((id) => id !== exceptId);
  return uniq([...actionIds, ...(await findMachinesWithSimilarUse(terms, models))]).slice(0, mostShown);
}
