import { isStaff } from '../../visit';
import { memberSale } from './member';
import { movePromisePage } from './move';
import { openSale } from './open';
import { staffSale } from './staff';
import { saleList } from './list';
import { forOfficersOfBook, route } from '../../page';

/** `/sales`: all joint sales, or one. */
export const sale = route({ '': saleList, new: forOfficersOfBook(openSale) }, (visit, id, part, memberId) => {
  if (part === 'move') return movePromisePage(visit, id, memberId);
  return isStaff(visit) ? staffSale(visit, id) : memberSale(visit, id);
});
