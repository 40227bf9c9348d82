import { FieldGroup, Hidden, Input, type GivenFigure } from '../../components';
import { useVisit } from '../../visit';
import { Prices } from './prices';

interface OfferFieldsProps {
  readonly currency: string;
  readonly unit: string;
  /** Suppliers are never told this. */
  readonly expectedPrice?: GivenFigure;
}

/** What an offer says, as its supplier or an officer enters it. Its prices can depend on the quantity: `tiers`. */
export function OfferFields({ currency, unit, expectedPrice }: OfferFieldsProps) {
  const { t } = useVisit();
  return (
    <>
      <Prices name="tiers" rows={4} currency={currency} unit={unit} expected={expectedPrice} />
      <FieldGroup label={t('purchase.fields.charges')}>
        <Hidden values={{ 'charges.0.kind': 'FREIGHT', 'charges.1.kind': 'OTHER' }} />
        <Input name="charges.0.amount" label={t('purchase.fields.freight', { currency })} currency={currency} />
        <Input name="charges.1.amount" label={t('tender.bid.otherCharges', { currency })} currency={currency} />
      </FieldGroup>
      <FieldGroup label={t('common.terms')}>
        <Input name="expiresAt" day="end" label={t('purchase.fields.validUntil')} />
        <Input name="deliveryDays" label={t('tender.bid.deliveryDays')} size={4} />
        <Input
          name="payment"
          options={t.labels('tender.bid.paymentTerms', ['ON_DELIVERY', 'BEFORE_LOADING', 'IN_30_DAYS', 'IN_60_DAYS'])}
        />
        <Input name="minimumOrder" label={t('tender.bid.minimumOrder', { unit })} unit={unit} />
        <Input name="pack" label={t('tender.bid.pack', { unit })} unit={unit} />
      </FieldGroup>
    </>
  );
}
