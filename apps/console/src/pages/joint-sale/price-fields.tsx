// The fields of a buyer's offer and of traders' prices, empty or filled for a correction.
import { sortBy, uniqBy } from 'es-toolkit';
import { FieldGroup, Hidden, Input } from '../../components';
import { EarlierPaper } from '../../parts/corrections/earlier-paper';
import { Exchange } from '../../parts/money/exchange';
import { RecordedFigure } from '../../parts/corrections/compared-figures';
import { useVisit } from '../../visit';
import { onlyActive } from '../../parts/pickers/parties';
import { inGrade } from './grades';
import type { GradePrice, OfSale, StaffData, StaffSale } from './staff.query';

export type Offer = StaffSale['offers'][number];
export type GatePrices = StaffSale['gatePrices'][number];

interface PricesProps extends OfSale {
  readonly currency: string;
  readonly present: readonly GradePrice[] | undefined;
  readonly expected: readonly GradePrice[] | undefined;
}

/** A price for each grade. */
function Prices({ sale: { terms, item }, currency, present, expected }: PricesProps) {
  const { t } = useVisit();
  return (
    <FieldGroup label={t('sale.fields.prices')}>
      {terms.grades.map((grade, place) => (
        <>
          <Hidden values={{ [`prices.${place}.grade`]: grade }} />
          <Input
            name={`prices.${place}.unitPrice`}
            label={`${grade} (${t('common.currencyPerUnit', { currency, unit: item.unit })})`}
            currency={currency}
            value={inGrade(present, grade)?.unitPrice}
            expected={inGrade(expected, grade)?.unitPrice ?? null}
          />
          {inGrade(present, grade)?.unitPrice.currency === currency && (
            <RecordedFigure
              of={inGrade(present, grade)?.unitPrice}
              path={`prices.${place}.unitPrice.amount`}
              currency={currency}
            />
          )}
        </>
      ))}
    </FieldGroup>
  );
}

/** Gate prices are those that traders pay a member that sells alone. */
export function GatePriceFields({ sale, wrong }: OfSale & { readonly wrong?: GatePrices }) {
  const { t, format } = useVisit();
  const latest = sale.gatePrices.findLast((noted) => noted !== wrong);
  return (
    <>
      <Prices sale={sale} currency={sale.currency} present={wrong?.prices} expected={latest?.prices} />
      <Input name="notedAt" day="start" label={t('purchase.fields.quotedOn')} value={wrong?.notedAt ?? format.now} />
      <EarlierPaper of={wrong?.evidence} />
    </>
  );
}

type OfferProps = Pick<StaffData, 'sale' | 'suppliers'> & { readonly wrong?: Offer };

/** A supplier can buy too, but only the one buyer of an association is chosen in advance. */
function Buyer({ suppliers, wrong }: OfferProps) {
  const { t } = useVisit();
  const active = onlyActive(suppliers?.nodes);
  const buyers = active.filter(({ isBuyer }) => isBuyer);
  const chosen = wrong?.buyer ?? (buyers.length === 1 ? buyers[0] : undefined);
  const options = uniqBy(
    [...(chosen ? [chosen] : []), ...sortBy(active, [({ isBuyer }) => Number(!isBuyer)])],
    ({ id }) => id,
  );
  const blank = chosen ? undefined : t('sale.fields.chooseBuyer');
  // The only option of a required list would be chosen.
  const required = chosen !== undefined || options.length > 1;
  return <Input name="buyerId" options={options} value={chosen?.id ?? ''} blank={blank} required={required} />;
}

export function OfferFields(props: OfferProps) {
  const { t, address } = useVisit();
  const { sale, wrong } = props;
  // A buyer from abroad can offer prices in another currency, which the officer chooses with a link in `Exchange`.
  const currency = address.searchParams.get('currency') ?? wrong?.prices[0]?.unitPrice.currency ?? sale.currency;
  const expected = currency === sale.currency ? sale.gatePrices.at(-1)?.prices : undefined;
  return (
    <>
      <Buyer {...props} />
      <Exchange of={sale.currency} named={currency} stated={wrong?.exchange} />
      <Prices sale={sale} currency={currency} present={wrong?.prices} expected={expected} />
      <Input name="deliveryDueAt" day="end" label={t('sale.fields.deliverUntil')} value={wrong?.deliveryDueAt} />
      <Input name="expiresAt" day="end" label={t('purchase.fields.validUntil')} value={wrong?.expiresAt} />
      <EarlierPaper of={wrong?.evidence} />
    </>
  );
}
