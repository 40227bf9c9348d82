// The pages of order rounds. See docs/domain/order-round.md.
import { isIdOf } from '@jointly/kernel';
import { forOfficersOfBook, route, type Page } from '../../page';
import { isStaff } from '../../visit';
import { memberPage } from './basket/member';
import { roundList } from './list';
import { pickupPage } from './pickup/day';
import { ownBasketsPage } from './pickup/own-baskets';
import { agreementPage } from './prices/agreement';
import { comparisonPage } from './prices/compare';
import { importPage } from './prices/import';
import { pricesPage } from './prices/list';
import { priceListPage } from './prices/price-list';
import { sheetPage } from './sheet';
import { staffPage } from './staff';
import { latestEmptiesPage } from './staff/empties-by-deposit';

/** Chooses the page by the prefix of the id in the address. */
const pageById: Page = (visit, id, ...rest) => {
  if (isIdOf(id, 'orderRound')) {
    if (rest[0] === 'sheet') return sheetPage(visit, id);
    return isStaff(visit) ? staffPage(visit, id, ...rest) : memberPage(visit, id, ...rest);
  }
  if (id.startsWith('agreement_')) return agreementPage(visit, id, ...rest);
  return id.startsWith('priceList_') ? priceListPage(visit, id, ...rest) : undefined;
};

export const rounds = route(
  {
    '': roundList,
    prices: pricesPage,
    import: forOfficersOfBook(importPage),
    compare: comparisonPage,
    empties: latestEmptiesPage,
    baskets: ownBasketsPage,
    pickup: pickupPage,
  },
  pageById,
);
