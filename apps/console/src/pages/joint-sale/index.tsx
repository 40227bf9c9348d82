import { isStaff } from '../../visit';
import { memberSale } from './member';
import { openSale } from './open';
import { staffSale } from './staff';
import { saleList } from './list';
import { forOfficersOfBook, route } from '../../page';

/** `/sales`: all joint sales, or one. */
export const sale = route({ '': saleList, new: forOfficersOfBook(openSale) }, (visit, id) =>
  isStaff(visit) ? staffSale(visit, id) : memberSale(visit, id),
);
