// The pages of order rounds. See docs/domain/order-round.md.
import type { Page } from '../../page';
import { isStaff } from '../../visit';
import { memberPage } from './basket/member';
import { roundList } from './list';
import { agreementPage } from './prices/agreement';
import { comparisonPage } from './prices/compare';
import { importPage } from './prices/import';
import { pricesPage } from './prices/list';
import { priceListPage } from './prices/price-list';
import { staffPage } from './staff';

const byName = new Map<string, Page>([
  ['prices', pricesPage],
  ['import', importPage],
  ['compare', comparisonPage],
]);

/** The beginning of an id says what it is the id of. */
export const rounds: Page = async (visit, id, ...rest) => {
  if (!id) return roundList(visit);
  if (id.startsWith('round_')) return (isStaff(visit) ? staffPage : memberPage)(visit, id, ...rest);
  if (id.startsWith('agreement_')) return agreementPage(visit, id, ...rest);
  if (id.startsWith('priceList_')) return priceListPage(visit, id, ...rest);
  return byName.get(id)?.(visit);
};
