import type { Money } from '../texts/formatter';
import { useVisit, type Visit } from '../visit';

/** The most important amount of a page or section. */
export const BigAmount = ({ of }: { readonly of: Money }) => (
  <p class="big">
    <b>{useVisit().format.exact(of)}</b> {of.currency}
  </p>
);

/** "85.50 ETB per kg" */
export const perUnit = ({ t, format }: Visit, price: Money, unit: string): string =>
  `${format.price(price)} ${t('common.currencyPerUnit', { currency: price.currency, unit })}`;
