import type { MemberVisit } from '../../visit';
import { Lines, type Line } from '../lines';
import type { StaffPurchase } from './staff.query';

/** The offers, the order, the deliveries and the invoices of a purchase, the latest first. */
export const PurchaseRecord = ({
  visit,
  purchase,
}: {
  readonly visit: MemberVisit;
  readonly purchase: StaffPurchase;
}) => (
  <Lines
    lines={[...invoicesAndDeliveries(visit, purchase), ...orderLines(visit, purchase), ...offerLines(visit, purchase)]}
  />
);

const invoicesAndDeliveries = ({ t, format }: MemberVisit, { invoices, deliveries }: StaffPurchase): Line[] => [
  ...(invoices ?? [])
    .filter(({ voided }) => !voided)
    .map(({ number, total, allocationId, awaitsApproval }) => ({
      what: t('purchase.history.invoice', { number }),
      figure: format.exact(total),
      note: awaitsApproval
        ? t('common.awaitingApproval')
        : allocationId
          ? t('purchase.history.shared')
          : t('purchase.history.notShared'),
    })),
  ...(deliveries ?? []).map(({ quantity, recordedAt, inspection }) => ({
    what: t('purchase.history.deliveredOn', { day: format.day(recordedAt) }),
    figure: format.quantity(quantity),
    note: inspection
      ? t('purchase.history.accepted', { amount: format.quantity(inspection.accepted) })
      : t('purchase.history.notInspected'),
  })),
];

function orderLines({ t, format }: MemberVisit, { award, confirmation, currency, item }: StaffPurchase): Line[] {
  if (!confirmation) return [];
  const { quantity, landedCost, unitPrice } = confirmation;
  return [
    {
      what: t('purchase.history.ordered', { supplier: award?.supplier?.name ?? t('common.erasedName') }),
      figure: quantity ? format.quantity(quantity) : undefined,
      note: [
        `${format.price(unitPrice)} ${t('common.currencyPerUnit', { currency, unit: item.unit })}`,
        landedCost && `${format.exact(landedCost)} ${currency}`,
      ]
        .filter(Boolean)
        .join(' · '),
    },
  ];
}

function offerLines({ t, format }: MemberVisit, { phase, offers, award, baselines, item }: StaffPurchase): Line[] {
  // In the phase AWARDED, the choice of an offer still waits for a second person.
  const chosenOfferText = phase === 'AWARDED' ? 'purchase.history.proposed' : 'purchase.history.awarded';
  const priceRows = (tiers: StaffPurchase['offers'][number]['tiers']) =>
    tiers.map(({ from, unitPrice }) => {
      const quantity =
        Number(from) > 0
          ? t('purchase.history.fromQuantity', { quantity: format.number(from) })
          : t('common.currencyPerUnit', { currency: unitPrice.currency, unit: item.unit });
      return [quantity, format.price(unitPrice)] as const;
    });
  return [
    ...offers
      .filter(({ expired }) => !expired)
      .map(({ id, supplier, tiers, expiresAt }) => ({
        what: t(award?.offerId === id ? chosenOfferText : 'purchase.history.offer', {
          supplier: supplier?.name ?? t('common.erasedName'),
        }),
        note: [t('purchase.history.validUntil', { day: format.lastDay(expiresAt) }), tiers[0]?.unitPrice.currency].join(
          ' · ',
        ),
        prices: priceRows(tiers),
      })),
    // A baseline is a price list for members that buy alone.
    ...baselines.map(({ schedule, source, status }) => ({
      what: t('saving.costAlone'),
      note: `${source}. ${t(`purchase.history.baseline.${status}`)}.`,
      prices: priceRows(schedule ?? []),
    })),
  ];
}
