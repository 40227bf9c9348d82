import { isStaff, type MemberVisit } from '../../visit';
import { handOut } from './staff/hand-out';
import { memberPurchase } from './member/member';
import { onPaper } from './paper/on-paper';
import { openAgain, openPurchase } from './open';
import { listToSign } from './paper/list-to-sign';
import { staffPurchase } from './staff/staff';
import { purchaseList } from './list';
import { route } from '../../page';

/** The pages below a purchase, by the last part of their path. */
const parts = new Map([
  ['answers', onPaper],
  ['hand-out', handOut],
  ['list', listToSign],
  ['again', openAgain],
]);

/** `/purchases`: all purchases, or one. */
export const purchase = route({ '': purchaseList, new: openPurchase }, onePurchase);

function onePurchase(visit: MemberVisit, id: string, part?: string) {
  if (part) return parts.get(part)?.(visit, id);
  const { firm } = visit;
  return firm && !isStaff(visit) ? memberPurchase(visit, firm, id) : staffPurchase(visit, id);
}
