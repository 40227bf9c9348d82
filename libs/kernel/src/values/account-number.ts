// Checks the numbers to which people ask to be paid: IBANs, other account numbers, and telephone numbers for mobile
// money.

/** Countries with the length of their IBANs. For a country that is not listed, only the check digits count. */
const ibanLengths = `
  AD24 AE23 AL28 AT20 AZ28 BA20 BE16 BG22 BH22 BR29 BY28 CH21 CR22 CY28 CZ24 DE22 DK18 DO28 EE20 EG29
  ES24 FI18 FO18 FR27 GB22 GE22 GI23 GL18 GR27 GT28 HR21 HU28 IE22 IL23 IQ23 IS26 IT27 JO30 KW30 KZ20
  LB28 LC32 LI21 LT20 LU20 LV21 MC27 MD24 ME22 MK19 MR27 MT31 MU30 NL18 NO15 PK24 PL28 PS29 PT25 QA29
  RO24 RS22 SA24 SC31 SE24 SI19 SK24 SM27 SV28 TL23 TN24 TR26 UA29 VA22 VG24 XK20`;

function hasLengthOfCountry(iban: string): boolean {
  const country = iban.slice(0, 2);
  return !ibanLengths.includes(country) || ibanLengths.includes(`${country}${iban.length}`);
}

/** Returns the IBAN without spaces, or null if the number is none, or its length or check digits are wrong. */
export function readIban(number: string): string | null {
  const iban = number.toUpperCase().replace(/^IBAN|[\s.:-]/g, '');
  if (!/^[A-Z]{2}\d\d[A-Z\d]{11,30}$/.test(iban) || !hasLengthOfCountry(iban)) return null;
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
