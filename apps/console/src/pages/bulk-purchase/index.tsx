import type { Page } from '../../page';
import { isStaff } from '../../visit';
import { handOut } from './staff/hand-out';
import { memberPurchase } from './member/member';
import { onPaper } from './paper/on-paper';
import { openAgain, openPurchase } from './open';
import { listToSign } from './paper/list-to-sign';
import { staffPurchase } from './staff/staff';
import { purchaseList } from './list';

/** The pages below a purchase, by the last part of their path. */
const parts = new Map([
  ['answers', onPaper],
  ['hand-out', handOut],
  ['list', listToSign],
  ['again', openAgain],
]);

/** `/purchases`: all purchases, or one. */
export const purchase: Page = async (visit, id, part) => {
  if (id === undefined) return purchaseList(visit);
  if (id === 'new') return openPurchase(visit);
  if (part) return parts.get(part)?.(visit, id);
  const { firm } = visit;
  return firm && !isStaff(visit) ? memberPurchase(visit, firm, id) : staffPurchase(visit, id);
};
