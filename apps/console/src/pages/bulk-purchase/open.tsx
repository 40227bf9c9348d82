import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { SelectField, DateField, Field, MutationForm, NumberField, SelectByName, QuantityField } from '../../forms';
import { PageHeader, type PageContent } from '../../frame';
import type { Formatter } from '../../texts/formatter';
import type { MemberVisit } from '../../visit';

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

/** Terms that the form does not ask for. Costs that grow with the quantity are shared by quantity, all others equally. */
const presetTerms = {
  'terms.allocation.GOODS': 'UNIFORM_PRICE',
  'terms.allocation.FREIGHT': 'PROPORTIONAL',
  'terms.allocation.DUTY': 'PROPORTIONAL',
  'terms.allocation.INSURANCE': 'PROPORTIONAL',
  'terms.allocation.FEE': 'PROPORTIONAL',
  'terms.allocation.OTHER': 'EQUAL',
  'terms.shortageRule': 'PRO_RATA',
  'terms.buyerOfRecord': 'ASSOCIATION_AS_PRINCIPAL',
  'terms.deliveryTolerance': '0.02',
};

/** The smallest step of a quantity, by the number of its decimals: 1, 0.1 or 0.001. */
export const quantitySteps = (format: Formatter): Record<string, string> =>
  Object.fromEntries([0, 1, 3].map((decimals) => [decimals, format.number(`${10 ** -decimals}`)]));

/** Opens a purchase. */
export async function openPurchase(visit: MemberVisit): Promise<PageContent> {
  const { t, format, linkTo } = visit;
  const { clusters } = await visit.query(clustersDocument, {});
  const inDays = (days: number): string =>
    format.field(new Date(Date.parse(format.now) + days * 86_400_000).toISOString());
  return {
    title: t('purchase.open.title'),
    body: (
      <>
        <PageHeader back={[linkTo('purchases'), t('frame.tabs.purchases')]} title={t('purchase.open.title')} />
        <section>
          <MutationForm mutation="openBulkPurchase" values={presetTerms} then={linkTo('purchases')} class="line">
            <Field name="title" label={t('purchase.open.name')} size={32} required />
            <Cluster label={t('purchase.open.cluster')} of={clusters?.nodes} />
            <Field name="item.name" label={t('purchase.open.item')} size={32} required />
            <Field name="item.unit" label={t('purchase.open.unit')} value="kg" size={4} required />
            <SelectField
              name="item.unitDecimals"
              label={t('purchase.open.quantityStep')}
              options={quantitySteps(format)}
            />
            {/* Begins a new line. */}
            <span class="wide" />
            <QuantityField
              name="terms.minimumQuantity"
              unitFrom="item.unit"
              label={t('purchase.open.minimumQuantity')}
              required
            />
            <NumberField name="terms.packSize" label={t('purchase.open.packSize')} />
            <NumberField name="terms.minimumMembers" label={t('purchase.open.minimumMembers')} size={4} required />
            <span class="wide" />
            <DateField
              name="terms.demandClosesAt"
              sentMoment="end"
              label={t('purchase.open.demandUntil')}
              value={inDays(14)}
              required
            />
            <DateField
              name="terms.commitmentsCloseAt"
              sentMoment="end"
              label={t('purchase.open.orderUntil')}
              value={inDays(28)}
              required
            />
            <span class="wide" />
            <SelectField
              name="terms.prepayment.share"
              label={t('purchase.open.prepayment')}
              options={{
                '': t('purchase.open.prepaymentShares.none'),
                '0.25': t('purchase.open.prepaymentShares.quarter'),
                '0.5': t('purchase.open.prepaymentShares.half'),
                // Written as 1, this key would come first.
                '1.0': t('purchase.open.prepaymentShares.all'),
              }}
            />
            {/* The style sheet hides this field as long as no prepayment is chosen. */}
            <div class="if-chosen">
              <DateField name="terms.prepayment.dueAt" sentMoment="end" label={t('purchase.open.prepaymentUntil')} />
            </div>
            <span class="wide" />
            <button class="do">{t('purchase.open.submit')}</button>
          </MutationForm>
        </section>
      </>
    ),
  };
}
