// The fields with which baselines, offers, deliveries and inspections are recorded and corrected. In a correction, a
// component gets the existing record, and its fields begin with that record's values. The form asks for confirmation if
// a typed figure is far from the `expected` one, or differs from the hidden `RecordedFigure`.
import Decimal from 'decimal.js';
import { FieldGroup, Hidden, Input } from '../../../components';
import { RecordedFigure } from '../../../parts/corrections/compared-figures';
import { EarlierPaper } from '../../../parts/corrections/earlier-paper';
import { Exchange } from '../../../parts/money/exchange';
import { useVisit } from '../../../visit';
import { OfferFields } from '../offer-fields';
import { Prices } from '../prices';
import type { Baseline, Delivery, Offer, OfPurchase, StaffData } from './data';

/** The fields of a baseline, which is the price list against which members' savings are measured. */
export function BaselineFields({
  purchase: { currency, item, knownPrice },
  baseline,
}: OfPurchase & { readonly baseline?: Baseline }) {
  const { t, format } = useVisit();
  return (
    <>
      {/* By default, what a member would pay if it bought alone. At a known price, the paper decides. */}
      <Hidden values={{ basis: baseline && !knownPrice ? baseline.basis : 'STANDALONE' }} />
      <small>{t('common.enterWithoutTax')}</small>
      <Prices name="schedule" rows={3} currency={currency} unit={item.unit} tiers={baseline?.schedule} />
      <Input name="source" label={t('purchase.fields.priceSource')} value={baseline?.source} />
      <Input
        name="quotedAt"
        day="start"
        label={t('purchase.fields.quotedOn')}
        value={baseline?.quotedAt ?? format.now}
      />
      <EarlierPaper of={baseline?.evidence} />
    </>
  );
}

/**
 * The fields of a supplier's offer that an officer enters. `Exchange` shows buttons that reload the page with another
 * `currency` in the address.
 */
export function RecordedOfferFields({ purchase, suppliers, offer }: StaffData & { readonly offer?: Offer }) {
  const { currency: ownCurrency, item, previous, baselines } = purchase;
  const chosenCurrency = useVisit().address.searchParams.get('currency');
  const offerCurrency = offer?.tiers?.[0]?.unitPrice.currency;
  const currency = chosenCurrency ?? offerCurrency ?? ownCurrency;
  const supplier = offer?.supplier;
  // `suppliers` has only the first suppliers, or the results of a search. So the offer's own supplier may be missing.
  const isSupplierMissing = supplier && !suppliers.some(({ id }) => id === supplier.id);
  const options = isSupplierMissing ? [supplier, ...suppliers] : suppliers;
  const latestBaselinePrice = baselines.at(-1)?.schedule?.[0]?.unitPrice;
  return (
    <>
      <Input name="supplierId" options={options} value={(supplier ?? previous?.supplier)?.id} blank="" required />
      <Exchange of={ownCurrency} named={currency} stated={offer?.exchange} />
      <OfferFields
        currency={currency}
        unit={item.unit}
        expectedPrice={currency === ownCurrency ? latestBaselinePrice : null}
        offer={offer}
      />
      <EarlierPaper of={offer?.evidence} />
    </>
  );
}

/** Returns how much of the order has not arrived yet. The delivery that is being corrected does not count. */
export function calculateMissingQuantity(
  { confirmation, deliveries }: OfPurchase['purchase'],
  correctedDelivery?: Delivery,
): Decimal {
  let missingQuantity = new Decimal(confirmation?.quantity?.value ?? 0);
  for (const { id, quantity, freeQuantity, inspection } of deliveries ?? []) {
    const payable = Decimal.min(
      (inspection?.accepted ?? quantity).value,
      Decimal.sub(quantity.value, freeQuantity?.value ?? 0),
    );
    if (id !== correctedDelivery?.id) missingQuantity = missingQuantity.minus(payable);
  }
  return missingQuantity;
}

/** The fields of a delivery. The typed quantity is compared with what is still missing of the order. */
export function DeliveryFields({ purchase, delivery }: OfPurchase & { readonly delivery?: Delivery }) {
  const { t, format } = useVisit();
  const { item, collection } = purchase;
  const missingQuantity = calculateMissingQuantity(purchase, delivery);
  const expected = missingQuantity.gt(0) ? missingQuantity.toFixed() : null;
  const timeHint = delivery
    ? t('purchase.correct.keepsTime', { time: format.dayAndTime(delivery.recordedAt) })
    : t('common.arrivedAtHint');
  return (
    <>
      <Input
        name="quantity"
        label={t('purchase.fields.delivered', { unit: item.unit })}
        unit={item.unit}
        value={delivery?.quantity ?? expected}
        expected={expected}
      />
      {delivery && <RecordedFigure path="quantity.value" of={delivery.quantity} unit={item.unit} />}
      <FreeGoods unit={item.unit} recorded={delivery?.freeQuantity} />
      <Input name="reference" label={t('purchase.fields.deliveryNote')} value={delivery?.reference} />
      <Input name="occurredAt" label={t('common.arrivedAt')} hint={timeHint} />
      <Input name="collection" label={t('purchase.collection.label')} value={delivery && collection} />
      <Input name="evidence" />
    </>
  );
}

function FreeGoods({
  unit,
  recorded,
}: {
  readonly unit: string;
  readonly recorded: Delivery['freeQuantity'] | undefined;
}) {
  const { t, refused } = useVisit();
  return (
    <details open={Boolean(recorded ?? refused)}>
      <summary>{t('freeGoods.title')}</summary>
      <Input
        name="freeQuantity"
        label={t('freeGoods.quantity', { unit })}
        hint={t('freeGoods.hint')}
        unit={unit}
        value={recorded}
        expected={null}
      />
    </details>
  );
}

const rejectionReasons = ['DAMAGED', 'WRONG_SPECIFICATION', 'QUALITY', 'SHORT_WEIGHT', 'OTHER'] as const;

export function InspectionFields({ purchase, delivery }: OfPurchase & { readonly delivery: Delivery | undefined }) {
  const { t, format } = useVisit();
  const { unit } = purchase.item;
  // A new inspection begins with everything accepted.
  const { accepted = delivery?.quantity, rejected = '0', rejectionReason, remark } = delivery?.inspection ?? {};
  return (
    <>
      <Hidden values={{ deliveryId: delivery?.id, remark: remark ?? undefined }} />
      <FieldGroup label={t('common.quantity')}>
        <Input
          name="accepted"
          label={t('purchase.fields.accepted', { unit })}
          unit={unit}
          value={accepted}
          expected={delivery?.quantity}
        />
        <Input
          name="rejected"
          label={t('purchase.fields.rejected', { unit })}
          unit={unit}
          value={rejected}
          expected={null}
        />
      </FieldGroup>
      {delivery?.freeQuantity && (
        <small>{t('freeGoods.part', { quantity: format.quantity(delivery.freeQuantity) })}</small>
      )}
      {delivery?.inspection && (
        <>
          <RecordedFigure path="accepted.value" of={accepted} unit={unit} />
          <RecordedFigure path="rejected.value" of={rejected} unit={unit} />
        </>
      )}
      <Input
        name="rejectionReason"
        label={t('purchase.fields.rejectionReason')}
        options={{ '': '', ...t.labels('purchase.rejectionReasons', rejectionReasons) }}
        value={rejectionReason}
      />
    </>
  );
}
