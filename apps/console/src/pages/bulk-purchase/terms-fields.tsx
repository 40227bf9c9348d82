import { Checkbox, DateField, FieldGroup, NumberField, PercentField, QuantityField } from '../../components';
import { useVisit } from '../../visit';

/** Terms that the form does not ask for. Costs that grow with the quantity are shared by quantity, all others equally. */
export const presetTerms = {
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

/** The minimum, the deadlines and the payment in advance of a new purchase. */
export function TermsFields() {
  const { t, format } = useVisit();
  return (
    <>
      <FieldGroup label={t('purchase.open.minimum')}>
        <QuantityField
          name="terms.minimumQuantity"
          unitFrom="item.unit"
          label={t('purchase.open.minimumQuantity')}
          required
        />
        <NumberField name="terms.minimumMembers" label={t('purchase.open.minimumMembers')} required />
      </FieldGroup>
      <FieldGroup label={t('purchase.open.deadlines')}>
        <DateField
          name="terms.demandClosesAt"
          sentMoment="end"
          label={t('purchase.open.demandUntil')}
          value={format.fieldInDays(14)}
          required
        />
        <DateField
          name="terms.commitmentsCloseAt"
          sentMoment="end"
          label={t('purchase.open.orderUntil')}
          value={format.fieldInDays(28)}
          required
        />
      </FieldGroup>
      <NumberField name="terms.packSize" label={t('purchase.open.packSize')} hint={t('purchase.open.packSizeHint')} />
      <FieldGroup label={t('purchase.open.prepayment')}>
        <PercentField name="terms.prepayment.share" label={t('purchase.open.prepaymentShare')} />
        <DateField name="terms.prepayment.dueAt" sentMoment="end" label={t('purchase.open.prepaymentUntil')} />
      </FieldGroup>
      <Checkbox name="terms.prepayment.waivedForGoodRecord">{t('purchase.open.waivedForGoodRecord')}</Checkbox>
    </>
  );
}
