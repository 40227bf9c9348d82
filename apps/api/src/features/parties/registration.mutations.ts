// The mutations that create, correct and erase associations, people and enterprises.
import { Type } from '@sinclair/typebox';
import {
  commandId,
  optional,
  platform,
  named,
  newId,
  described,
  type EnterpriseId,
  type JsonObject,
} from '@jointly/kernel';
import {
  AdmitMember,
  AppointDelegate,
  clusterIdSchema,
  CorrectEntry,
  CreateAssociation,
  enterpriseIdSchema,
  EraseEntry,
  nameSchema,
  newMandateId,
  newPersonId,
  personIdSchema,
  objectSchema,
  RegisterEnterprise,
  RegisterPerson,
  ReserveLegalIdentity,
  roleSchema,
  textSchema,
  type LegalIdentityState,
} from '@jointly/domain';
import { consortia, enterpriseShape, personShape } from '@jointly/read-models';
import { idOfStream, mutation } from '../../core/commands/mutation';
import { allOrNothing, type MutationHandler, type MutationContext } from '../../core/commands/mutations.service';
import { Node } from '../../core/graphql/types/interfaces';
import { changedEntity } from '../../core/commands/payload';
import { defineQuery } from '../../core/queries/query';
import { withContacts } from './contacts';
import { firstCluster } from './first-cluster';
import { memberNumberFor } from './member-numbers.queries';
import { enterPerson, identityOf, login, person, type Login, type PersonData } from './people';

// Mutations that need several commands, since each command is decided on a stream of its own. All commands are tried
// before the first one is recorded, so that a refusal leaves nothing behind. An interrupted request is completed by
// sending it again.

/** The installation's own log is no association. Its people are operators. */
const associationIdSchema = Type.String({
  title: 'ID',
  pattern: `^(?!${platform}$)[a-z][a-z0-9_]{0,63}$`,
  must: `be lower-case letters and digits, and not "${platform}"`,
});

interface Officer {
  readonly person: PersonData;
  readonly role: string;
}

const foundAssociation: MutationHandler = async (work, { associationId: _new, coordinator, officers, ...founded }) => {
  const registered = await enterPerson(work, coordinator as PersonData);
  const appointed: JsonObject[] = [];
  for (const [index, { person, role }] of (officers as unknown as Officer[]).entries()) {
    const { commandId: entered } = await enterPerson(work, person, `officer ${index}`);
    appointed.push({ personId: newPersonId(entered), role });
  }
  await work.send(CreateAssociation, { ...founded, personId: newPersonId(registered.commandId), officers: appointed });
  // The payload's `coordinatorId` is derived from this outcome.
  return registered;
};

/**
 * Enters an enterprise under the record that owns its registration number. A number that is registered again leads to
 * the existing record with its history. A list of members can give an `identity` to be used in place of the number.
 */
export const enterEnterprise: MutationHandler = async (
  work,
  { registrationNumber, identity, isMember, delegate, ...data },
) => {
  const { send, association, actor, idempotencyKey, keys } = work;
  // The same whenever this request is sent again. The id of a new enterprise is derived from it.
  const thisRegistration = commandId(keys.secrets.hash, association, actor, RegisterEnterprise.type, idempotencyKey);
  const wanted = newId('enterprise', thisRegistration) as EnterpriseId;
  const entered = { ...(await firstClusterUnlessNamed(work, data)), ...data };
  const legalIdentity = legalIdentityOf(
    work,
    (identity ?? registrationNumber) as string | undefined,
    data['name'] as string,
  );
  const reserved = await send(ReserveLegalIdentity, { legalIdentity, enterpriseId: wanted });
  const enterpriseId = (reserved.state as LegalIdentityState).enterpriseId ?? wanted;
  const memberNumber =
    registrationNumber === undefined &&
    (await freeNumber(work, enterpriseId, data['memberNumber'] as string | undefined));
  const registered = await send(RegisterEnterprise, {
    ...entered,
    legalIdentity,
    enterpriseId,
    ...(memberNumber && { memberNumber }),
  });
  const admitted = isMember ? await send(AdmitMember, { enterpriseId }) : registered;
  if (!delegate) return admitted;
  const { person, ...mandate } = delegate as unknown as Delegate;
  const personId = newPersonId((await enterPerson(work, person)).commandId);
  return send(AppointDelegate, { ...mandate, enterpriseId, personId, identity: identityOf(work, person.login) });
};

/**
 * The first member number that no other enterprise has, beginning with `given`. It is reserved like a registration
 * number, since several enterprises may be registered at the same time.
 */
