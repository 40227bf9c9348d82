// The mutations that create, correct and erase associations, people and enterprises.
import { Type } from '@sinclair/typebox';
import { omit } from 'es-toolkit';
import { idsOf, optional, platform, named, described, type JsonObject } from '@jointly/kernel';
import {
  AppointDelegate,
  clusterIdSchema,
  CorrectCluster,
  CorrectEntry,
  CreateAssociation,
  enterpriseIdSchema,
  EraseEntry,
  nameSchema,
  newMandateId,
  newPersonId,
  nonEmptyListSchema,
  personIdSchema,
  refusal,
  RegisterEnterprise,
  RegisterPerson,
  ReserveLegalIdentity,
  roleSchema,
  textSchema,
} from '@jointly/domain';
import { MalformedCommand } from '@jointly/event-store';
import { wholeList, consortia, enterpriseShape, personShape } from '@jointly/read-models';
import { allOrNothing, type MutationHandler } from '../../core/commands/handler';
import { idOfStream, mutation } from '../../core/commands/mutation';
import { Node } from '../../core/graphql/types/interfaces';
import { changedEntity } from '../../core/commands/payload';
import { defineQuery } from '../../core/queries/query';
import { withContacts } from './contacts';
import { enterEnterprise } from './enter-enterprise';
import { isNumberOfAnother } from './member-numbers.queries';
import { enterPerson, hashLogin, login, person, type Login, type PersonData } from './people';
import { formerTexts } from './texts.fields';
import { withCodeCorrected } from './correct-code';
import { openDebtsOfMember } from './open-debts.queries';

// Most of these mutations need several commands, since each command is decided on a stream of its own. `allOrNothing`
// tries all commands before the first one is recorded, so that a refusal leaves nothing behind. An interrupted request
// is completed by sending it again.

/** An association can't have the id `platform`, which names the installation's own log. */
const associationIdSchema = Type.String({
  title: 'ID',
  pattern: `^(?!${platform}$)[a-z][a-z0-9_]{0,63}$`,
  must: `be lower-case letters and digits, and not "${platform}"`,
});

interface Officer {
  readonly person: PersonData;
  readonly role: string;
}

/** Enters the coordinator and the other first officers as people, and then creates the association with them. */
const foundAssociation: MutationHandler = async (
  work,
  { associationId: _new, coordinator, officers, ...associationData },
) => {
  const coordinatorOutcome = await enterPerson(work, coordinator as PersonData);
  const appointed: JsonObject[] = [];
  for (const [index, { person, role }] of (officers as unknown as Officer[]).entries()) {
    const { commandId: officerCommandId } = await enterPerson(work, person, `officer ${index}`);
    appointed.push({ personId: newPersonId(officerCommandId), role });
  }
  await work.send(CreateAssociation, {
    ...associationData,
    personId: newPersonId(coordinatorOutcome.commandId),
    officers: appointed,
  });
  // The payload's `coordinatorId` is derived from this outcome.
  return coordinatorOutcome;
};

/** The books of all consortia. An enterprise or a supplier may have accounts in them too. */
const otherBooks = defineQuery({
  waitsFor: [consortia],
  latest: true,
  answer: async (_viewer, _args: object, models): Promise<string[]> =>
    idsOf((await models.consortia.consortia(wholeList)).entries),
});

/**
 * Erases a person, an enterprise or a supplier. After the erasure is recorded, the key that encrypts the entry's data
 * is destroyed. Without that key, the data can't be read in any copy of the log.
 */
const erase: MutationHandler = async ({ send, ask, association, keys }, data) => {
  const id = data['id'] as string;
  const memberDebts = id.startsWith('enterprise_') ? await ask(openDebtsOfMember, { id }) : [];
  const books = !id.startsWith('person_') && { books: await ask(otherBooks, {}) };
  const outcome = await send(EraseEntry, { ...data, ...books, ...(memberDebts.length > 0 && { memberDebts }) });
  // An erasure that waives debts may wait for its approval, also if this request repeats it. A process destroys the key then.
  if (!data['waivesDebts']) keys.store.destroy(association, id);
  return outcome;
};

const correctDetails: MutationHandler = async (work, { login, ...correction }) => {
  const id = (correction['partId'] ?? correction['id']) as string;
  // The command also gets the texts as they were before the correction. A person's former details are not passed on.
  const formerTextsInput = !id.startsWith('person_') && { former: await work.ask(formerTexts, { id }) };
  return work.send(CorrectEntry, {
    ...correction,
    ...formerTextsInput,
    ...(login && { identity: hashLogin(work, login as Login) }),
  });
};

/**
 * Corrects an entry whose registration number changes. The new number is reserved while the correction waits for
 * approval, so that no other enterprise is entered with it.
 */
