// One row of an imported list of members, as the API takes it.

import { Type, type Static } from '@sinclair/typebox';
import { mapValues } from 'es-toolkit';
import {
  emailSchema,
  enterpriseIdSchema,
  listedAsSchema,
  listSchema,
  nameSchema,
  nonEmptyListSchema,
  ownNumberSchema,
  personDetails,
  personIdSchema,
  phoneSchema,
  textSchema,
} from '@jointly/domain';
import { named, optional, type JsonObject } from '@jointly/kernel';
import { visibleText } from '@jointly/tables';
import type { Ask } from '../../../core/queries/query';
import { withContacts } from '../contacts';

/** `otherPhones` is left out, since a row has all telephone numbers of a person in `phones`. */
const { otherPhones: _further, ...details } = personDetails;
export const listedSchema = named(
  'ListedMember',
  'A member in the association’s own list.',
  Type.Object({
    id: optional(enterpriseIdSchema, 'The member, if it is in the register already and details are added.'),
    isNew: optional(Type.Boolean(), 'True if it is another one than those in the register that it is like.'),
    name: nameSchema,
    registrationNumber: optional(textSchema(100), 'Its registration or tax number. Absent if it has none.'),
    memberNumber: optional(ownNumberSchema, 'Its number in the association’s own list, such as "107".'),
    village: optional(nameSchema, 'Its village or town.'),
    person: optional(nameSchema, 'The person who acts for it. Absent if the member’s name is the name of a person.'),
    isNewPerson: optional(
      Type.Boolean(),
      'True if that person is no officer, even if the row has an officer’s name and contact.',
    ),
    officerId: optional(
      personIdSchema,
      'The officer who is that person, and gets the mandate. Without it, an officer is recognised only if the row has their telephone number or e-mail address.',
    ),
    phones: optional(listSchema(phoneSchema, 6), 'The telephone numbers of that person.'),
    email: optional(emailSchema, 'The e-mail address of that person.'),
    ...details,
    listedAs: optional(listedAsSchema),
  }),
);
export type Listed = Static<typeof listedSchema>;

export const listContacts = ({ phones = [], email }: Listed): string[] => [...phones, ...(email ? [email] : [])];

export const membersSchema = nonEmptyListSchema(listedSchema, 2_000);

/**
 * Cleans the rows of a list. It removes the blanks and invisible marks that come with copied cells, and brings
 * telephone numbers and e-mail addresses into one form.
 */
export function tidyMemberList(data: JsonObject, ask: Ask): Promise<JsonObject> {
  const members = (data['members'] as readonly JsonObject[]).map((member) =>
    mapValues(member, (value) => (typeof value === 'string' ? visibleText(value) : value)),
  );
  return withContacts({ ...data, members }, ask);
}