async function freeNumber(work: MutationContext, enterpriseId: EnterpriseId, given?: string): Promise<string> {
  const wanted = given ?? (await work.ask(memberNumberFor, enterpriseId));
  const { state } = await work.send(
    ReserveLegalIdentity,
    { legalIdentity: work.keys.secrets.legalIdentityKey(work.association, `member number ${wanted}`), enterpriseId },
    // Each number that is tried needs a command of its own.
    wanted,
  );
  return (state as LegalIdentityState).enterpriseId === enterpriseId
    ? wanted
    : freeNumber(work, enterpriseId, `M-${Number(wanted.slice(2)) + 1}`);
}

const firstClusterUnlessNamed = (work: MutationContext, data: JsonObject): Promise<object> | object =>
  'clusterId' in data && 'sector' in data ? {} : firstCluster(work, data);

/** An enterprise without a registration number is recognised by its name. */
export const legalIdentityOf = (
  { keys, association }: MutationContext,
  registrationNumber: string | undefined,
  name: string,
) => keys.secrets.legalIdentityKey(association, registrationNumber ?? `without number ${name}`);

type Delegate = JsonObject & { readonly person: PersonData };

/** The books of all consortia. An enterprise or a supplier may have accounts in them too. */
const otherBooks = defineQuery({
  waitsFor: [consortia],
  latest: true,
  answer: async (_viewer, _args: object, models): Promise<string[]> =>
    (await models.consortia.consortia({ first: 1000 })).entries.map(({ id }) => id),
});

/**
 * After the erasure is recorded, the subject's key is destroyed. Without it, the data can't be read in any copy of the
 * log.
 */
const erase: MutationHandler = async ({ send, ask, association, keys }, data) => {
  const isParty = !(data['id'] as string).startsWith('person_');
  const erased = await send(EraseEntry, { ...data, ...(isParty && { books: await ask(otherBooks, {}) }) });
  keys.store.destroy(association, data['id'] as string);
  return erased;
};

// The fields of the commands that clients fill in. The server finds the others itself, or the mutation declares them
// anew.
const { books: _books, ...erasure } = EraseEntry.input.properties;
const { personId: _first, officers: _officers, ...association } = CreateAssociation.input.properties;
const {
  enterpriseId: _record,
  legalIdentity: _hash,
  memberNumber: _given,
  clusterId: _cluster,
  sector: _sector,
  ...enterprise
} = RegisterEnterprise.input.properties;
const registrationNumber = described(
  textSchema(100),
  'Its registration or tax number. There is one record for each number, so that an enterprise keeps its history when it registers again. Without one, the association gives it a member number.',
);

const officer = named(
  'Officer',
  'An officer from the first day.',
  Type.Object({
    person: described(person, 'Their name, contacts and login.'),
    role: described(roleSchema, 'Their role. Auditors can only be appointed later.'),
  }),
);

const { enterpriseId: _of, personId: _whose, identity: _how, ...mandate } = AppointDelegate.input.properties;
const { identity: _hashed, ...entry } = CorrectEntry.input.properties;
const delegate = named(
  'Delegate',
  'A delegate of an enterprise, appointed by a signed paper.',
  Type.Object({ person: described(person, 'Their name, contacts and login.'), ...mandate }),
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
          Type.Array(officer, { minItems: 1, maxItems: 20 }),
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
    { ...RegisterPerson, input: Type.Object({ person: described(person, 'Their name, contacts and login.') }) },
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
      input: Type.Object({
        ...enterprise,
        clusterId: optional(clusterIdSchema, 'The cluster that it belongs to. Absent for the association’s first one.'),
        sector: optional(nameSchema, 'What the enterprise does. Absent for the sector of its cluster.'),
        registrationNumber: Type.Optional(registrationNumber),
        isMember: optional(Type.Boolean(), 'Whether it is admitted as a member at once.'),
        delegate: optional(delegate, 'Its delegate. Absent to appoint one later.'),
      }),
    },
    {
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
        work.send(AppointDelegate, { ...appointed, identity: identityOf(work, login as Login | undefined) }),
    },
  ),
  mutation(
    {
      ...CorrectEntry,
      input: Type.Object({
        ...entry,
        login: optional(login, 'The person’s login, as they gave it to you in person.'),
      }),
    },
    {
      returns: [changedEntity(Node)],
      normalize: withContacts,
      handle: (work, { login, ...corrected }) =>
        work.send(CorrectEntry, { ...corrected, ...(login && { identity: identityOf(work, login as Login) }) }),
    },
  ),
  mutation({ ...EraseEntry, input: objectSchema(erasure) }, { returns: [changedEntity(Node)], handle: erase }),
];
