import { SelectField, Field, MutationForm, NumberField, QuantityField } from '../../forms';
import { PageHeader, type PageContent } from '../../frame';
import type { MemberVisit } from '../../visit';
import { Cluster, clustersDocument, quantitySteps } from '../bulk-purchase/open';

/** Opens a joint sale. Fields that are not in the form have the defaults of the API. */
export async function openSale(visit: MemberVisit): Promise<PageContent> {
  const { t, format, linkTo } = visit;
  const { clusters } = await visit.query(clustersDocument, {});
  return {
    title: t('sale.open.title'),
    body: (
      <>
        <PageHeader back={[linkTo('sales'), t('navigation.to.sales')]} title={t('sale.open.title')} />
        <section>
          <MutationForm mutation="openJointSale" then={linkTo('purchases')} class="line">
            <Field name="title" label={t('purchase.open.name')} size={32} required />
            <Cluster label={t('purchase.open.cluster')} of={clusters?.nodes} />
            <Field name="item.name" label={t('purchase.open.item')} size={32} required />
            <Field name="item.unit" label={t('purchase.open.unit')} value="kg" size={4} required />
            {/* The smallest step of a quantity, by the number of its decimals. */}
            <SelectField
              name="item.unitDecimals"
              label={t('purchase.open.quantityStep')}
              options={quantitySteps(format)}
            />
            {/* Begins a new line. */}
            <span class="wide" />
            {[1, 2, 3].map((place) => (
              <Field
                name={`terms.grades.${place}`}
                label={`${t('sale.fields.grade')} ${place}`}
                size={12}
                required={place === 1}
              />
            ))}
            <span class="wide" />
            <QuantityField name="terms.target" unitFrom="item.unit" label={t('sale.open.target')} required />
            <NumberField name="terms.advance" label={t('sale.open.advance')} />
            <Field name="terms.priceAlone" label={t('sale.open.priceAlone')} size={32} required />
            <span class="wide" />
            <button class="do">{t('purchase.open.submit')}</button>
          </MutationForm>
        </section>
      </>
    ),
  };
}
