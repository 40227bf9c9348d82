import type { Page } from '../../page';
import { isStaff } from '../../visit';
import { jointActionList } from '../joint-actions/list';
import { memberSale } from './member';
import { openSale } from './open';
import { staffSale } from './staff';

/** `/sales`: all joint sales, or one. */
export const sale: Page = async (visit, id) => {
  if (id === undefined) return jointActionList(visit, 'sales');
  if (id === 'new') return openSale(visit);
  return isStaff(visit) ? staffSale(visit, id) : memberSale(visit, id);
};
