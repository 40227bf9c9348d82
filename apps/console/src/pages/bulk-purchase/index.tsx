import type { Page } from '../../page';
import { isStaff } from '../../visit';
import { jointActionList } from '../joint-actions/list';
import { memberPurchase } from './member';
import { onPaper } from './on-paper';
import { openPurchase } from './open';
import { staffPurchase } from './staff';

/** `/purchases`: all purchases, or one. */
export const purchase: Page = async (visit, id, part) => {
  if (id === undefined) return jointActionList(visit, 'purchases');
  if (id === 'new') return openPurchase(visit);
  if (part === 'answers') return onPaper(visit, id);
  const { firm } = visit;
  return firm && !isStaff(visit) ? memberPurchase(visit, firm, id) : staffPurchase(visit, id);
};
