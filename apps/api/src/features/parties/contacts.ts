// Brings telephone numbers and e-mail addresses into one form.
import { mapValues } from 'es-toolkit';
import { countryOf, phonesIn, type CountryCode } from '@jointly/contacts';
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
  if (!/"(phones?|email)":/.test(JSON.stringify(data))) return data;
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
  if (Array.isArray(value)) return (value as readonly JsonValue[]).map((each) => normalizeContacts(each, country));
  if (typeof value !== 'object' || value === null) return value;
  return mapValues(value as JsonObject, (given, field) => {
    if (field === 'phones' && Array.isArray(given))
      return (given as readonly JsonValue[]).flatMap((typed) =>
        typeof typed === 'string' ? normalizePhones(typed, country) : typed,
      );
    if (typeof given !== 'string') return normalizeContacts(given, country);
    return field === 'phone' ? normalizePhone(given, country) : field === 'email' ? normalizeEmail(given) : given;
  });
}

/** People write several numbers in one field. */
function normalizePhones(typed: string, country: CountryCode | undefined): readonly string[] {
  const { phones, fault } = phonesIn(typed, country);
  return fault ? [typed] : phones;
}

function normalizePhone(typed: string, country: CountryCode | undefined): string {
  const phones = normalizePhones(typed, country);
  return phones.length === 1 ? phones[0]! : typed;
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
