import { Checkbox, FieldGroup, Input } from '../../components';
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
        <Input name="terms.minimumQuantity" unitFrom="item.unit" label={t('purchase.open.minimumQuantity')} />
        <Input name="terms.minimumMembers" label={t('purchase.open.minimumMembers')} />
      </FieldGroup>
      <FieldGroup label={t('purchase.open.deadlines')}>
        <Input
          name="terms.demandClosesAt"
          day="end"
          label={t('purchase.open.demandUntil')}
          text={format.fieldInDays(14)}
        />
        <Input
          name="terms.commitmentsCloseAt"
          day="end"
          label={t('purchase.open.orderUntil')}
          text={format.fieldInDays(28)}
        />
      </FieldGroup>
      <Input name="terms.packSize" label={t('purchase.open.packSize')} hint={t('purchase.open.packSizeHint')} />
      <FieldGroup label={t('purchase.open.prepayment')}>
        <Input name="terms.prepayment.share" label={t('purchase.open.prepaymentShare')} />
        <Input name="terms.prepayment.dueAt" day="end" label={t('purchase.open.prepaymentUntil')} />
      </FieldGroup>
      <Checkbox name="terms.prepayment.waivedForGoodRecord">{t('purchase.open.waivedForGoodRecord')}</Checkbox>
    </>
  );
}
