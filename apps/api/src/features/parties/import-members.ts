// Enters the members of an association from its own list.
import { Type, type Static } from '@sinclair/typebox';
import { MalformedCommand, type Outcome } from '@jointly/event-store';
import {
  AdmitMember,
  AppointDelegate,
  clusterIdSchema,
  CorrectEntry,
  emailSchema,
  enterpriseIdSchema,
  evidenceSchema,
  mandateScopeSchema,
  nameSchema,
  newPersonId,
  refusal,
  personDetails,
  phoneSchema,
  textSchema,
  type Evidence,
} from '@jointly/domain';
import { named, optional, described, type JsonObject, type Refusal } from '@jointly/kernel';
import { defineDocument } from '@jointly/read-models';
import { asSignedList } from '@jointly/papers';
import { inParallel } from '../../core/commands/each';
import { mutation } from '../../core/commands/mutation';
import {
  CommandRefused,
  type SendCommand,
  type MutationHandler,
  type MutationContext,
} from '../../core/commands/mutations';
import { objectType } from '../../core/graphql/output';
import type { PayloadField } from '../../core/graphql/payload';
import { sameName } from '../../core/queries/search';
import { withContacts } from './contacts';
import { firstCluster } from './first-cluster';
import { listedAlready, type KnownDelegate, type KnownMember } from './listed-already';
import { enterPerson, identityOf } from './people';
import { enterEnterprise, legalIdentityOf } from './registration';

/** The list has one field for all telephone numbers of a person. */
const { otherPhones: _further, ...details } = personDetails;
const listed = named(
  'ListedMember',
  'A member in the association’s own list.',
  Type.Object({
    id: optional(enterpriseIdSchema, 'The member, if it is in the register already and details are added.'),
    name: nameSchema,
    registrationNumber: optional(textSchema(100), 'Its registration or tax number. Absent if it has none.'),
    village: optional(nameSchema, 'Its village or town.'),
    person: optional(nameSchema, 'The person who acts for it. Absent if the member’s name is the name of a person.'),
    phones: optional(Type.Array(phoneSchema, { maxItems: 6 }), 'The telephone numbers of that person.'),
    email: optional(emailSchema, 'The e-mail address of that person.'),
    ...details,
  }),
);
type Listed = Static<typeof listed>;

const input = Type.Object({
  members: described(Type.Array(listed, { minItems: 1, maxItems: 2_000 }), 'The list, 2,000 members at most.'),
  clusterId: optional(clusterIdSchema, 'The cluster to which they belong. Absent for the association’s first one.'),
  sector: optional(nameSchema, 'What they do. Absent for the sector of their cluster.'),
  evidence: described(
    evidenceSchema,
    'The signed list. Only officers can look at it, since it shows the telephone numbers of all members.',
  ),
});

interface Row {
  readonly member: Listed;
  /** The enterprise, if it is in the register already. */
  readonly known: KnownMember | null;
  /** Distinguishes the steps of this row from those of others. It is the same when the list is sent again. */
  readonly part: string;
  readonly memberNumber?: string;
  /** Whether the row has only a name, and it is not clear whether the member with this name is meant. */
  readonly isUnclear: boolean;
}

/**
 * Tries all rows before it enters the first one. Members that are in the register already are corrected, so a list can be
 * sent again.
 */
const importMembers: MutationHandler = async (work, data) => {
  const { members, evidence, ...cluster } = data as unknown as Static<typeof input>;
  const rows = await rowsOf(work, members);
  const refusals: Refusal[] = [];
  const enterAll = async (context: MutationContext): Promise<void> => {
    const about = { ...(await firstCluster(context, cluster)), ...cluster, evidence: asSignedList(evidence) };
    await inParallel(rows, async (row, index) =>
      row.isUnclear
        ? refusals.push({ ...refusal('SAME_NAME'), field: `members.${index}` })
        : enter(within(context, row.part), row, about).catch((error: unknown) => {
            if (!(error instanceof CommandRefused)) throw error;
            refusals.push({ ...error.outcome.refusal!, field: `members.${index}` });
          }),
    );
    if (refusals.length > 0) throw new MalformedCommand(refusals);
  };
  await enterAll(work.rehearsed());
  let last: Outcome | undefined;
  const writtenParts = new Set<string | undefined>();
  const send: SendCommand = async (definition, stepData, part) => {
    const outcome = await work.send(definition, stepData, part);
    if (!last || outcome.position > last.position) last = outcome;
    // The steps of a row have names that begin with the row's `part`.
    writtenParts.add(part?.split(' ')[0]);
    return outcome;
  };
  await enterAll({ ...work, send });
  const writtenRows = rows.filter(({ part }) => writtenParts.has(part));
  const updated = writtenRows.filter(({ known }) => known !== null).length;
  // The payload's field `listed` returns this state.
  return last && { ...last, state: { entered: writtenRows.length - updated, updated } };
};

const ListedMembers = objectType(
  defineDocument('ListedMembers', 'What a list of members changed in the register.', {
    entered: described(Type.Integer(), 'The number of new members.'),
    updated: described(Type.Integer(), 'The number of members in the register whose details were changed.'),
  }),
);

const listedMembers: PayloadField = {
  field: 'listed',
  type: () => ListedMembers,
  read: ({ refusal, state }) => (refusal ? null : (state as object)),
};

