// Describes extras and the members that take them. An extra is an article that an officer entered with its own price.
import { padToCurrencyDigits } from '../../../parts/money/amounts';
import { joinWithDots } from '../../../texts/join';
import type { Visit } from '../../../visit';

type Price = Parameters<typeof padToCurrencyDigits>[0];

interface Priced {
  readonly unit: string;
  readonly unitPrice: Price | null;
  readonly taxRate: string;
  readonly deposit: Price | null;
}

/** Describes a price, such as "ETB 4.50 per jar · plus 7% tax · Deposit ETB 0.15". */
export function describePrice({ t, format }: Visit, { unit, unitPrice, taxRate, deposit }: Priced): string {
  const price = unitPrice && Number(unitPrice.amount) > 0 && format.exact(padToCurrencyDigits(unitPrice));
  return joinWithDots(
    price && t('round.extras.price', { price, unit }),
    price && Number(taxRate) > 0 && t('round.extras.tax', { percent: format.typedPercent(taxRate) }),
    deposit && `${t('invoices.line.DEPOSIT')} ${format.exact(padToCurrencyDigits(deposit))}`,
  );
}

interface Taker {
  readonly enterprise: { readonly name: string | null } | null;
  readonly quantity: string;
}

/** Names each member with the quantity that it takes. A negative quantity is one that the member returns. */
export const describeTakers = ({ t, format }: Visit, takers: readonly Taker[], unit: string): string =>
  joinWithDots(
    ...takers.map(({ enterprise, quantity: value }) => {
      const name = format.name(enterprise);
      const quantity = format.quantity({ value: value.replace('-', ''), unit });
      return value.startsWith('-') ? t('round.accept.returns', { name, quantity }) : `${name}: ${quantity}`;
    }),
  );