const correctWithNumber = allOrNothing(async (work, data) => {
  const legalIdentity = work.keys.secrets.legalIdentityKey(work.association, data['registrationNumber'] as string);
  const outcome = await correctDetails(work, { ...data, legalIdentity });
  await work.send(ReserveLegalIdentity, { legalIdentity, enterpriseId: data['id'] as string });
  return outcome;
});

const correct: MutationHandler = async (work, data) => {
  const number = data['memberNumber'];
  if (typeof number === 'string' && (await work.ask(isNumberOfAnother, { id: data['id'] as string, number })))
    throw new MalformedCommand([{ ...refusal('NUMBER_OF_ANOTHER'), field: 'memberNumber' }]);
  if (data['registrationNumber'] !== undefined) return correctWithNumber(work, data);
  return data['code'] === undefined ? correctDetails(work, data) : withCodeCorrected(correctDetails)(work, data);
};

// The mutation takes the details of the first people in place of their ids, so it leaves out these fields of the
// command.
const { personId: _first, officers: _officers, ...association } = CreateAssociation.input.properties;
const registrationNumber = described(
  textSchema(100),
  'Its registration or tax number. There is one record for each number, so that an enterprise keeps its history when it registers again. Without one, the association gives it a member number.',
);

const personDetails = described(person, 'Their name, contacts and login.');

const officer = named(
  'Officer',
  'An officer from the first day.',
  Type.Object({
    person: personDetails,
    role: described(roleSchema, 'Their role. Auditors can only be appointed later.'),
  }),
);

const mandate = omit(AppointDelegate.input.properties, ['enterpriseId', 'personId', 'identity', 'listedAs']);
const delegate = named(
  'Delegate',
  'A delegate of an enterprise, appointed by a signed paper.',
  Type.Object({ person: personDetails, ...mandate }),
);

export const registrationMutations = [
  mutation(
    {
      ...CreateAssociation,
      input: Type.Object({
        associationId: described(
          associationIdSchema,
          'Its id, of lower-case letters and digits. It can’t be changed later.',
        ),
        ...association,
        coordinator: described(person, 'Its first coordinator.'),
        officers: described(
          nonEmptyListSchema(officer, 20),
          'The other officers from the first day. At least one is needed, because every later role takes two people of the association.',
        ),
      }),
    },
    {
      creates: ['coordinatorId', newPersonId],
      normalize: withContacts,
      handle: allOrNothing(foundAssociation),
      founds: 'associationId',
    },
  ),
  mutation(
    { ...RegisterPerson, input: Type.Object({ person: personDetails }) },
    {
      returns: [changedEntity(personShape)],
      creates: ['personId', newPersonId],
      normalize: withContacts,
      handle: allOrNothing((work, data) => enterPerson(work, data['person'] as PersonData)),
    },
  ),
  mutation(
    {
      ...RegisterEnterprise,
      description:
        'A coordinator enters an enterprise, optionally with its membership and its delegate. The delegate’s mandate takes effect once another person has confirmed it.',
    },
    {
      omit: ['enterpriseId', 'legalIdentity', 'memberNumber', 'ownNumber', 'clusterId', 'sector'],
      add: {
        clusterId: optional(clusterIdSchema, 'The cluster that it belongs to. Absent for the association’s first one.'),
        sector: optional(nameSchema, 'What the enterprise does. Absent for the sector of its cluster.'),
        registrationNumber: Type.Optional(registrationNumber),
        isMember: optional(Type.Boolean(), 'Whether it is admitted as a member at once.'),
        delegate: optional(delegate, 'Its delegate. Absent to appoint one later.'),
      },
      returns: [changedEntity(enterpriseShape)],
      creates: ['enterpriseId', idOfStream],
      normalize: withContacts,
      handle: allOrNothing(enterEnterprise),
    },
  ),
  mutation(
    {
      ...AppointDelegate,
      input: Type.Object({
        enterpriseId: enterpriseIdSchema,
        personId: personIdSchema,
        ...mandate,
        login: optional(
          login,
          'The person’s login, as they gave it to you in person. Required if a delegate passes a mandate on.',
        ),
      }),
    },
    {
      returns: [changedEntity(enterpriseShape)],
      creates: ['mandateId', newMandateId],
      normalize: withContacts,
      handle: (work, { login, ...appointed }) =>
        work.send(AppointDelegate, { ...appointed, identity: hashLogin(work, login as Login | undefined) }),
    },
  ),
  mutation(CorrectEntry, {
    omit: ['identity', 'former', 'legalIdentity', 'listedAs'],
    add: { login: optional(login, 'The person’s login, as they gave it to you in person.') },
    returns: [changedEntity(Node)],
    normalize: withContacts,
    handle: correct,
  }),
  mutation(CorrectCluster, { returns: [changedEntity(Node)] }),
  mutation(EraseEntry, { returns: [changedEntity(Node)], handle: erase }),
];