async function rowsOf(work: MutationContext, members: readonly Listed[]): Promise<Row[]> {
  const listedMembers = members.map(({ id, registrationNumber, name }) => ({
    ...defined({ id, registrationNumber }),
    legalIdentity: legalIdentityOf(work, registrationNumber, name),
  }));
  const { known, nextNumber } = await work.ask(listedAlready, listedMembers);
  let number = nextNumber;
  const earlierParts = new Set<string>();
  return members.map((member, index) => {
    const part = listedMembers[index]!.legalIdentity;
    const isNameOnly = !member.registrationNumber && !member.id;
    const isUnclear = isNameOnly && (earlierParts.has(part) || isAnother(member, known[index]!));
    earlierParts.add(part);
    const row = { member, known: known[index]!, part, isUnclear };
    return row.known || member.registrationNumber ? row : { ...row, memberNumber: `M-${number++}` };
  });
}

/**
 * Whether the row is about another member than the one with the same name in the register. It is if the village or all
 * telephone numbers differ, unless a telephone number or the name of the person who acts for the member is the same.
 */
function isAnother({ name, village, phones = [], person = name }: Listed, known: KnownMember | null): boolean {
  if (!known) return false;
  const { delegates } = known;
  const numbers = delegates.flatMap(({ phone, otherPhones }) => [phone ?? [], otherPhones?.split(' ') ?? []].flat());
  if (phones.some((phone) => numbers.includes(phone))) return false;
  if (!sameName(person, name) && delegates.some((one) => one.name && sameName(one.name, person))) return false;
  const isElsewhere = Boolean(village && known.village) && !sameName(village!, known.village!);
  return isElsewhere || (phones.length > 0 && numbers.length > 0);
}

/** The same work for one row, with idempotency keys of its own. */
const within = (work: MutationContext, part: string): MutationContext => ({
  ...work,
  idempotencyKey: `${work.idempotencyKey} ${part}`,
  send: (definition, data, step = '') => work.send(definition, data, `${part} ${step}`),
});

interface About {
  readonly clusterId: string;
  readonly sector: string;
  readonly evidence: Evidence;
}

/** People who act for a member in a list get a mandate for everything. */
const scopes = Object.keys(mandateScopeSchema.words);

async function enter(
  work: MutationContext,
  { member, known, memberNumber }: Row,
  { evidence, ...about }: About,
): Promise<void> {
  const { name, village, registrationNumber } = member;
  const person = personOf(member);
  if (known) {
    // A list says who is a member. A row with an id only adds details about that enterprise.
    if (!known.isMember && !member.id) await work.send(AdmitMember, { enterpriseId: known.id });
    return amend(work, known, { entry: defined({ name, village }), person, evidence });
  }
  const kind = registrationNumber ? 'FIRM' : 'ARTISAN';
  const delegate = person && { person, scopes, evidence };
  // The list does not say how large a member is, so the smallest size is entered.
  const entered = { name, village, registrationNumber, memberNumber, delegate, kind, size: 'MICRO', isMember: true };
  await enterEnterprise(work, defined({ ...entered, ...about }));
}

interface ListedDetails {
  readonly entry: JsonObject;
  readonly person: JsonObject | undefined;
  readonly evidence: Evidence;
}

/** Records where the list differs from the register. */
async function amend(
  work: MutationContext,
  known: KnownMember,
  { entry, person, evidence }: ListedDetails,
): Promise<void> {
  const { id: enterpriseId } = known;
  await correct(work, known, entry);
  if (!person) return;
  const { delegates } = known;
  const delegate =
    delegates.find(({ name }) => name && sameName(name, person['name'] as string)) ??
    delegates.find(({ phone }) => phone && phone === person['phone']);
  if (delegate) return correct(work, delegate, person);
  const personId = newPersonId((await enterPerson(work, person)).commandId);
  const noLogin = identityOf(work);
  await work.send(AppointDelegate, { enterpriseId, personId, identity: noLogin, scopes, evidence });
}

async function correct(
  work: MutationContext,
  { id, ...known }: KnownMember | KnownDelegate,
  listedDetails: JsonObject,
): Promise<void> {
  const changed = Object.entries(listedDetails).filter(([field, value]) => known[field as 'name'] !== value);
  if (changed.length > 0) await work.send(CorrectEntry, { id, ...Object.fromEntries(changed) });
}

/** If the list names no person, the member's name is that of a person. */
function personOf({ name, person, phones = [], email, sex, yearOfBirth }: Listed): JsonObject | undefined {
  const [phone, ...others] = phones;
  if (!person && !phone && !email) return undefined;
  const otherPhones = others.length > 0 ? others.join(' ') : undefined;
  return defined({ name: person ?? name, phone, otherPhones, email, sex, yearOfBirth });
}

const defined = (values: Readonly<Record<string, unknown>>): JsonObject =>
  Object.fromEntries(Object.entries(values).filter(([, value]) => value !== undefined)) as JsonObject;

export const RegisterEnterprises = mutation(
  {
    type: 'RegisterEnterprises',
    description:
      'A coordinator enters the members of the association from its own list, with the people who act for them. If the list is sent again, new members are added and changed details are corrected. If a member can’t be entered, nothing is entered, and `userErrors` names each such member. The mandates are valid once another person has confirmed them.',
    input,
  },
  { normalize: withContacts, handle: importMembers, returns: [listedMembers] },
);
