// The fields for prices in a foreign currency: the choice of the currency, and its exchange rate.
import { Input } from '../../components';
import { currencyButton } from '../../components/currency-change';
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

/** Buttons that choose the currency in which prices are entered. They show their form again, and save nothing. */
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
      {/* The Enter key presses a form's first button, which has to save. */}
      <button class="hide" tabIndex={-1} aria-hidden="true" />
      {currencies.map((currency) => (
        <button
          {...currencyButton}
          formAction={withParameter(visit, 'currency', currency)}
          aria-current={currency === priceCurrency ? 'true' : undefined}
        >
          {currency}
        </button>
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
