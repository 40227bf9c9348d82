// Enters the members of an association from its own list.
import { Type, type Static } from '@sinclair/typebox';
import { MalformedCommand, type Outcome } from '@jointly/event-store';
import {
  AdmitMember,
  AppointDelegate,
  clusterIdSchema,
  CorrectEntry,
  evidenceSchema,
  mandateScopeSchema,
  nameSchema,
  newPersonId,
  refusal,
  ReserveLegalIdentity,
  type Evidence,
} from '@jointly/domain';
import { optional, described, type JsonObject, type Refusal } from '@jointly/kernel';
import { defineDocument } from '@jointly/read-models';
import { asSignedList } from '@jointly/papers';
import { inParallel } from '../../../core/commands/each';
import { mutation } from '../../../core/commands/mutation';
import {
  CommandRefused,
  type SendCommand,
  type MutationHandler,
  type MutationContext,
} from '../../../core/commands/mutations';
import { objectType } from '../../../core/graphql/output';
import type { PayloadField } from '../../../core/graphql/payload';
import { firstCluster } from '../first-cluster';
import { enterPerson, identityOf } from '../people';
import { enterEnterprise, legalIdentityOf } from '../registration';
import { defined, personOf } from './differences';
import { membersSchema, tidied, type Listed } from './listed-member';
import { planned, type Plan } from './plan';

const input = Type.Object({
  members: described(membersSchema, 'The list, 2,000 members at most.'),
  clusterId: optional(clusterIdSchema, 'The cluster to which they belong. Absent for the association’s first one.'),
  sector: optional(nameSchema, 'What they do. Absent for the sector of their cluster.'),
  evidence: described(
    evidenceSchema,
    'The signed list. Only officers can look at it, since it shows the telephone numbers of all members.',
  ),
});

interface Row {
  readonly member: Listed;
  readonly plan: Plan;
  /** Distinguishes the steps of this row from those of others. It is the same when the list is sent again. */
  readonly part: string;
  readonly memberNumber: string | undefined;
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
    await inParallel(rows, async (row, index) => {
      const refused = refusalOf(row, rows) ?? (await enter(within(context, row.part), row, about).catch(refusalIn));
      if (refused) refusals.push({ ...refused, field: `members.${index}` });
    });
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
  const updated = writtenRows.filter(({ plan }) => plan.is === 'KNOWN').length;
  // The payload's field `listed` returns this state.
  return last && { ...last, state: { entered: writtenRows.length - updated, updated } };
};

/** A former member in a longer list is left out. Whoever adds it alone is told why nothing happens. */
function refusalOf({ plan }: Row, rows: readonly Row[]): Refusal | undefined {
  if (plan.is === 'UNCLEAR') return refusal(plan.why);
  return plan.is === 'LEFT' && rows.length === 1 ? refusal('FORMER_MEMBER') : undefined;
}

function refusalIn(error: unknown): Refusal {
  if (error instanceof CommandRefused) return error.outcome.refusal!;
  throw error;
}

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
  const { plans, nextNumber } = await work.ask(planned, { members, request: work.idempotencyKey });
  let number = nextNumber;
  return members.map((member, index) => {
    const plan = plans[index]!;
    const identity = legalIdentityOf(work, member.registrationNumber, member.name);
    const part = member.isNew || member.id ? `${identity}-${index}` : identity;
    return { member, plan, part, memberNumber: plan.is === 'NEW' && !plan.number ? `M-${number++}` : undefined };
  });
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
  { member, plan, memberNumber }: Row,
  { evidence, ...about }: About,
): Promise<void> {
  if (plan.is === 'KNOWN') return amend(work, member, plan, evidence);
  if (plan.is !== 'NEW') return;
  const { name, village } = member;
  const { identity, number: registrationNumber } = plan;
  const kind = registrationNumber ? 'FIRM' : 'ARTISAN';
  const person = personOf(member);
  const delegate = isEmpty(person) ? undefined : { person, scopes, evidence };
  // The list does not say how large a member is, so the smallest size is entered.
  const entered = {
    name,
    village,
    identity,
    registrationNumber,
    memberNumber,
    delegate,
    kind,
    size: 'MICRO',
    isMember: true,
  };
  await enterEnterprise(work, defined<unknown>({ ...entered, ...about }) as JsonObject);
}

const isEmpty = (values: object): boolean => Object.keys(values).length === 0;

/** Records where the list differs from the register. */
async function amend(
  work: MutationContext,
  member: Listed,
  { known, differences: { entry, person, delegate }, number }: Extract<Plan, { is: 'KNOWN' }>,
  evidence: Evidence,
): Promise<void> {
  const { id: enterpriseId } = known;
  // A list says who is a member. A row with an id only adds details about that enterprise.
  if (known.membership === 'NONE' && !member.id) await work.send(AdmitMember, { enterpriseId });
  if (number)
    await work.send(ReserveLegalIdentity, { enterpriseId, legalIdentity: legalIdentityOf(work, number, member.name) });
  if (!isEmpty(entry)) await work.send(CorrectEntry, { id: enterpriseId, ...entry });
  if (isEmpty(person)) return;
  if (delegate) return void (await work.send(CorrectEntry, { id: delegate.id, ...person }, 'delegate'));
  const personId = newPersonId((await enterPerson(work, person)).commandId);
  await work.send(AppointDelegate, { enterpriseId, personId, identity: identityOf(work), scopes, evidence });
}

export const RegisterEnterprises = mutation(
  {
    type: 'RegisterEnterprises',
    description:
      'A coordinator enters the members of the association from its own list, with the people who act for them. If the list is sent again, new members are added and changed details are corrected; `memberListChanges` shows that beforehand. Former members are left out. If a member can’t be entered or is unclear, nothing is entered, and `userErrors` names each such member. The mandates are valid once another person has confirmed them.',
    input,
  },
  { normalize: tidied, handle: importMembers, returns: [listedMembers] },
);
