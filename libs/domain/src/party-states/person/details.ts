// Details about a person, in commands and in events.
import { Type } from '@sinclair/typebox';
import { optional, personal, enumSchema } from '@jointly/kernel';

const phone = '\\+[1-9]\\d{6,14}';

const otherPhones = Type.String({
  pattern: `^${phone}( ${phone}){0,4}$`,
  must: 'be 1 to 5 numbers as they are dialled from anywhere, with a blank between them',
});

const sex = enumSchema('Sex', 'The sex of a person.', { FEMALE: 'She is a woman.', MALE: 'He is a man.' });

const yearOfBirth = Type.String({ pattern: '^(19|20)\\d\\d$', must: 'be a year, such as 1984' });

/**
 * The input fields for a person's details besides name and contact, which lists of members often have. Even the year
 * is text, because events store these fields encrypted, and `openText`, which decrypts them, accepts only text.
 */
export const personDetails = {
  otherPhones: optional(otherPhones, 'Further telephone numbers, with a blank between them.'),
  sex: optional(sex, 'Their sex. Absent if it is unknown.'),
  yearOfBirth: optional(yearOfBirth, 'The year in which they were born. Absent if it is unknown.'),
};

/** The same details as events store them: encrypted with the key of the person whom the field `subject` names. */
export const sealedPersonDetails = (subject: string) => ({
  otherPhones: optional(personal(otherPhones, subject)),
  sex: optional(personal(sex, subject)),
  yearOfBirth: optional(personal(yearOfBirth, subject)),
});
