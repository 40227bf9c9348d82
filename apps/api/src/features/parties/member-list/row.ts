// Enters one row of a list of members.
import {
  AdmitMember,
  AppointDelegate,
  CorrectEntry,
  mandateScopeSchema,
  newPersonId,
  ReserveLegalIdentity,
  type Evidence,
} from '@jointly/domain';
import { ifSet, type JsonObject } from '@jointly/kernel';
import type { MutationContext } from '../../../core/commands/handler';
import { enterEnterprise, hashLegalIdentity } from '../enter-enterprise';
import { enterPerson, hashLogin } from '../people';
import { listedPerson } from './differences';
import type { Listed } from './listed-member';
import { planned, type Plan } from './plan.queries';

export interface Row {
  /** Its place in the list. */
  readonly index: number;
  readonly member: Listed;
  readonly plan: Plan;
  /** Distinguishes the steps of this row from those of others. It is the same when the list is sent again. */
  readonly part: string;
  readonly memberNumber: string | undefined;
}

export async function planRows(work: MutationContext, members: readonly Listed[]): Promise<Row[]> {
  const { plans, nextNumber } = await work.ask(planned, { members, request: work.idempotencyKey });
  let number = nextNumber;
  return members.map((member, index) => {
    const plan = plans[index]!;
    const identity = hashLegalIdentity(work, member.registrationNumber, member.name);
    const part = member.isNew || member.id ? `${identity}-${index}` : identity;
    return { index, member, plan, part, memberNumber: plan.is === 'NEW' && !plan.number ? `M-${number++}` : undefined };
  });
}

/** The same work for one row, with idempotency keys of its own. */
const contextOfRow = (work: MutationContext, part: string): MutationContext => ({
  ...work,
  idempotencyKey: `${work.idempotencyKey} ${part}`,
  send: (definition, data, step = '') => work.send(definition, data, `${part} ${step}`),
});

export interface About {
  readonly clusterId: string;
  readonly sector: string;
  readonly evidence: Evidence;
}

/** People who act for a member in a list get a mandate for everything. */
const scopes = Object.keys(mandateScopeSchema.words);

export async function enterRow(
  list: MutationContext,
  { member, plan, part, memberNumber }: Row,
  { evidence, ...about }: About,
): Promise<void> {
  const work = contextOfRow(list, part);
  if (plan.is === 'KNOWN') return amend(work, member, plan, evidence);
  if (plan.is !== 'NEW') return;
  const { name, village } = member;
  const { identity, number: registrationNumber } = plan;
  const kind = registrationNumber ? 'FIRM' : 'ARTISAN';
  const person = listedPerson(member);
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
  await enterEnterprise(work, ifSet({ ...entered, ...about }) as JsonObject);
}

const isEmpty = (values: object): boolean => Object.keys(values).length === 0;

/** Records where the list differs from the register. */
async function amend(
  work: MutationContext,
  member: Listed,
  { known, differences: { entry, person, delegate }, number, personId: enteredId }: Extract<Plan, { is: 'KNOWN' }>,
  evidence: Evidence,
): Promise<void> {
  const { id: enterpriseId } = known;
  // A list says who is a member. A row with an id only adds details about that enterprise.
  if (known.membership === 'NONE' && !member.id) await work.send(AdmitMember, { enterpriseId });
  if (number)
    await work.send(ReserveLegalIdentity, {
      enterpriseId,
      legalIdentity: hashLegalIdentity(work, number, member.name),
    });
  if (!isEmpty(entry)) await work.send(CorrectEntry, { id: enterpriseId, ...entry });
  if (isEmpty(person)) return;
  if (delegate) return void (await work.send(CorrectEntry, { id: delegate.id, ...person }, 'delegate'));
  const personId = enteredId ?? newPersonId((await enterPerson(work, person)).commandId);
  await work.send(AppointDelegate, { enterpriseId, personId, identity: hashLogin(work), scopes, evidence });
}
