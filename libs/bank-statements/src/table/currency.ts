import { parseMoney } from '@jointly/kernel';

const codes = new Set(Intl.supportedValuesOf('currency'));
const signs: Readonly<Record<string, string>> = {
  '€': 'EUR',
  '£': 'GBP',
  '₹': 'INR',
  '¥': 'JPY',
  $: 'USD',
  '₺': 'TRY',
  '₦': 'NGN',
  '₵': 'GHS',
};

/** The currency that a text names by its code or its sign. */
export function findCurrency(text: string): string | undefined {
  const code = text.match(/\b[A-Z]{3}\b/g)?.find((word) => codes.has(word));
  if (code) return code;
  const sign = /\p{Sc}/u.exec(text)?.[0] ?? '';
  return signs[sign];
}

/** Finds the currency in the title of a list. Only a code that follows a word for "currency" counts. */
export const findCurrencyInTitle = (title: string): string | undefined =>
  findCurrency(/(?:currency|devise|moneda|monnaie|w[äa]hrung)[\s:]*([A-Z]{3})\b/i.exec(title)?.[1] ?? '');

/** Whether a decimal text is an amount that this currency can have. */
export function isMoney(amount: string, currency: string): boolean {
  try {
    return Boolean(parseMoney(amount, currency));
  } catch {
    return false;
  }
}
