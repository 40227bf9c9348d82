import type { Money } from '../texts/formatter';
import type { Visit } from '../visit';

/** "85.50 ETB per kg" */
export const perUnit = ({ t, format }: Visit, price: Money, unit: string): string =>
  `${format.price(price)} ${t('common.currencyPerUnit', { currency: price.currency, unit })}`;
