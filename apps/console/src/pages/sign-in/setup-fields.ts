// Reads and checks the form for a new association.
import { uniqBy } from 'es-toolkit';
import type { FirstOfficer, Founding, Refusal } from '@jointly/console-contract';
import type { Key } from '@jointly/languages';
import { readText } from '../../forms/form-text';
import type { Visit } from '../../visit';
import { isSameName } from '../../parts/members/same-name';

export function readFounding(form: FormData): Founding {
  const read = (name: string): string => readText(form, name).trim();
  const officer = (role: string): FirstOfficer => ({
    name: read(`${role}.name`),
    email: read(`${role}.email`) || null,
    phone: read(`${role}.phone`) || null,
  });
  return {
    name: read('name'),
    currency: read('currency'),
    timeZone: read('timeZone'),
    locale: read('locale'),
    rules: { membersMayStart: read('membersMayStart') === 'true', splitsAtOnce: read('splitsAtOnce') === 'true' },
    coordinator: officer('coordinator'),
    treasurer: officer('treasurer'),
  };
}

const samePersonCode = 'SAME_PERSON';

/** Makes contacts comparable. The last eight digits of a phone number are the same with or without a country code. */
const normalizeContacts = ({ email, phone }: FirstOfficer) => ({
  email: email?.toLowerCase(),
  phone: phone?.replace(/\D/g, '').slice(-8),
});

/**
 * Refuses a treasurer with the coordinator's name or contact. The API can't tell that two entries are one person, and
 * whoever gets the codes of both could sign in as both.
 */
export function findMistakes({ coordinator, treasurer }: Founding): Refusal[] {
  const coordinatorContacts = normalizeContacts(coordinator);
  const treasurerContacts = normalizeContacts(treasurer);
  const sharedContacts = (['email', 'phone'] as const).filter(
    (field) => coordinatorContacts[field] && coordinatorContacts[field] === treasurerContacts[field],
  );
  const fields = isSameName(coordinator.name, treasurer.name) ? ['name', ...sharedContacts] : sharedContacts;
  return fields.map((field) => ({ code: samePersonCode, message: '', path: `treasurer.${field}` }));
}

/** The text for a mistake in each field, by the last part of the field's name. */
const mistakeTextKeys: Readonly<Record<string, Key>> = {
  name: 'setup.mistake.name',
  firm: 'setup.mistake.name',
  currency: 'setup.mistake.currency',
  timeZone: 'setup.mistake.timeZone',
  locale: 'setup.mistake.locale',
  email: 'setup.mistake.email',
  phone: 'formError.NOT_A_PHONE',
};

/** Replaces the API's messages, which are written for programs, with one sentence for each field. */
export const rewordRefusals = (visit: Visit, refusals: readonly Refusal[]): Refusal[] =>
  uniqBy(refusals, ({ path }) => path).map((refusal) => rewordRefusal(visit, refusal));

function rewordRefusal({ t }: Visit, refusal: Refusal): Refusal {
  // A path is a field of the association, such as "currency", or of an officer, such as "treasurer.email".
  const [section, field = section] = refusal.path?.split('.') ?? [];
  const samePersonKey = field === 'name' ? 'setup.mistake.samePerson' : 'setup.mistake.sameContact';
  const key = refusal.code === samePersonCode ? samePersonKey : mistakeTextKeys[field ?? ''];
  if (!key) return refusal;
  const about = section === 'coordinator' || section === 'treasurer' ? t(`setup.${section}`) : undefined;
  return { code: 'WRONG_FIELD', message: t(key), path: refusal.path ?? null, about };
}
