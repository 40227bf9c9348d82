// The fields of a buyer's offer and of traders' prices, empty or filled for a correction.
// In a correction, the prop `wrong` is the record that is being corrected.
import { partition, uniqBy } from 'es-toolkit';
import { FieldGroup, Hidden, Input, RestsOn, present } from '../../components';
import { EarlierPaper } from '../../parts/corrections/earlier-paper';
import { Exchange } from '../../parts/money/exchange';
import { RecordedFigure } from '../../parts/corrections/compared-figures';
import { useVisit, type Visit } from '../../visit';
import { onlyActive } from '../../parts/pickers/parties';
import { findForGrade } from './grades';
import type { GradePrice, OfSale, StaffData, StaffSale } from './staff.query';

export type Offer = StaffSale['offers'][number];
export type GatePrices = StaffSale['gatePrices'][number];

interface PricesProps extends OfSale {
  readonly currency: string;
  /** The prices that are being corrected. */
  readonly recorded: readonly GradePrice[] | undefined;
  /** The prices with which typed ones are compared, to catch mistakes. */
  readonly expected: readonly GradePrice[] | undefined;
}

/** A price for each grade. */
function Prices({ sale: { terms, item }, currency, recorded, expected }: PricesProps) {
  const { t } = useVisit();
  return (
    <FieldGroup label={t('sale.fields.prices')}>
      {terms.grades.map((grade, index) => {
        const recordedPrice = findForGrade(recorded, grade)?.unitPrice;
        return (
          <>
            <Hidden values={{ [`prices.${index}.grade`]: grade }} />
            <Input
              name={`prices.${index}.unitPrice`}
              label={`${grade} (${t('common.currencyPerUnit', { currency, unit: item.unit })})`}
              currency={currency}
              value={recordedPrice}
              expected={findForGrade(expected, grade)?.unitPrice ?? null}
            />
            {recordedPrice?.currency === currency && (
              <RecordedFigure of={recordedPrice} path={`prices.${index}.unitPrice.amount`} currency={currency} />
            )}
          </>
        );
      })}
    </FieldGroup>
  );
}

export const describePrices = ({ format }: Pick<Visit, 'format'>, prices: readonly GradePrice[] = []): string =>
  format.list(prices.map(({ grade, unitPrice }) => `${format.money(unitPrice)} (${grade})`));

/** The fields for gate prices, which are the prices that traders pay a member that sells alone. */
export function GatePriceFields({ sale, wrong }: OfSale & { readonly wrong?: GatePrices }) {
  const { t, format } = useVisit();
  const latestOtherPrices = sale.gatePrices.findLast((noted) => noted !== wrong);
  return (
    <>
      <small>{t('common.enterWithoutTax')}</small>
      <Prices sale={sale} currency={sale.currency} recorded={wrong?.prices} expected={latestOtherPrices?.prices} />
      {!wrong && (
        <RestsOn
          facts={sale.gatePrices.map(({ prices }) => prices)}
          entry={describePrices({ format }, latestOtherPrices?.prices)}
        />
      )}
      <Input name="notedAt" day="start" label={t('purchase.fields.quotedOn')} value={wrong?.notedAt ?? format.now} />
      <EarlierPaper of={wrong?.evidence} />
    </>
  );
}

type OfferProps = Pick<StaffData, 'sale' | 'suppliers'> & { readonly wrong?: Offer };

interface BuyerProps extends Pick<StaffData, 'suppliers'> {
  readonly name: string;
  readonly chosen: Offer['buyer'] | undefined;
}

/** The choice of the buyer. Suppliers can buy too, and are listed last. A sole buyer is preselected. */
function Buyer({ name, suppliers, chosen }: BuyerProps) {
  const { t } = useVisit();
  const activeSuppliers = onlyActive(suppliers?.nodes);
  const [buyers, otherSuppliers] = partition(activeSuppliers, ({ isBuyer }) => Boolean(isBuyer));
  const onlyBuyer = buyers.length === 1 ? buyers[0] : undefined;
  const preselectedBuyer = chosen ?? onlyBuyer;
  const options = uniqBy(present([preselectedBuyer, ...buyers, ...otherSuppliers]), ({ id }) => id);
  const blank = preselectedBuyer ? undefined : t('sale.fields.chooseBuyer');
  // A required list preselects its only option. If that option is a supplier and not a buyer, it should not be
  // preselected, so the list is optional then.
  const required = preselectedBuyer !== undefined || options.length > 1;
  return <Input name={name} options={options} value={preselectedBuyer?.id ?? ''} blank={blank} required={required} />;
}

/** A new offer replaces that of the same buyer. The form asks first if that offer came after it was opened. */
function KnownOffers({ sale }: OfSale) {
  const visit = useVisit();
  return (
    <>
      {/* A form without any premise is not checked, and the sale may have no offer yet. */}
      <RestsOn facts={sale.id} />
      {sale.offers.map(({ buyer, prices }) => (
        <RestsOn facts={prices} choice={buyer?.id} entry={describePrices(visit, prices)} />
      ))}
    </>
  );
}

export function OfferFields(props: OfferProps) {
  const { t, address } = useVisit();
  const { sale, wrong } = props;
  // A buyer from abroad can offer prices in another currency, which the officer chooses in `Exchange`.
  const currency = address.searchParams.get('currency') ?? wrong?.prices[0]?.unitPrice.currency ?? sale.currency;
  const expected = currency === sale.currency ? sale.gatePrices.at(-1)?.prices : undefined;
  return (
    <>
      <Exchange of={sale.currency} named={currency} stated={wrong?.exchange} />
      <Buyer name="buyerId" suppliers={props.suppliers} chosen={wrong?.buyer} />
      {!wrong && <KnownOffers sale={sale} />}
      <Prices sale={sale} currency={currency} recorded={wrong?.prices} expected={expected} />
      <Input name="deliveryDueAt" day="end" label={t('sale.fields.deliverUntil')} value={wrong?.deliveryDueAt} />
      <Input name="expiresAt" day="end" label={t('purchase.fields.validUntil')} value={wrong?.expiresAt} />
      <EarlierPaper of={wrong?.evidence} />
    </>
  );
}
