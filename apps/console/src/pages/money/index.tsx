import type { Page } from '../../page';
import { firmShown } from '../../visit';
import { account } from './account/account';
import { batchPage } from './dues-and-opening-lists/batch';
import { books } from './books';
import { confirm } from './payments/confirm';
import { itemPage } from './items/item';

/** `/money`: a member's account or, for people who keep them, the books. A consortium's are at `/money/<its id>`. */
export const money: Page = async (visit, part, rest) => {
  if (part === 'confirm') return confirm(visit);
  if (part === 'items') return rest ? itemPage(visit, rest) : undefined;
  if (part === 'batches') return rest ? batchPage(visit, rest) : undefined;
  if (part?.startsWith('consortium_')) return books(visit, part, rest);
  const firm = firmShown(visit);
  return firm && !part ? account(visit, firm) : books(visit, undefined, part);
};
