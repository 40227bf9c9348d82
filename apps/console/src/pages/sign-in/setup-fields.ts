// Reads and checks the form for the first association.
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
    coordinator: officer('coordinator'),
    treasurer: officer('treasurer'),
  };
}

const samePerson = 'SAME_PERSON';

/** The end of a phone number is the same with and without its country code. */
const comparable = ({ email, phone }: FirstOfficer) => ({
  email: email?.toLowerCase(),
  phone: phone?.replace(/\D/g, '').slice(-8),
});

/** The API can't tell that two entries are one person. Whoever gets the codes of both could sign in as both. */
export function findMistakes({ coordinator, treasurer }: Founding): Refusal[] {
  const one = comparable(coordinator);
  const other = comparable(treasurer);
  const contacts = (['email', 'phone'] as const).filter((field) => one[field] && one[field] === other[field]);
  const fields = isSameName(coordinator.name, treasurer.name) ? ['name', ...contacts] : contacts;
  return fields.map((field) => ({ code: samePerson, message: '', path: `treasurer.${field}` }));
}

/** By the last part of a field's name. */
const mistakes: Readonly<Record<string, Key>> = {
  name: 'setup.mistake.name',
  currency: 'setup.mistake.currency',
  timeZone: 'setup.mistake.timeZone',
  locale: 'setup.mistake.locale',
  email: 'setup.mistake.email',
  phone: 'formError.NOT_A_PHONE',
};

/** The API's sentences are for programs. The page says one thing about each field. */
export const inOwnWords = ({ t }: Visit, refused: readonly Refusal[]): Refusal[] =>
  uniqBy(refused, ({ path }) => path).map((refusal) => {
    const [first, last = first] = refusal.path?.split('.') ?? [];
    const shared = last === 'name' ? 'setup.mistake.samePerson' : 'setup.mistake.sameContact';
    const key = refusal.code === samePerson ? shared : mistakes[last ?? ''];
    const about = first === 'coordinator' || first === 'treasurer' ? t(`setup.${first}`) : undefined;
    return key ? { code: 'WRONG_FIELD', message: t(key), path: refusal.path ?? null, about } : refusal;
  });
