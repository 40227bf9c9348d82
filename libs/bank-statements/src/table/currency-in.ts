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

/** The currency that a text names by its code or sign. In a title, a code counts only beside a word for "currency". */
export function currencyIn(text: string, isTitle = false): string | undefined {
  const heading = isTitle
    ? (/(?:currency|devise|moneda|monnaie|w[äa]hrung)[\s:]*([A-Z]{3})\b/i.exec(text)?.[1] ?? '')
    : text;
  const code = heading.match(/\b[A-Z]{3}\b/g)?.find((one) => codes.has(one));
  return code ?? (isTitle ? undefined : signs[/\p{Sc}/u.exec(heading)?.[0] ?? '']);
}
