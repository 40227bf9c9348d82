import type { ComponentChildren } from 'preact';
import { isIdOf } from '@jointly/kernel';
import { readChoice, readParameter } from '../../address/parameters';
import { withQuery } from '../../address/with-query';
import { graphql } from '../../api/graphql';
import { Card, Form, Input, Notice, Tabs } from '../../components';
import type { PageContent } from '../../frame';
import { isCoordinator, type MemberVisit } from '../../visit';
import { TaxRateFields, TermsFields, presetTerms } from './terms-fields';
import { loadClusters } from '../../parts/pickers/clusters';
import { bookValue } from '../../parts/joint-actions/book';
import { ItemFields } from '../../parts/joint-actions/item-fields';
import { formPage, withHeader } from '../../parts/page-content';
import { loadFiguresToRepeat } from './known-price/earlier';
import { answerPreview, buildPriceForm } from './known-price/form';
import { loadSuggestionToOpen, OpeningForm } from '../../parts/suggestions/opening';

/** The page that opens a purchase: at a known price or, with `?way=offers`, by asking suppliers for offers. */
export async function openPurchase(visit: MemberVisit): Promise<PageContent | undefined> {
  const preview = await answerPreview(visit);
  if (preview) return preview;
  const earlierId = readParameter(visit, 'from');
  const wasSentForOffers = visit.form?.get('do') === 'openBulkPurchase';
  const asksForOffers = readChoice(visit, 'way', ['offers']) || wasSentForOffers || !isCoordinator(visit);
  if (asksForOffers) return withWays(visit, 'offers', await buildOffersForm(visit));
  return earlierId ? repeatPurchase(visit, earlierId) : withWays(visit, 'price', await buildPriceForm(visit, {}));
}

/** The form for a known price, with the figures of an earlier purchase or record. */
export async function repeatPurchase(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  const preview = await answerPreview(visit);
  if (preview) return preview;
  const earlier = isCoordinator(visit) && (await loadFiguresToRepeat(visit, id));
  if (!earlier) return undefined;
  const offersLink = isIdOf(id, 'bulkPurchase') ? visit.linkTo('purchases', id, 'again') : undefined;
  const form = (
    <>
      <Notice>{visit.t('sale.open.copied', { title: earlier.title ?? earlier.item?.name ?? '' })}</Notice>
      {await buildPriceForm(visit, earlier)}
    </>
  );
  return withWays(visit, 'price', form, offersLink);
}

function withWays(visit: MemberVisit, way: 'price' | 'offers', form: ComponentChildren, offersLink?: string) {
  const { t, linkTo } = visit;
  const title = t('jointActions.start.purchases');
  const suggestion = readParameter(visit, 'suggestion');
  const href = withQuery(linkTo('purchases', 'new'), { suggestion, from: readParameter(visit, 'from') });
  const tabs = [
    { href, label: t('purchase.known.title'), isCurrent: way === 'price' },
    {
      href: offersLink ?? withQuery(href, { way: 'offers' }),
      label: t('purchase.open.askForOffers'),
      isCurrent: way === 'offers',
    },
  ];
  const note = t(way === 'price' ? 'purchase.known.help' : 'purchase.open.help');
  return withHeader(
    { back: [linkTo('purchases'), t('navigation.to.purchases')], title, note, isNarrow: true },
    <>
      {isCoordinator(visit) && <Tabs label={title} tabs={tabs} />}
      {form}
    </>,
  );
}

/** In `then`, the server replaces `{id}` with the new purchase's id. */
const buildOffersForm = async (visit: MemberVisit) => (
  <Card>
    <OpeningForm
      mutation="openBulkPurchase"
      suggestion={await loadSuggestionToOpen(visit, 'PURCHASE')}
      values={{ ...presetTerms, ...bookValue(visit) }}
      submit={visit.t('purchase.open.submit')}
      then={visit.linkTo('purchases', '{id}')}
    >
      <ItemFields clusters={await loadClusters(visit)} />
      <TermsFields />
    </OpeningForm>
  </Card>
);

const previousDocument = graphql(`
  query PurchaseToRepeat($id: ID!) {
    bulkPurchase(id: $id) {
      title
      terms {
        taxRate
        freightTaxRate
      }
      item {
        name
      }
    }
  }
`);

/** The page that opens a new purchase with the goods, the terms and the members of the purchase `id`. */
export async function openAgain(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  const { t, format, linkTo } = visit;
  const { bulkPurchase: previous } = await visit.query(previousDocument, { id });
  if (!previous) return undefined;
  const back = linkTo('purchases', id);
  return formPage(
    {
      back: [back, previous.title],
      title: t('purchase.again.title'),
      note: t('purchase.again.help', { item: previous.item.name }),
    },
    <Form
      mutation="openBulkPurchaseAgain"
      values={{ previousPurchaseId: id }}
      submit={t('purchase.again.submit')}
      then={linkTo('purchases', '{id}')}
      cancel={back}
    >
      <Input name="title" label={t('common.name')} value={previous.title} required />
      {/* The new purchase needs a rate even if the previous one had none. A `null` would make the field optional. */}
      <TaxRateFields rates={previous.terms.taxRate === null ? {} : previous.terms} />
      <Input
        name="demandClosesAt"
        day="end"
        label={t('purchase.open.demandUntil')}
        hint={t('purchase.again.deadlineHint')}
        text={format.fieldInDays(14)}
        required
      />
    </Form>,
  );
}
