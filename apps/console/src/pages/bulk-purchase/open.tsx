import type { ResultOf } from 'gql.tada';
import type { ComponentChildren } from 'preact';
import { graphql } from '../../api/graphql';
import { Card, DateField, Field, FieldGroup, Form, PageHeader, SelectByName, SelectField } from '../../components';
import type { PageContent } from '../../frame';
import type { Formatter } from '../../texts/formatter';
import { useVisit, type MemberVisit } from '../../visit';
import { inDays, TermsFields, presetTerms } from './terms-fields';

export const clustersDocument = graphql(`
  query Clusters {
    clusters(first: 100) {
      nodes {
        id
        name
      }
    }
  }
`);

type Clusters = NonNullable<ResultOf<typeof clustersDocument>['clusters']>['nodes'] | undefined;

/** The choice of a cluster. It is shown only if there are several. */
export const Cluster = ({ label, of = [] }: { readonly label: string; readonly of?: Clusters }) =>
  of.length > 1 ? <SelectByName name="clusterId" label={label} of={of} /> : null;

/** The smallest step of a quantity, by the number of its decimals: 1, 0.1 or 0.001. */
export const quantitySteps = (format: Formatter): Record<string, string> =>
  Object.fromEntries([0, 1, 3].map((decimals) => [decimals, format.number(`${10 ** -decimals}`)]));

/** The title of a purchase or a sale, and its goods. */
export function ItemFields({ clusters }: { readonly clusters: Clusters }) {
  const { t, format } = useVisit();
  return (
    <>
      <Field name="title" label={t('purchase.open.name')} required />
      <Cluster label={t('purchase.open.cluster')} of={clusters} />
      <Field name="item.name" label={t('purchase.open.item')} hint={t('purchase.open.itemHint')} required />
      <FieldGroup label={t('purchase.open.measure')}>
        <Field name="item.unit" label={t('purchase.open.unit')} value="kg" required />
        <SelectField name="item.unitDecimals" label={t('purchase.open.quantityStep')} options={quantitySteps(format)} />
      </FieldGroup>
    </>
  );
}

/** A page that consists of one form. */
export const formPage = (
  header: Parameters<typeof PageHeader>[0] & { title: string },
  form: ComponentChildren,
): PageContent => ({
  title: header.title,
  isNarrow: true,
  body: (
    <>
      <PageHeader {...header} />
      <Card>{form}</Card>
    </>
  ),
});

export async function openPurchase(visit: MemberVisit): Promise<PageContent> {
  const { t, linkTo } = visit;
  const { clusters } = await visit.query(clustersDocument, {});
  return formPage(
    {
      back: [linkTo('purchases'), t('navigation.to.purchases')],
      title: t('jointActions.start.purchases'),
      note: t('purchase.open.help'),
    },
    <Form
      mutation="openBulkPurchase"
      values={presetTerms}
      submit={t('purchase.open.submit')}
      then={linkTo('purchases', '{id}')}
    >
      <ItemFields clusters={clusters?.nodes} />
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

/** Opens a purchase with the goods, the terms and the members of this one. */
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
      <Field name="title" label={t('purchase.open.name')} value={previous.title} required />
      <DateField
        name="demandClosesAt"
        sentMoment="end"
        label={t('purchase.open.demandUntil')}
        hint={t('purchase.again.deadlineHint')}
        value={inDays(format, 14)}
        required
      />
    </Form>,
  );
}
