import type { Page } from '../../page';
import { isStaff } from '../../visit';
import { jointActionList } from '../joint-actions/list';
import { handOut } from './hand-out';
import { memberPurchase } from './member';
import { onPaper } from './on-paper';
import { openAgain, openPurchase } from './open';
import { listToSign } from './list-to-sign';
import { staffPurchase } from './staff';

/** The pages below a purchase, by the last part of their path. */
const parts = new Map([
  ['answers', onPaper],
  ['hand-out', handOut],
  ['list', listToSign],
  ['again', openAgain],
]);

/** `/purchases`: all purchases, or one. */
export const purchase: Page = async (visit, id, part) => {
  if (id === undefined) return jointActionList(visit, 'purchases');
  if (id === 'new') return openPurchase(visit);
  if (part) return parts.get(part)?.(visit, id);
  const { firm } = visit;
  return firm && !isStaff(visit) ? memberPurchase(visit, firm, id) : staffPurchase(visit, id);
};
