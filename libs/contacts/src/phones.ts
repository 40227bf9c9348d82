import { findPhoneNumbersInText, validatePhoneNumberLength, type CountryCode } from 'libphonenumber-js/max';
import { uniq } from 'es-toolkit';

/** Why a text is no valid telephone number. */
type PhoneFault =
  /** Words without digits. */
  | 'NO_PHONE'
  | 'PHONE_TOO_SHORT'
  | 'PHONE_TOO_LONG'
  /** A spreadsheet stored the number as 2.51911E+11, so that digits are lost. */
  | 'PHONE_LOST_DIGITS'
  | 'PHONE_UNKNOWN';

export interface PhonesRead {
  /** In the international form: "+251911223344". */
  readonly phones: readonly string[];
  /** Why a part of the text is no telephone number; absent if everything was read. */
  readonly fault?: PhoneFault;
}

/** A number such as 2.51911E+11, or the "###" that a spreadsheet shows in a column that is too narrow. */
const lostDigits = /\d[.,]?\d*E\+?\d|#{3,}/i;
/** At least four digits that belong to no number are reported. Fewer are part of a label, as in "Tel. 2". */
const unreadNumber = /\d(?:[\s./-]?\d){3}/;

/** Until 2019, Mexican mobile numbers had a 1 behind the country's code. Many address books still have it. */
const formerMexicanMobile = /(\+ ?52)[ -]?1(?=(?:[ ()-]{0,2}\d){10}(?!\d))/g;

/**
 * The telephone numbers in a text as people write it, with blanks, brackets and several numbers in one cell. A number
 * without a country code belongs to `country`; if that is absent, only numbers with a code are read.
 */
export function readPhoneNumbers(text: string, country?: CountryCode): PhonesRead {
  if (text.trim() === '') return { phones: [] };
  // The package libphonenumber-js reads what follows a comma or a semicolon as an extension, so these are replaced.
  // Hyphens are tried as separators only if the text can't be read otherwise.
  const separatedText = text.replace(/[,;|\r\n]+/g, ' / ').replace(formerMexicanMobile, '$1');
  // A spreadsheet drops a leading zero. In some countries, it is part of the number.
  const mayLackZero = /^[1-9]\d{6,10}$/.test(text.trim());
  const withZero = mayLackZero ? [`0${text.trim()}`] : [];
  for (const reading of [separatedText, separatedText.replaceAll('-', ' / '), ...withZero]) {
    const { phones, rest } = findPhones(reading, country);
    if (phones.length > 0 && !unreadNumber.test(rest)) return { phones };
  }
  const { phones, rest } = findPhones(separatedText, country);
  return { phones, fault: diagnoseFault(rest, country) };
}

/**
 * Whether a number that was found is only a part of a longer one. The package also finds a valid number within an
 * invalid one, such as 2345601 in "0151 2345601". That shorter number belongs to somebody else.
 */
function isPartOfLonger(before: string, number: string, behind: string): boolean {
  const followsDigits = /\d\d[\s./()-]*$/.test(before);
  const beginsWithPlusOrZero = /^\(?[+0]/.test(number);
  const isFollowedByDigits = /^[ .-]\d/.test(behind);
  return (followsDigits && !beginsWithPlusOrZero) || isFollowedByDigits;
}

/** Returns the valid numbers in a text, and the `rest` of the text without them. */
function findPhones(text: string, country: CountryCode | undefined) {
  const candidates = findPhoneNumbersInText(text, country);
  const matches = candidates.filter(({ startsAt, endsAt }, index) => {
    const before = text.slice(candidates[index - 1]?.endsAt, startsAt);
    const behind = text.slice(endsAt, candidates[index + 1]?.startsAt);
    return !isPartOfLonger(before, text.slice(startsAt, endsAt), behind);
  });
  let rest = text;
  // The last number is cut out first, so that the positions of the others stay valid.
  for (const { startsAt, endsAt } of matches.toReversed()) rest = rest.slice(0, startsAt) + rest.slice(endsAt);
  return { phones: uniq(matches.map(({ number }) => number.number)), rest };
}

function diagnoseFault(text: string, country: CountryCode | undefined): PhoneFault {
  if (lostDigits.test(text)) return 'PHONE_LOST_DIGITS';
  if (!/\p{Nd}/u.test(text)) return 'NO_PHONE';
  const length = validatePhoneNumberLength(text, country);
  if (length === 'TOO_SHORT') return 'PHONE_TOO_SHORT';
  return length === 'TOO_LONG' ? 'PHONE_TOO_LONG' : 'PHONE_UNKNOWN';
}
