// Checks the numbers to which people ask to be paid: IBANs, other account numbers, and telephone numbers for mobile
// money.

/** Returns the IBAN without spaces, or null if the number is none or its check digits are wrong. */
export function readIban(number: string): string | null {
  const iban = number.toUpperCase().replace(/^IBAN|[\s.:-]/g, '');
  if (!/^[A-Z]{2}\d\d[A-Z\d]{11,30}$/.test(iban)) return null;
  // ISO 13616: the first four characters move to the end, A becomes 10, B 11 and so on. Division by 97 must leave 1.
  const digits = (iban.slice(4) + iban.slice(0, 4)).replace(/[A-Z]/g, (letter) => String(Number.parseInt(letter, 36)));
  return BigInt(digits) % 97n === 1n ? iban : null;
}

/**
 * Whether the text is an IBAN and nothing else. A sentence can be given valid check digits too, so this allows at most
 * ten letters, and no punctuation.
 */
const isPlainIban = (text: string): boolean =>
  /^[A-Z\d ]+$/i.test(text) && text.replace(/^IBAN|[^A-Z]/gi, '').length <= 10 && readIban(text) !== null;

/**
 * Whether the text is a valid IBAN, or else the 7 to 30 digits of an account or a phone, such as "+251 91 122 3344".
 * Such a text can carry neither a link nor a message.
 */
export const isAccountOrPhone = (text: string): boolean =>
  isPlainIban(text) || /^\+?\d{7,30}$/.test(text.replace(/[\s()/-]/g, ''));
