import { SelectField, DateField, MoneyField, NumberField, QuantityField } from '../../forms';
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
      <input type="hidden" name="charges.0.kind" value="FREIGHT" />
      <MoneyField name="charges.0.amount" label={t('purchase.fields.freight', { currency })} currency={currency} />
      <input type="hidden" name="charges.1.kind" value="OTHER" />
      <MoneyField name="charges.1.amount" label={t('tender.bid.otherCharges', { currency })} currency={currency} />
      <QuantityField name="minimumOrder" label={t('tender.bid.minimumOrder', { unit })} unit={unit} />
      <QuantityField name="pack" label={t('tender.bid.pack', { unit })} unit={unit} />
      <DateField name="expiresAt" sentMoment="end" label={t('purchase.fields.validUntil')} required />
      <NumberField name="deliveryDays" label={t('tender.bid.deliveryDays')} size={4} />
      <SelectField
        name="payment"
        label={t('tender.bid.payment')}
        options={t.labels('tender.bid.paymentTerms', ['ON_DELIVERY', 'BEFORE_LOADING', 'IN_30_DAYS', 'IN_60_DAYS'])}
      />
    </>
  );
}
