import { FieldGroup, Input, type GivenFigure } from '../../components';
import { useVisit } from '../../visit';
import { Prices } from './prices';
import { CostInputs } from './cost-inputs';
import { type Offer } from './staff/data';

interface OfferFieldsProps {
  readonly currency: string;
  readonly unit: string;
  /** The price with which typed prices are compared, to catch mistakes. Suppliers are never told it. */
  readonly expectedPrice?: GivenFigure;
  /** The offer that is being corrected. */
  readonly offer?: Offer | undefined;
}

/** What an offer says, as its supplier or an officer enters it. Its prices can depend on the quantity: `tiers`. */
export function OfferFields({ currency, unit, expectedPrice, offer }: OfferFieldsProps) {
  const { t } = useVisit();
  return (
    <>
      <Prices name="tiers" rows={4} currency={currency} unit={unit} expected={expectedPrice} tiers={offer?.tiers} />
      <FieldGroup label={t('purchase.fields.charges')}>
        <CostInputs list="charges" kinds={['FREIGHT', 'OTHER']} costs={offer?.charges} currency={currency} />
      </FieldGroup>
      <FieldGroup label={t('common.terms')}>
        <Input name="expiresAt" day="end" label={t('purchase.fields.validUntil')} value={offer?.expiresAt} />
        <Input name="deliveryDays" label={t('tender.bid.deliveryDays')} value={offer?.deliveryDays} size={4} />
        <Input
          name="payment"
          value={offer?.payment}
          blank=""
          options={t.labels('tender.bid.paymentTerms', ['ON_DELIVERY', 'BEFORE_LOADING', 'IN_30_DAYS', 'IN_60_DAYS'])}
        />
        <Input
          name="minimumOrder"
          label={t('tender.bid.minimumOrder', { unit })}
          unit={unit}
          value={offer?.minimumOrder}
          expected={null}
        />
        <Input name="pack" value={offer?.pack} expected={null} label={t('tender.bid.pack', { unit })} unit={unit} />
      </FieldGroup>
    </>
  );
}
