import { isStaff } from '../../visit';
import { memberSale } from './member';
import { movePromisePage } from './move';
import { openSale } from './open/page';
import { staffSale } from './staff';
import { saleList } from './list';
import { forOfficersOfBook, route } from '../../page';

/**
 * Routes `/sales`. `/sales/new` opens a sale, and `/sales/<id>` shows one to officers or to a member.
 * `/sales/<id>/move/<memberId>` moves a promise that was entered for the wrong member.
 */
export const sale = route({ '': saleList, new: forOfficersOfBook(openSale) }, (visit, id, subpage, memberId) => {
  if (subpage === 'move') return movePromisePage(visit, id, memberId);
  return isStaff(visit) ? staffSale(visit, id) : memberSale(visit, id);
});
