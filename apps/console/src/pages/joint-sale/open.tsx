import { FieldGroup, Form, Input } from '../../components';
import type { PageContent } from '../../frame';
import type { MemberVisit } from '../../visit';
import { loadClusters } from '../../parts/pickers/clusters';
import { formPage } from '../../parts/page-content';
import { bookValue } from '../../parts/joint-actions/book';
import { ItemFields } from '../../parts/joint-actions/item-fields';

/** Opens a joint sale. Fields that are not in the form have the defaults of the API. */
export async function openSale(visit: MemberVisit): Promise<PageContent> {
  const { t, linkTo } = visit;
  return formPage(
    { back: [linkTo('sales'), t('navigation.to.sales')], title: t('jointActions.start.sales') },
    <Form
      mutation="openJointSale"
      values={bookValue(visit)}
      submit={t('sale.open.submit')}
      then={linkTo('sales', '{id}')}
    >
      <ItemFields clusters={await loadClusters(visit)} />
      <FieldGroup label={t('sale.open.grades')}>
        {[1, 2, 3].map((position) => (
          <Input
            name={`terms.grades.${position}`}
            label={`${t('sale.fields.grade')} ${position}`}
            required={position === 1}
            value={position === 1 ? t('sale.open.usualGrade') : ''}
          />
        ))}
      </FieldGroup>
      <Input name="terms.target" unitFrom="item.unit" label={t('sale.open.target')} />
      <Input name="terms.advance" label={t('sale.open.advance')} hint={t('sale.open.advanceHint')} />
      <Input
        name="terms.priceAlone"
        label={t('sale.open.priceAlone')}
        hint={t('sale.open.priceAloneHint')}
        value={t('sale.open.usualPriceAlone')}
      />
    </Form>,
  );
}
