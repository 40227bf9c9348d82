import { isIdOf } from '@jointly/kernel';
import { firmShown, type MemberVisit } from '../../visit';
import { account } from './account/account';
import { batchPage } from './dues-and-opening-lists/batch';
import { books } from './books';
import { confirm } from './payments/confirm';
import { correctionPage } from './correct';
import { itemPage } from './items/item';
import { route, needsId } from '../../page';
import { paymentsOfAction } from './ticking';

const itemOrCorrection = (visit: MemberVisit, id: string, part?: string) =>
  part === 'correct' ? correctionPage(visit, id) : itemPage(visit, id);

/**
 * `/money` shows a member its own account, and shows a bookkeeper the association's book. The book of a consortium is
 * at `/money/<id of the consortium>`.
 */
export const money = route(
  {
    confirm,
    items: needsId(itemOrCorrection),
    batches: needsId(batchPage),
    enter: needsId(paymentsOfAction),
    // This path exists for saved links.
    recorded: needsId(paymentsOfAction),
  },
  (visit, part?: string, rest?: string) => {
    if (isIdOf(part, 'consortium')) return books(visit, part, rest);
    const firm = firmShown(visit);
    if (firm && !part) return account(visit, firm);
    const noConsortium = undefined;
    return books(visit, noConsortium, part);
  },
);
