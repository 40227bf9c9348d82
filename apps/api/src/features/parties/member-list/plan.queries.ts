// Decides what each row of a list of members is: a new member, a known one, or a question for the coordinator.
// The result is a plan for each row. The preview of an import shows the plans, and the import carries them out.
import { isDeepStrictEqual } from 'node:util';
import { orThrow } from '@jointly/kernel';
import { mapAsync, pickBy } from 'es-toolkit';
import { directory } from '@jointly/read-models';
import { looksGenerated, memberNumberKey } from '@jointly/tables';
import { defineQuery } from '../../../core/queries/query';
import { plain, sameName } from '../../../core/lists/search';
import { nextMemberNumber } from '../member-numbers.queries';
import { findDifferences, newDelegate } from './differences';
import {
  contradicts,
  findSimilarMembers,
  fitsNumber,
  hasName,
  isAnotherPerson,
  sharesContactOrDelegate,
} from './likeness';
import type { Listed } from './listed-member';
import { findNumberedMember, withDistinctNumbers } from './own-numbers';
import { maxSuggestions, type Doubt, type Plan } from './plan';
import { loadRegister, type KnownMember, type Register } from './register';

interface PlanArgs {
  readonly members: readonly Listed[];
  /**
   * The request's idempotency key. A new member with the name of an existing one (a namesake) is registered under this
   * key, so that a repeated request finds it again.
   */
  readonly request: string;
}

/** Plans all rows of a list. `nextNumber` is the next free member number. */
export const memberListPlans = defineQuery({
  waitsFor: [directory],
  latest: true,
  async answer(_viewer, { members, request }: PlanArgs, models) {
    const register = await loadRegister(models);
    const numberedMembers = await mapAsync(members, (row) => findNumberedMember(row, register));
    const plans = await mapAsync(members, (row, index) => {
      const numbering = { holder: numberedMembers[index], listed: numberedMembers };
      return planRow(row, register, `namesake ${index} of ${request}`, numbering);
    });
    const { numberedPlans, displacedIds } = withDistinctNumbers(members, withoutRepeats(members, plans), register);
    const distinctPlans = withOfficersOnce(numberedPlans);
    const completedPlans = distinctPlans.map((plan) => withLeftoverPerson(plan, register));
    const listedNumbers = members.map(
      ({ memberNumber, registrationNumber = '' }) =>
        memberNumber ?? (looksGenerated(registrationNumber) ? registrationNumber : null),
    );
    const nextNumber = await nextMemberNumber([...register.numbers, ...listedNumbers], models);
    return { plans: completedPlans, displacedIds, nextNumber };
  },
});

export function changesSomething({ known, differences, number }: Extract<Plan, { is: 'KNOWN' }>): boolean {
  const changesDetails = Object.keys({ ...differences.entry, ...differences.person }).length > 0;
  const appointsOfficer = differences.isAppointed === true;
  const addsNumber = number !== undefined;
  const isNoMemberYet = known.membership === 'NONE';
  return changesDetails || appointsOfficer || addsNumber || isNoMemberYet;
}

/**
 * Removes repeated details of an officer who is named in several rows. Only the first row adds a detail, so that the
 * detail has to be approved only once.
 */
function withOfficersOnce(plans: readonly Plan[]): Plan[] {
  const addedDetails = new Set<string>();
  return plans.map((plan) => {
    if (!('differences' in plan) || !plan.differences.isAppointed) return plan;
    const { delegate, person } = plan.differences;
    const detailKey = (field: string) => `${delegate?.id} ${field}`;
    const newDetails = pickBy(person, (_, field) => !addedDetails.has(detailKey(field)));
    for (const field of Object.keys(person)) addedDetails.add(detailKey(field));
    return { ...plan, differences: { ...plan.differences, person: newDetails } } as Plan;
  });
}

/** Reuses the person whom an interrupted import has entered for this member, so that they are not entered twice. */
function withLeftoverPerson(plan: Plan, { takeLeftPerson }: Register): Plan {
  if (plan.is !== 'KNOWN') return plan;
  const { delegate, person } = plan.differences;
  const entersNewPerson = !delegate && 'name' in person;
  return entersNewPerson ? { ...plan, personId: takeLeftPerson(plan.known, person) } : plan;
}

/** The members that were found by their member numbers: for one row, and for all rows of the list. */
interface Numbering {
  readonly holder: KnownMember | undefined;
  readonly listed: readonly (KnownMember | undefined)[];
}

/** A new member is registered under its registration number. Without one, a member number tells namesakes apart. */
function identify({ registrationNumber, memberNumber, name }: Listed): string {
  return registrationNumber ?? `without number ${name}${memberNumber ? ` no ${memberNumberKey(memberNumber)}` : ''}`;
}

