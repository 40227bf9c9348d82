// The fields for prices in a foreign currency: the choice of the currency, and its exchange rate.
import { Input } from '../../components';
import { useVisit, withParameter, type Visit } from '../../visit';

/** The currencies in which suppliers and buyers from abroad usually trade. */
const foreignCurrencies = ['USD', 'EUR', 'CNY'];

interface ExchangeProps {
  /** The association's currency. */
  readonly of: string;
  /** The currency of the prices. */
  readonly named: string;
}

interface RateProps extends ExchangeProps {
  /** The rate to begin with. */
  readonly stated?: (StatedRate & { readonly publishedAt: string | null }) | null | undefined;
}

/** Lets the officer enter prices in another currency, with the rate by which they are compared. */
export function Exchange({ of: ownCurrency, named: priceCurrency, stated }: RateProps) {
  const otherCurrencies = foreignCurrencies.filter((currency) => currency !== ownCurrency);
  return (
    <>
      <Currencies all={[ownCurrency, ...otherCurrencies]} named={priceCurrency} />
      {priceCurrency !== ownCurrency && <Rate of={ownCurrency} named={priceCurrency} stated={stated} required />}
    </>
  );
}

/** The fields of a rate, its source and its date. */
export function Rate({
  of: ownCurrency,
  named: priceCurrency,
  stated,
  required,
}: RateProps & { readonly required?: boolean }) {
  const { t } = useVisit();
  return (
    <>
      <Input
        name="exchange.rate"
        value={stated?.rate}
        expected={null}
        label={t('purchase.exchange.rate', { foreignCurrency: priceCurrency, ownCurrency })}
        required={required}
      />
      <Input
        name="exchange.source"
        value={stated?.source}
        label={t('purchase.exchange.source')}
        size={24}
        required={required}
      />
      <Input
        name="exchange.publishedAt"
        value={stated?.publishedAt}
        day="start"
        label={t('purchase.exchange.date')}
        required={required}
      />
    </>
  );
}

/** Links that choose the currency in which prices are entered. They reload the form, so put them before its fields. */
export function Currencies({
  all: currencies,
  named: priceCurrency,
}: {
  readonly all: readonly string[];
  readonly named: string;
}) {
  const visit = useVisit();
  const label = visit.t('purchase.exchange.pricesIn');
  return (
    <div class="as" role="group" aria-label={label}>
      {label}
      {currencies.map((currency) => (
        <a
          href={withParameter(visit, 'currency', currency)}
          aria-current={currency === priceCurrency ? 'true' : undefined}
        >
          {currency}
        </a>
      ))}
    </div>
  );
}

interface StatedRate {
  readonly rate: string;
  readonly source: string;
}

/** A rate, such as "1 EUR = 655.957 XOF, BCEAO". */
export const describeRate = (
  { format }: Visit,
  exchange: StatedRate | null,
  { of: ownCurrency, named: priceCurrency }: ExchangeProps,
): string | null =>
  exchange && `1 ${priceCurrency} = ${format.number(exchange.rate)} ${ownCurrency}, ${exchange.source}`;
