// A consortium's owners compete with each other. These functions keep its books from showing them one member's amount.
import { mapAsync, sumBy, uniq } from 'es-toolkit';
import { groupOfAccount, type AccountGroup } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { groupBy, isIdOf, money } from '@jointly/kernel';
import { wholeList, type AnnualStatement } from '@jointly/read-models';
import { exposesMember, isTrade, listTradingMembers } from '../../core/rights/small-groups';

/** Whether one of these joint actions has so few members that its total exposes another enterprise than `own`. */
export async function hasSmallAction(ids: readonly string[], own: readonly string[], models: ReadModels) {
  // What a machine or a fair costs is the consortium's own expense, and no member's bill.
  const tradeIds = uniq(ids).filter((id) => isTrade(id) && !isIdOf(id, 'sharedAsset', 'campaign'));
  const groups = await mapAsync(tradeIds, (id) => listTradingMembers(id, models));
  return groups.some((members) => exposesMember(members, own));
}

/**
 * Whether the balances of a book give a member's amount away. Each cause of debts is checked by itself, since an owner
 * can subtract what all members owe alike. A lone buyer's bill also shows in the debt to the supplier.
 */
export async function showsLoneAmount(book: string, own: readonly string[], models: ReadModels): Promise<boolean> {
  const { entries: openItems } = await models.accounts.items(wholeList, { book, open: true });
  const itemsOfMembers = openItems.filter(({ partyId }) => partyId.startsWith('enterprise_'));
  const itemsByCause = groupBy(itemsOfMembers, ({ actionId, inFavourOf }) => `${actionId} ${inFavourOf}`);
  const groups = [...itemsByCause.values()].map((items) => items.map(({ partyId }) => partyId));
  if (groups.some((members) => exposesMember(members, own))) return true;
  const unbilledActionIds = (await models.accounts.balances({ book }))
    .filter(({ account, balance }) => groupOfAccount(account) === 'UNSHARED' && balance.minor !== 0)
    .flatMap(({ account }) => account.split(':')[2] ?? []);
  return hasSmallAction([...unbilledActionIds, ...openItems.flatMap(({ actionId }) => actionId ?? [])], own, models);
}

type Sides = Pick<AnnualStatement, 'assets' | 'liabilities'>;

/** No member's bill or payment changes these groups of accounts. */
const lastingGroups: readonly AccountGroup[] = ['EQUIPMENT', 'LOANS'];

const listLastingRows = ({ rows }: Sides['assets']) => rows.filter(({ group }) => lastingGroups.includes(group));

/**
 * Replaces the rows of money, claims and unpaid bills with their balance. Hiding only the members' row would not do:
 * its amount would follow from the total, or from the money that is missing in the bank.
 */
export function combineWorkingCapital({ assets, liabilities }: Sides) {
  const { currency } = assets.total;
  const sumLasting = (side: Sides['assets']) => sumBy(listLastingRows(side), ({ amount }) => amount.minor);
  const sumOthers = (side: Sides['assets']) => side.total.minor - sumLasting(side);
  const balance = sumOthers(assets) - sumOthers(liabilities);
  const withBalance = (side: Sides['assets'], minor: number) => ({
    ...side,
    rows: listLastingRows(side),
    total: money(sumLasting(side) + Math.max(0, minor), currency),
  });
  return {
    assets: withBalance(assets, balance),
    liabilities: withBalance(liabilities, -balance),
    workingCapital: money(balance, currency),
  };
}