/**
 * Decides what one row is. It goes by the coordinator's choice first, then by the number, and then by similar names.
 * @param namesakeIdentity what the row is registered under if it is marked `isNew` and has no free number
 */
async function planRow(
  row: Listed,
  register: Register,
  namesakeIdentity: string,
  { holder, listed }: Numbering,
): Promise<Plan> {
  const { registrationNumber: number, name } = row;
  const identity = identify(row);
  const numberHolder = await register.withNumber(identity);

  // The coordinator may have said what the row is: a member by its `id`, or a new one by `isNew`. A row with `isNew` is
  // found in the register if an earlier attempt of the same request has entered it.
  const chosenMember = row.isNew ? await register.withNumber(namesakeIdentity) : register.withId(row.id ?? '');
  const freeNumber = numberHolder ? undefined : number;
  if (chosenMember) return planForKnown(row, chosenMember, register, freeNumber);
  if (row.isNew && freeNumber) return planForNew(row, register, { identity, number: freeNumber });
  if (row.isNew) return planForNew(row, register, { identity: namesakeIdentity, number: undefined });

  const isNoOtherRow = (member: KnownMember) => !row.memberNumber || member === holder || !listed.includes(member);
  // A row that still has the name of a joined duplicate is about the original, and does not rename it.
  const possibleOriginals = number ? [numberHolder] : register.withName(name).filter(isNoOtherRow);
  const original = findOriginal(row, possibleOriginals);
  if (original) return planForKnown(asOriginal(row, original), original, register);

  if (numberHolder && number) {
    if (fitsNumber(row, numberHolder)) return planForKnown(row, numberHolder, register);
    return planForUnclear('NUMBER_OF_ANOTHER', [numberHolder]);
  }

  if (number && holder?.hasOwnNumber && holder.membership !== 'FORMER')
    return planWithUnknownNumber(row, number, [holder], register);
  if (holder) return planForKnown(row, holder, register, freeNumber);

  const similarMembers = findSimilarMembers(row, register, numberHolder).filter(isNoOtherRow);
  if (similarMembers.length === 0) return planForNew(row, register, { identity, number });
  if (number) return planWithUnknownNumber(row, number, similarMembers, register);
  // The same name with another member number may be a namesake.
  if (row.memberNumber && similarMembers.some(({ hasOwnNumber }) => hasOwnNumber))
    return planForUnclear('SAME_NAME', similarMembers);
  return planWithoutNumber(row, similarMembers, register);
}

/**
 * Returns the candidate to which a duplicate with the row's name was joined. Undefined if there are several candidates.
 */
function findOriginal({ name }: Listed, candidates: readonly (KnownMember | undefined)[]): KnownMember | undefined {
  const [candidate, secondCandidate] = candidates;
  if (secondCandidate) return undefined;
  const duplicateNames = candidate?.otherNames ?? [];
  return duplicateNames.some((duplicateName) => sameName(duplicateName, name)) ? candidate : undefined;
}

/** The original keeps its name. It takes the row's member number only in place of one that Jointly gave. */
function asOriginal({ memberNumber, ...row }: Listed, { name, hasOwnNumber }: KnownMember): Listed {
  const takesNumber = memberNumber && !hasOwnNumber && !looksGenerated(memberNumber);
  return { ...row, name: name ?? row.name, ...(takesNumber && { memberNumber }) };
}

const planForUnclear = (why: Doubt, like: readonly KnownMember[]): Plan => ({
  is: 'UNCLEAR',
  why,
  like: like.slice(0, maxSuggestions),
});

type Registration = Pick<Extract<Plan, { is: 'NEW' }>, 'identity' | 'number'>;

const planForNew = (row: Listed, { officers }: Register, { identity, number }: Registration): Plan => ({
  is: 'NEW',
  identity,
  number,
  differences: newDelegate(row, officers),
});

/**
 * Makes the plan for a row that is a member in the register. A former or erased member is left as it is. The exception
 * is a row with an `id`, since an officer has then chosen to change that member's details.
 */
function planForKnown(row: Listed, known: KnownMember, { officers }: Register, number?: string): Plan {
  const isErased = known.name === null;
  const hasLeft = known.membership === 'FORMER' || isErased;
  if (hasLeft && !row.id) return { is: 'LEFT', known };
  return { is: 'KNOWN', known, differences: findDifferences(row, known, officers), number };
}

