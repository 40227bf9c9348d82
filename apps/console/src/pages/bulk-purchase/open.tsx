import { graphql } from '../../api/graphql';
import { Form, Input } from '../../components';
import type { PageContent } from '../../frame';
import type { MemberVisit } from '../../visit';
import { TermsFields, presetTerms } from './terms-fields';
import { loadClusters } from '../../parts/pickers/clusters';
import { bookValue } from '../../parts/joint-actions/book';
import { ItemFields } from '../../parts/joint-actions/item-fields';
import { formPage } from '../../parts/page-content';

/** The page that opens a new bulk purchase. In `then`, the server replaces `{id}` with the new purchase's id. */
export async function openPurchase(visit: MemberVisit): Promise<PageContent> {
  const { t, linkTo } = visit;
  return formPage(
    {
      back: [linkTo('purchases'), t('navigation.to.purchases')],
      title: t('jointActions.start.purchases'),
      note: t('purchase.open.help'),
    },
    <Form
      mutation="openBulkPurchase"
      values={{ ...presetTerms, ...bookValue(visit) }}
      submit={t('purchase.open.submit')}
      then={linkTo('purchases', '{id}')}
    >
      <ItemFields clusters={await loadClusters(visit)} />
      <TermsFields />
    </Form>,
  );
}

const previousDocument = graphql(`
  query PurchaseToRepeat($id: ID!) {
    bulkPurchase(id: $id) {
      title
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
