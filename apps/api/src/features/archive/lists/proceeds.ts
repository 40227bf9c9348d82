// Finds the money that members will still get from joint sales, for the opening lists in an association's archive. An
// opening list has the balances with which the books can be continued elsewhere.
//
// Sellers are credited only once the buyer has paid. Until then, the books hold their money on an account of the sale.
// An opening list has no such account, so it must credit the sellers. Otherwise their money would go to the reserve.
import { mapAsync } from 'es-toolkit';
import { bookOf, listAwaitedShares } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { wholeList } from '@jointly/read-models';
import { loadSale } from '../../../core/queries/states';
import { toStoredBook } from '../../accounts/book.args';

/** Lists the sales of all books that have proceeds to share, each with what its sellers will still be credited. */
export async function listUnsharedSales(models: ReadModels) {
  const { entries } = await models.jointSales.sales(wholeList);
  const unfinished = entries.filter(({ phase }) => ['COLLECTING', 'DELIVERED', 'PAID'].includes(phase));
  const sales = await mapAsync(unfinished, async ({ id, title }) => {
    const shares = listAwaitedShares(await loadSale(id, models));
    return { id, title, book: toStoredBook(bookOf(id)), shares };
  });
  return sales.filter(({ shares }) => shares.length > 0);
}

export type UnsharedSale = Awaited<ReturnType<typeof listUnsharedSales>>[number];
