// Brings telephone numbers and e-mail addresses into one form.
import { mapValues } from 'es-toolkit';
import { countryOf, readPhoneNumbers, type CountryCode } from '@jointly/contacts';
import type { JsonObject, JsonValue } from '@jointly/kernel';
import { defineQuery, type Ask } from '../../core/queries/query';
import { association } from './association.fields';

/** Waits for the read model, since the association may have been founded a moment ago. */
const latestAssociation = defineQuery({ ...association, latest: true });

/**
 * Converts all telephone numbers and e-mail addresses in an input, at any depth. A number without a country code
 * belongs to the association's country. Text that can't be read is left unchanged, and the command refuses it.
 */
export async function withContacts(data: JsonObject, ask: Ask): Promise<JsonObject> {
  const hasContactField = /"(phones?|email)":/.test(JSON.stringify(data));
  if (!hasContactField) return data;
  // The input for a new association says where it is.
  const place = 'timeZone' in data ? (data as { timeZone: string; locale?: string }) : await ask(latestAssociation, {});
  return normalizeContacts(data, findCountry(place)) as JsonObject;
}

function findCountry(place: Parameters<typeof countryOf>[0]): CountryCode | undefined {
  try {
    return countryOf(place);
  } catch (error) {
    // The command refuses a language that does not exist.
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
    return entries.flatMap((typed) => (typeof typed === 'string' ? normalizePhones(typed, country) : typed));
  }
  if (typeof value !== 'string') return normalizeContacts(value, country);
  if (field === 'phone') return normalizePhone(value, country);
  if (field === 'email') return normalizeEmail(value);
  return value;
}

/** People write several numbers in one field. */
function normalizePhones(typed: string, country: CountryCode | undefined): readonly string[] {
  const { phones, fault } = readPhoneNumbers(typed, country);
  return fault ? [typed] : phones;
}

function normalizePhone(typed: string, country: CountryCode | undefined): string {
  const [phone, ...furtherPhones] = normalizePhones(typed, country);
  return phone !== undefined && furtherPhones.length === 0 ? phone : typed;
}

/**
 * Phone keyboards add blanks around dots and begin with a capital. Capitals have no meaning in addresses. A blank between
 * two words stays, so that "Hawi bekele@example.org" is refused.
 */
const normalizeEmail = (typed: string): string =>
  typed
    .trim()
    .split(/([.@])/)
    .map((part) => part.trim())
    .join('')
    .toLowerCase();
