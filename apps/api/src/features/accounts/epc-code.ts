// The QR code that fills in a SEPA transfer, by the European Payments Council's guideline EPC069-12.
import { formatMoney, oneLine, readIban, type Money } from '@jointly/kernel';

/** Outside the European Economic Area, the code needs a BIC, which is not recorded. */
const eeaCountry = /^(AT|BE|BG|CY|CZ|DE|DK|EE|ES|FI|FR|GR|HR|HU|IE|IS|IT|LI|LT|LU|LV|MT|NL|NO|PL|PT|RO|SE|SI|SK)/;
const mostCents = 99_999_999_999;
const longestName = 70;
const mostBytes = 331;

/** Returns the text of the QR code. Null if the standard does not allow this account or this amount. */
export function writeEpcCode(account: Record<'number' | 'holder', string>, amount: Money, reference: string) {
  const iban = readIban(account.number);
  const isPayable = amount.currency === 'EUR' && amount.minor > 0 && amount.minor <= mostCents;
  if (!iban || !eeaCountry.test(iban) || !isPayable) return null;
  const name = Array.from(oneLine(account.holder)).slice(0, longestName).join('');
  // Version 002, in UTF-8. The BIC, the purpose code and the structured reference stay empty.
  const code = ['BCD', '002', '1', 'SCT', '', name, iban, `EUR${formatMoney(amount)}`, '', '', reference].join('\n');
  return Buffer.byteLength(code) <= mostBytes ? code : null;
}
