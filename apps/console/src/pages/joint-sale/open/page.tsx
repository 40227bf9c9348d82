import { Card, Notice, Tabs } from '../../../components';
import type { PageContent } from '../../../frame';
import { bookValue } from '../../../parts/joint-actions/book';
import { withHeader } from '../../../parts/page-content';
import { isCoordinator, withParameter, type MemberVisit } from '../../../visit';
import { KnownBuyerFields } from './known-buyer';
import { loadOpening } from './query';
import { FieldsBeforeOffers } from './term-fields';
import { loadSuggestionToOpen, OpeningForm } from '../../../parts/suggestions/opening';

/** Opens a sale to a known buyer or, with `?way=offers`, one that collects offers. `?from=<sale>` fills the form in. */
export async function openSale(visit: MemberVisit): Promise<PageContent | undefined> {
  const { t, linkTo, address } = visit;
  const opening = await loadOpening(visit);
  if (!opening) return undefined;
  // Only a coordinator can propose a buyer.
  const asksForOffers = address.searchParams.get('way') === 'offers' || !isCoordinator(visit);
  const ways = [
    { label: t('sale.open.knownBuyer'), href: withParameter(visit, 'way', 'buyer'), isCurrent: !asksForOffers },
    { label: t('sale.open.askForOffers'), href: withParameter(visit, 'way', 'offers'), isCurrent: asksForOffers },
  ];
  return withHeader(
    { back: [linkTo('sales'), t('navigation.to.sales')], title: t('jointActions.start.sales'), isNarrow: true },
    <>
      {isCoordinator(visit) && <Tabs label={t('sale.fields.buyer')} tabs={ways} />}
      {opening.earlier && <Notice>{t('sale.open.copied', { title: opening.earlier.title })}</Notice>}
      <Card>
        <OpeningForm
          mutation="openJointSale"
          suggestion={await loadSuggestionToOpen(visit, 'SALE')}
          values={bookValue(visit)}
          submit={t('sale.open.submit')}
          then={linkTo('sales', '{id}')}
        >
          {asksForOffers ? <FieldsBeforeOffers {...opening} /> : <KnownBuyerFields {...opening} />}
        </OpeningForm>
      </Card>
    </>,
  );
}
