import { isStaff, type MemberVisit } from '../../visit';
import { furtherCost } from './staff/further-cost';
import { handOut } from './staff/hand-out';
import { memberPurchase } from './member/member';
import { onPaper } from './paper/on-paper';
import { openAgain, openPurchase, repeatPurchase } from './open';
import { listToSign } from './paper/list-to-sign';
import { staffPurchase } from './staff/staff';
import { purchaseList } from './list';
import { forOfficersOfBook, route } from '../../page';
import { type PageContent } from '../../frame';
import { correctInspection, correctRecord } from './mending/correct';
import { giveLeftover } from './mending/leftover';
import { moveOrder } from './mending/move';
import { correctOrder } from './mending/order';
import { correctRequest } from './mending/request';
import { editTerms } from './mending/terms';
import { withdrawInspection, withdrawRecord } from './mending/withdraw';
import { correctPrice } from './known-price/form';
import { returnGoods } from './mending/return';

type Subpage = (visit: MemberVisit, id: string, recordId?: string) => Promise<PageContent | undefined>;

/** The pages below a purchase, by the last part of their path. */
const subpages = new Map<string, Subpage>([
  ['answers', onPaper],
  ['hand-out', handOut],
  ['return', returnGoods],
  ['cost', furtherCost],
  ['list', listToSign],
  ['again', openAgain],
  ['repeat', repeatPurchase],
  ['price', correctPrice],
  ['terms', editTerms],
  ['correct', correctRecord],
  ['order', correctOrder],
  ['request', correctRequest],
  ['move', moveOrder],
  ['leftover', giveLeftover],
  ['inspection', correctInspection],
  ['withdraw', withdrawRecord],
  ['withdraw-inspection', withdrawInspection],
]);

/** `/purchases`: all purchases, or one. */
export const purchase = route({ '': purchaseList, new: forOfficersOfBook(openPurchase) }, onePurchase);

function onePurchase(visit: MemberVisit, id: string, part?: string, recordId?: string) {
  if (part) return subpages.get(part)?.(visit, id, recordId);
  const { firm } = visit;
  return firm && !isStaff(visit) ? memberPurchase(visit, firm, id) : staffPurchase(visit, id);
}
