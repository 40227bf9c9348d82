// Brings telephone numbers and e-mail addresses into one form.
import { mapValues } from 'es-toolkit';
import { countryOf, readPhoneNumbers, type CountryCode } from '@jointly/contacts';
import type { JsonObject, JsonValue } from '@jointly/kernel';
import { defineQuery, type Ask } from '../../core/queries/query';
import { association } from './association.fields';

/**
 * The query for the association. It waits for the whole log, since the association may have been founded a moment ago.
 */
const latestAssociation = defineQuery({ ...association, latest: true });

/**
 * Converts all telephone numbers and e-mail addresses in an input, at any depth. A number without a country code
 * belongs to the association's country. Text that can't be read is left unchanged, and the command refuses it.
 */
export async function withContacts(data: JsonObject, ask: Ask): Promise<JsonObject> {
  const hasContactField = /"(phones?|email)":/.test(JSON.stringify(data));
  if (!hasContactField) return data;
  // The country follows from the association's time zone and locale. The input that founds an association has these
  // itself.
  const place = 'timeZone' in data ? (data as { timeZone: string; locale?: string }) : await ask(latestAssociation, {});
  return withContactsAt(data, place);
}

/** Does the same for a sender who is not signed in. `place` has the association's time zone and locale. */
export const withContactsAt = (data: JsonObject, place: Parameters<typeof countryOf>[0]): JsonObject =>
  normalizeContacts(data, findCountry(place)) as JsonObject;

function findCountry(place: Parameters<typeof countryOf>[0]): CountryCode | undefined {
  try {
    return countryOf(place);
  } catch (error) {
    // An invalid locale causes a RangeError. It is ignored here, since the command refuses that locale later.
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}

function normalizeContacts(value: JsonValue, country: CountryCode | undefined): JsonValue {
  if (Array.isArray(value))
    return (value as readonly JsonValue[]).map((element) => normalizeContacts(element, country));
  if (typeof value !== 'object' || value === null) return value;
  return mapValues(value as JsonObject, (fieldValue, field) => normalizeField(field, fieldValue, country));
}

function normalizeField(field: string | number, value: JsonValue, country: CountryCode | undefined): JsonValue {
  if (field === 'phones' && Array.isArray(value)) {
    const entries = value as readonly JsonValue[];
    return entries.flatMap((typedText) =>
      typeof typedText === 'string' ? normalizePhones(typedText, country) : typedText,
    );
  }
  if (typeof value !== 'string') return normalizeContacts(value, country);
  if (field === 'phone') return normalizePhone(value, country);
  if (field === 'email') return normalizeEmail(value);
  return value;
}

/** Converts a text with one or more telephone numbers. A text that can't be read is returned as it was typed. */
function normalizePhones(typedText: string, country: CountryCode | undefined): readonly string[] {
  const { phones, fault } = readPhoneNumbers(typedText, country);
  return fault ? [typedText] : phones;
}

/** Converts a text with exactly one telephone number. Any other text is returned as it was typed. */
function normalizePhone(typedText: string, country: CountryCode | undefined): string {
  const [phone, ...furtherPhones] = normalizePhones(typedText, country);
  return phone !== undefined && furtherPhones.length === 0 ? phone : typedText;
}

/**
 * Removes the blanks around dots and "@" in an e-mail address, and puts it in lower case. Phone keyboards add such
 * blanks and begin with a capital. A blank between two words stays, so that "Hawi bekele@example.org" is refused.
 */
const normalizeEmail = (typedText: string): string =>
  typedText
    .trim()
    .split(/([.@])/)
    .map((part) => part.trim())
    .join('')
    .toLowerCase();
