import { DateField, FieldGroup, Hidden, MoneyField, NumberField, QuantityField, SelectField } from '../../components';
import { useVisit } from '../../visit';
import { Prices } from './prices';

interface OfferFieldsProps {
  readonly currency: string;
  readonly unit: string;
}

/** What an offer says, as its supplier or an officer enters it. Its prices can depend on the quantity: `tiers`. */
export function OfferFields({ currency, unit }: OfferFieldsProps) {
  const { t } = useVisit();
  return (
    <>
      <Prices name="tiers" rows={4} currency={currency} unit={unit} />
      <FieldGroup label={t('purchase.fields.charges')}>
        <Hidden values={{ 'charges.0.kind': 'FREIGHT', 'charges.1.kind': 'OTHER' }} />
        <MoneyField name="charges.0.amount" label={t('purchase.fields.freight', { currency })} currency={currency} />
        <MoneyField name="charges.1.amount" label={t('tender.bid.otherCharges', { currency })} currency={currency} />
      </FieldGroup>
      <FieldGroup label={t('common.terms')}>
        <DateField name="expiresAt" sentMoment="end" label={t('purchase.fields.validUntil')} required />
        <NumberField name="deliveryDays" label={t('tender.bid.deliveryDays')} size={4} />
        <SelectField
          name="payment"
          label={t('common.paymentTerms')}
          options={t.labels('tender.bid.paymentTerms', ['ON_DELIVERY', 'BEFORE_LOADING', 'IN_30_DAYS', 'IN_60_DAYS'])}
        />
        <QuantityField name="minimumOrder" label={t('tender.bid.minimumOrder', { unit })} unit={unit} />
        <QuantityField name="pack" label={t('tender.bid.pack', { unit })} unit={unit} />
      </FieldGroup>
    </>
  );
}
