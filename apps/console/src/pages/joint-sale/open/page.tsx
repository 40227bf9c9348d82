import { Card, Form, Input, MenuForm, Notice, Row, Tabs } from '../../../components';
import type { PageContent } from '../../../frame';
import { bookValue } from '../../../parts/joint-actions/book';
import { withHeader } from '../../../parts/page-content';
import { FindSupplier, searchedSupplier } from '../../../parts/pickers/find-supplier';
import { onlyActive } from '../../../parts/pickers/parties';
import { isCoordinator, useMemberVisit, withParameter, type MemberVisit } from '../../../visit';
import { KnownBuyerFields } from './known-buyer';
import { loadOpening, type Opening } from './query';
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
  const hasNobodyToChoose = !asksForOffers && onlyActive(opening.suppliers?.nodes).length === 0;
  return withHeader(
    { back: [linkTo('sales'), t('navigation.to.sales')], title: t('jointActions.start.sales'), isNarrow: true },
    <>
      {isCoordinator(visit) && <Tabs label={t('sale.fields.buyer')} tabs={ways} />}
      {opening.earlier && <Notice>{t('sale.open.copied', { title: opening.earlier.title })}</Notice>}
      {!asksForOffers && <NewBuyer {...opening} />}
      {!hasNobodyToChoose && (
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
      )}
    </>,
  );
}

/** Stands above the form, so that nobody has typed anything when they find that their buyer is missing. */
function NewBuyer({ suppliers }: Opening) {
  const visit = useMemberVisit();
  const { t, address } = visit;
  const title = t('sale.step.registerSupplier.title');
  const form = {
    mutation: 'registerSupplier',
    values: { isBuyer: 'true', ...bookValue(visit) },
    submit: t('sale.step.registerSupplier.submit'),
    children: <Input name="name" />,
  } as const;
  const listsAll = !suppliers?.pageInfo.hasNextPage && !searchedSupplier(visit);
  if (listsAll && onlyActive(suppliers?.nodes).length === 0)
    return (
      <Card title={title} note={t('sale.step.registerSupplier.help')}>
        <Form {...form} then={address.pathname + address.search} />
      </Card>
    );
  return (
    <Row>
      <FindSupplier of={suppliers} />
      <MenuForm {...form} title={title} button="plain" />
    </Row>
  );
}
