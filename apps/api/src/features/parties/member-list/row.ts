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
import { ifSet, orThrow, parseStreamId, type JsonObject } from '@jointly/kernel';
import type { MutationContext } from '../../../core/commands/handler';
import { enterEnterprise, hashLegalIdentity } from '../enter-enterprise';
import { enterPerson, hashLogin } from '../people';
import type { Differences } from './differences';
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
  const rows: Row[] = [];
  let freeNumber = nextNumber;
  for (const [index, member] of members.entries()) {
    const plan = orThrow(plans[index], 'the plan of a row');
    const identity = hashLegalIdentity(work, member.registrationNumber, member.name);
    const part = member.isNew || member.id ? `${identity}-${index}` : identity;
    const needsMemberNumber = plan.is === 'NEW' && !plan.number;
    rows.push({ index, member, plan, part, memberNumber: needsMemberNumber ? `M-${freeNumber}` : undefined });
    if (needsMemberNumber) freeNumber++;
  }
  return rows;
}

/** The same work for one row, with idempotency keys of its own. */
const contextOfRow = (work: MutationContext, part: string): MutationContext => ({
  ...work,
  idempotencyKey: `${work.idempotencyKey} ${part}`,
  send: (definition, data, step = '') => work.send(definition, data, `${part} ${step}`),
});

/** What all rows of a list have in common. */
export interface CommonRowDetails {
  readonly clusterId: string;
  readonly sector: string;
  readonly evidence: Evidence;
}

/** People who act for a member in a list get a mandate for everything. */
const scopes = Object.keys(mandateScopeSchema.words);

export async function enterRow(
  listWork: MutationContext,
  { member, plan, part, memberNumber }: Row,
  { evidence, ...cluster }: CommonRowDetails,
): Promise<void> {
  const work = contextOfRow(listWork, part);
  if (plan.is === 'KNOWN') return amend(work, member, plan, evidence);
  if (plan.is !== 'NEW') return;
  const { name, village } = member;
  const { identity, number: registrationNumber } = plan;
  const kind = registrationNumber ? 'FIRM' : 'ARTISAN';
  // The list does not say how large a member is, so the smallest size is entered.
  const entered = {
    name,
    village,
    identity,
    registrationNumber,
    memberNumber,
    kind,
    size: 'MICRO',
    isMember: true,
  };
  const admitted = await enterEnterprise(work, ifSet({ ...entered, ...cluster }) as JsonObject);
  const enterpriseId = parseStreamId(orThrow(admitted, 'the outcome of entering a member').stream).id;
  await enterDelegate(work, { enterpriseId, evidence, ...listedAs(member) }, plan.differences);
}

const isEmpty = (values: object): boolean => Object.keys(values).length === 0;

/** Records where the list differs from the register. */
async function amend(
  work: MutationContext,
  member: Listed,
  { known, differences, number, personId }: Extract<Plan, { is: 'KNOWN' }>,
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
  const { entry } = differences;
  if (!isEmpty(entry)) await work.send(CorrectEntry, { id: enterpriseId, ...entry, ...listedAs(member) });
  await enterDelegate(work, { enterpriseId, evidence, ...listedAs(member) }, differences, personId);
}

const listedAs = (row: Pick<Listed, 'listedAs'>) => ifSet({ listedAs: row.listedAs });

/** Corrects the person who acts for a member, or appoints one. `enteredId` is that of a new person who is entered already. */
async function enterDelegate(
  work: MutationContext,
  mandate: { readonly enterpriseId: string; readonly evidence: Evidence; readonly listedAs?: string },
  { person, delegate, isAppointed }: Omit<Differences, 'entry'>,
  enteredId?: string,
): Promise<void> {
  if (delegate && !isEmpty(person))
    await work.send(CorrectEntry, { id: delegate.id, ...person, ...listedAs(mandate) }, 'delegate');
  const needsMandate = delegate ? isAppointed : !isEmpty(person);
  if (!needsMandate) return;
  const personId = delegate?.id ?? enteredId ?? newPersonId((await enterPerson(work, person)).commandId);
  await work.send(AppointDelegate, { ...mandate, personId, identity: hashLogin(work), scopes });
}
