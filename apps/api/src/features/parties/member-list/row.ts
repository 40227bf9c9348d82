// Carries out the plan for one row of an imported member list. The row enters a new member with its delegate, or
// corrects a member that is in the register.
// A member can have three kinds of number:
// - Its registration number is the official one. The plan has it as `number`.
// - Its own number, such as "107", is from the association's list. It is `member.memberNumber`.
// - A generated number, such as "M-12", is given by Jointly if it has neither. It is `Row.memberNumber`.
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
import type { Plan } from './plan';
import { memberListPlans } from './plan.queries';

export interface Row {
  /** The row's position in the list. */
  readonly index: number;
  readonly member: Listed;
  /** Says whether the row is a NEW member, a KNOWN one, one that has LEFT, or UNCLEAR. The last two enter nobody. */
  readonly plan: Plan;
  /** Identifies the row in the idempotency keys of its commands. It is the same when the list is sent again. */
  readonly part: string;
  /** The generated number to try first. It is for a new member without any number, or for the displaced member. */
  readonly memberNumber: string | undefined;
  /** Another member, whose generated number the list uses for this row. That member gets a new one. */
  readonly displacedId: string | undefined;
}

/** Plans each row, and generates consecutive numbers for the members that need one. */
export async function planRows(work: MutationContext, members: readonly Listed[]): Promise<Row[]> {
  const { plans, displacedIds, nextNumber } = await work.ask(memberListPlans, {
    members,
    request: work.idempotencyKey,
  });
  const rows: Row[] = [];
  let freeNumber = nextNumber;
  for (const [index, member] of members.entries()) {
    const plan = orThrow(plans[index], 'the plan of a row');
    const identity = hashLegalIdentity(work, member.registrationNumber, member.name);
    // Rows that are marked `isNew` or have an `id` or an own number can share their identity, so their position tells
    // them apart.
    const part = member.isNew || member.id || member.memberNumber ? `${identity}-${index}` : identity;
    const displacedId = displacedIds[index];
    const needsGeneratedNumber = displacedId ?? (plan.is === 'NEW' && !plan.number && !member.memberNumber);
    rows.push({
      index,
      member,
      plan,
      part,
      displacedId,
      memberNumber: needsGeneratedNumber ? `M-${freeNumber}` : undefined,
    });
    if (needsGeneratedNumber) freeNumber++;
  }
  return rows;
}

/** Derives the context for one row, so that the row's commands get idempotency keys of their own. */
const contextOfRow = (work: MutationContext, part: string): MutationContext => ({
  ...work,
  idempotencyKey: `${work.idempotencyKey} ${part}`,
  send: (definition, data, step = '') => work.send(definition, data, `${part} ${step}`),
});

/** What all rows of a list have in common. */
export interface CommonRowDetails {
  readonly clusterId: string;
  readonly sector: string;
  /** The signed list. Nobody is appointed without it. */
  readonly evidence: Evidence | undefined;
}

/** People who act for a member in a list get a mandate for everything. */
const scopes = Object.keys(mandateScopeSchema.words);

export async function enterRow(
  listWork: MutationContext,
  { member, plan, part, memberNumber: generatedNumber, displacedId }: Row,
  { evidence, ...cluster }: CommonRowDetails,
): Promise<void> {
  const work = contextOfRow(listWork, part);
  if (displacedId && generatedNumber)
    await work.send(CorrectEntry, { id: displacedId, memberNumber: generatedNumber }, 'displaced');
  if (plan.is === 'KNOWN') return correctKnownMember(work, member, plan, evidence);
  if (plan.is !== 'NEW') return;
  const { name, village, memberNumber: ownNumber } = member;
  const { identity, number: registrationNumber } = plan;
  const kind = registrationNumber || ownNumber ? 'FIRM' : 'ARTISAN';
  // The list does not say how large a member is, so the smallest size is entered.
  const enterpriseData = {
    name,
    village,
    identity,
    registrationNumber,
    ...(ownNumber ? { ownNumber } : { memberNumber: generatedNumber }),
    kind,
    size: 'MICRO',
    isMember: true,
  };
  const outcome = await enterEnterprise(work, ifSet({ ...enterpriseData, ...cluster }) as JsonObject);
  const enterpriseId = parseStreamId(orThrow(outcome, 'the outcome of entering a member').stream).id;
  await enterDelegate(work, { enterpriseId, evidence, ...pickOriginalText(member) }, plan.differences);
}

const isEmpty = (values: object): boolean => Object.keys(values).length === 0;

/**
 * Whether the row's person still needs a mandate, the right to act for the member. `delegate` is that person if the
 * register has them already. `person` has the details that the register lacks, and is empty if the row names nobody.
 */
const needsMandate = ({ person, delegate, isAppointed: isToBeAppointed }: Omit<Differences, 'entry'>): boolean =>
  delegate ? isToBeAppointed === true : !isEmpty(person);

/** Whether the row names a person who does not act for its member yet. */
export const asksForMandate = ({ plan }: Row): boolean => 'differences' in plan && needsMandate(plan.differences);

/** Records where the list differs from the register. */
async function correctKnownMember(
  work: MutationContext,
  member: Listed,
  { known, differences, number: registrationNumber, personId }: Extract<Plan, { is: 'KNOWN' }>,
  evidence: Evidence | undefined,
): Promise<void> {
  const { id: enterpriseId } = known;
  // An enterprise on the list is admitted if it is no member yet. A row with an `id` only adds details, and admits
  // nobody.
  if (known.membership === 'NONE' && !member.id) await work.send(AdmitMember, { enterpriseId });
  if (registrationNumber)
    await work.send(ReserveLegalIdentity, {
      enterpriseId,
      legalIdentity: hashLegalIdentity(work, registrationNumber, member.name),
    });
  const { entry } = differences;
  if (!isEmpty(entry)) await work.send(CorrectEntry, { id: enterpriseId, ...entry, ...pickOriginalText(member) });
  await enterDelegate(work, { enterpriseId, evidence, ...pickOriginalText(member) }, differences, personId);
}

/** If somebody corrected the row before the import, `listedAs` is what the file says. The approver sees this text. */
const pickOriginalText = (row: Pick<Listed, 'listedAs'>) => ifSet({ listedAs: row.listedAs });

/**
 * Corrects the details of the row's person, and appoints that person as the member's delegate if they are not yet.
 * @param enteredId the id of a new person whom an interrupted import has entered already
 */
async function enterDelegate(
  work: MutationContext,
  mandate: { readonly enterpriseId: string; readonly evidence: Evidence | undefined; readonly listedAs?: string },
  differences: Omit<Differences, 'entry'>,
  enteredId?: string,
): Promise<void> {
  const { evidence } = mandate;
  if (needsMandate(differences) && !evidence) return;
  const { person, delegate } = differences;
  if (delegate && !isEmpty(person))
    await work.send(CorrectEntry, { id: delegate.id, ...person, ...pickOriginalText(mandate) }, 'delegate');
  if (!needsMandate(differences) || !evidence) return;
  let personId = delegate?.id ?? enteredId;
  if (personId === undefined) {
    const { commandId } = await enterPerson(work, person);
    personId = newPersonId(commandId);
  }
  await work.send(AppointDelegate, { ...mandate, evidence, personId, identity: hashLogin(work), scopes });
}