/** The plan for a row without a registration number that resembles members in the register. */
function planWithoutNumber(row: Listed, similarMembers: readonly KnownMember[], register: Register): Plan {
  const namesakes = similarMembers.filter((member) => hasName(row, member) && !isAnotherPerson(row, member));
  // A namesake that also shares a contact or a delegate with the row is preferred. Otherwise a namesake fits if nothing
  // in the row contradicts it.
  const confirmedNamesakes = namesakes.filter((member) => sharesContactOrDelegate(row, member));
  const fittingMembers =
    confirmedNamesakes.length > 0 ? confirmedNamesakes : namesakes.filter((member) => !contradicts(row, member));
  const plans = fittingMembers.map((member) => planForKnown(row, member, register));
  const unchangedPlan = plans.find(changesNothing);
  if (unchangedPlan) return unchangedPlan;
  const [plan, secondPlan] = plans;
  return plan && !secondPlan ? plan : planForUnclear('SAME_NAME', similarMembers);
}

/** The spellings of a number of digits with up to five leading zeros: "42", "042", "0042" and so on. */
function listSpellings(number: string): string[] {
  const withoutLeadingZeros = /^0*(\d+)$/.exec(plain(number))?.[1];
  if (!withoutLeadingZeros) return [];
  return ['', '0', '00', '000', '0000', '00000'].map((zeros) => zeros + withoutLeadingZeros);
}

/**
 * The plan for a row whose number is unknown, but which resembles members in the register. It may be another firm with
 * the same name, a member that got its number later, or a number whose leading zeros a spreadsheet dropped.
 */
async function planWithUnknownNumber(
  row: Listed,
  number: string,
  similarMembers: readonly KnownMember[],
  register: Register,
): Promise<Plan> {
  const owners = await mapAsync(listSpellings(number), (spelling) => register.withNumber(spelling));
  const numberHolder = similarMembers.find((member) => owners.includes(member));
  if (numberHolder) return planForKnown(row, numberHolder, register);
  // A member without a `memberNumber` was entered with a registration number. One with its own may have both.
  const lacksRegistrationNumber = (member: KnownMember) => Boolean(member.memberNumber) && !member.hasOwnNumber;
  const mayGetNumber = (member: KnownMember) => Boolean(member.memberNumber) && !contradicts(row, member);
  const candidates = similarMembers.filter((member) => sharesContactOrDelegate(row, member) || mayGetNumber(member));
  const [candidate] = candidates;
  if (!candidate) return planForNew(row, register, { identity: number, number });
  const matchesFully = (member: KnownMember) =>
    hasName(row, member) && sharesContactOrDelegate(row, member) && !isAnotherPerson(row, member);
  const isSure = candidates.length === 1 && lacksRegistrationNumber(candidate) && matchesFully(candidate);
  return isSure ? planForKnown(row, candidate, register, number) : planForUnclear('SAME_NAME', candidates);
}

const changesNothing = (plan: Plan): boolean => plan.is === 'KNOWN' && !changesSomething(plan);

/** Identifies the member that a plan enters or changes. Undefined if the plan records nothing. */
function identifyTarget(plan: Plan): string | undefined {
  if (plan.is === 'NEW') return plain(plan.identity);
  return plan.is === 'KNOWN' && changesSomething(plan) ? plan.known.id : undefined;
}

/** Two rows can't be the same new member, and can't both change the same known one. The later row becomes unclear. */
function withoutRepeats(rows: readonly Listed[], plans: readonly Plan[]): Plan[] {
  const firstRowByTarget = new Map<string, Listed>();
  const unchangedIds = new Set<string>();
  for (const plan of plans) if (plan.is === 'KNOWN' && changesNothing(plan)) unchangedIds.add(plan.known.id);

  return plans.map((plan, index) => {
    const target = identifyTarget(plan);
    if (!target) return plan;
    const row = orThrow(rows[index], 'the row of a plan');
    const earlierRow = firstRowByTarget.get(target);
    // If one row matches a member exactly, a second row without a number and with another village is probably a
    // namesake. So that row counts as a repeat, and does not move the member.
    const movesWithoutNumber = plan.is === 'KNOWN' && 'village' in plan.differences.entry && !row.registrationNumber;
    const isProbablyNamesake = movesWithoutNumber && unchangedIds.has(target);
    const isRepeat = earlierRow !== undefined || isProbablyNamesake;
    if (!isRepeat) {
      firstRowByTarget.set(target, row);
      return plan;
    }
    // An exact copy of a row with a number is entered once.
    const isExactCopy = row.registrationNumber && isDeepStrictEqual(earlierRow, row);
    if (row.id || isExactCopy) return plan;
    const doubt = row.registrationNumber ? 'NUMBER_OF_ANOTHER' : 'SAME_NAME';
    return planForUnclear(doubt, 'known' in plan ? [plan.known] : []);
  });
}
