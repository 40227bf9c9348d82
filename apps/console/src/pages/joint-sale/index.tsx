import type { Page } from '../../page';
import { isStaff } from '../../visit';
import { memberSale } from './member';
import { openSale } from './open';
import { staffSale } from './staff';
import { saleList } from './list';

/** `/sales`: all joint sales, or one. */
export const sale: Page = async (visit, id) => {
  if (id === undefined) return saleList(visit);
  if (id === 'new') return openSale(visit);
  return isStaff(visit) ? staffSale(visit, id) : memberSale(visit, id);
};
