// Decides what each row of a list of members is: a new member, a known one, or a question for the person.
import { isDeepStrictEqual } from 'node:util';
import { mapAsync, pickBy, uniq } from 'es-toolkit';
import { directory } from '@jointly/read-models';
import { defineQuery } from '../../../core/queries/query';
import { isAlike, plain, sameName } from '../../../core/lists/search';
import { findDifferences, listContacts, newDelegate, type Differences } from './differences';
import type { Listed } from './listed-member';
import { hasSameParts } from './officers';
import { loadRegister, type KnownMember, type Register } from './register';

type Doubt = 'SAME_NAME' | 'NUMBER_OF_ANOTHER';

export type Plan =
  /** `identity` is what it is registered under: its number, or else its name. */
  | {
      readonly is: 'NEW';
      readonly identity: string;
      readonly number: string | undefined;
      readonly differences: Omit<Differences, 'entry'>;
    }
  /** `number` is set if the member gets its registration number now. */
  | {
      readonly is: 'KNOWN';
      readonly known: KnownMember;
      readonly differences: Differences;
      readonly number?: string | undefined;
      /** Set if an import that was cut off has entered the new person already. */
      readonly personId?: string | undefined;
    }
  | { readonly is: 'LEFT'; readonly known: KnownMember }
  | { readonly is: 'UNCLEAR'; readonly why: Doubt; readonly like: readonly KnownMember[] };

interface Asked {
  readonly members: readonly Listed[];
  /** The request's idempotency key. A namesake is registered under it, so that it is found if the request is repeated. */
  readonly request: string;
}

export const planned = defineQuery({
  waitsFor: [directory],
  latest: true,
  async answer(_viewer, { members, request }: Asked, models) {
    const register = await loadRegister(models);
    const plans = await mapAsync(members, (row, index) => planRow(row, register, `namesake ${index} of ${request}`));
    const completed = withOfficersOnce(withoutRepeats(members, plans)).map((plan) => withLeftPerson(plan, register));
    return { plans: completed, nextNumber: register.nextNumber };
  },
});

export const changesSomething = (plan: Extract<Plan, { is: 'KNOWN' }>): boolean =>
  Object.keys({ ...plan.differences.entry, ...plan.differences.person }).length > 0 ||
  plan.differences.isAppointed === true ||
  plan.number !== undefined ||
  plan.known.membership === 'NONE';

/** An officer can act for several members. Only the first of their rows adds details, so that each is approved once. */
function withOfficersOnce(plans: readonly Plan[]): Plan[] {
  const added = new Set<string>();
  return plans.map((plan) => {
    if (!('differences' in plan) || !plan.differences.isAppointed) return plan;
    const { delegate, person } = plan.differences;
    const isFirst = (field: string) => added.size < added.add(`${delegate?.id} ${field}`).size;
    return {
      ...plan,
      differences: { ...plan.differences, person: pickBy(person, (_, field) => isFirst(field)) },
    } as Plan;
  });
}

/** Reuses the person whom an interrupted import has entered for this member, so that they are not entered twice. */
const withLeftPerson = (plan: Plan, { takeLeftPerson }: Register): Plan =>
  plan.is === 'KNOWN' && !plan.differences.delegate && 'name' in plan.differences.person
    ? { ...plan, personId: takeLeftPerson(plan.known, plan.differences.person) }
    : plan;

async function planRow(row: Listed, register: Register, namesakeIdentity: string): Promise<Plan> {
  const { registrationNumber: number, name } = row;
  const identity = number ?? `without number ${name}`;
  const numberHolder = await register.withNumber(identity);
  const chosen = row.isNew ? await register.withNumber(namesakeIdentity) : register.withId(row.id ?? '');
  if (chosen) return knownAs(row, chosen, register, numberHolder ? undefined : number);
  if (row.isNew)
    return numberHolder || !number ? asNew(row, register, namesakeIdentity) : asNew(row, register, identity, number);
  const original = findOriginal(row, number ? [numberHolder] : register.withName(name));
  if (original) return knownAs({ ...row, name: original.name ?? name }, original, register);
  if (numberHolder && number)
    return fitsNumber(row, numberHolder)
      ? knownAs(row, numberHolder, register)
      : unclear('NUMBER_OF_ANOTHER', [numberHolder]);
  const like = lookAlikes(row, register, numberHolder);
  if (like.length === 0) return asNew(row, register, identity, number);
  return number ? withUnknownNumber(row, number, like, register) : withoutNumber(row, like, register);
}

/** A row that still has the name of a joined duplicate is about the original, and does not rename it. */
const findOriginal = ({ name }: Listed, [only, another]: readonly (KnownMember | undefined)[]) =>
  !another && only?.otherNames?.some((other) => sameName(other, name)) ? only : undefined;

const unclear = (why: Doubt, like: readonly KnownMember[]): Plan => ({ is: 'UNCLEAR', why, like: like.slice(0, 5) });

const asNew = (row: Listed, { officers }: Register, identity: string, number?: string): Plan => ({
  is: 'NEW',
  identity,
  number,
  differences: newDelegate(row, officers),
});

/** An import never admits somebody again. A row with an id is an officer's own decision about the details. */
const knownAs = (row: Listed, known: KnownMember, { officers }: Register, number?: string): Plan =>
  !row.id && (known.membership === 'FORMER' || known.name === null)
    ? { is: 'LEFT', known }
    : { is: 'KNOWN', known, differences: findDifferences(row, known, officers), number };

/** The members with this name, the one that was once registered under it, and those with a contact and nearly the name. */
function lookAlikes(row: Listed, register: Register, numberHolder: KnownMember | undefined): KnownMember[] {
  const withContact = listContacts(row).flatMap((contact) => register.withContact(contact).slice(0, 20));
  const nearly = withContact.filter(({ name }) => name !== null && isAlike(name, row.name));
  return uniq([...register.withName(row.name).slice(0, 20), ...nearly, ...(numberHolder ? [numberHolder] : [])]);
}

const hasName = ({ name }: Listed, known: KnownMember): boolean => known.name !== null && sameName(known.name, name);

/** Whether more than the member's name is the same: a telephone number, an e-mail address, or who acts for it. */
const isConfirmed = (row: Listed, { delegates }: KnownMember): boolean =>
  delegates.some(
    ({ name, contacts }) =>
      listContacts(row).some((contact) => contacts.includes(contact)) ||
      (name && row.person && !sameName(row.person, row.name) && hasSameParts(name, row.person)),
  );

/** Relatives can share a name and a phone. Another year of birth or another sex tells them apart. */
function isAnotherPerson(row: Listed, known: KnownMember): boolean {
  const { delegate, person } = findDifferences(row, known);
  return (['yearOfBirth', 'sex'] as const).some((detail) => delegate?.[detail] && person[detail]);
}

/** Whether the row has another village, other contacts or another person than the register. */
function contradicts(row: Listed, { village, delegates }: KnownMember): boolean {
  const hasOtherContacts = listContacts(row).length > 0 && delegates.some(({ contacts }) => contacts.length > 0);
  const hasOtherPerson =
    delegates.length > 0 &&
    row.person &&
    !delegates.some(({ name }) => name && plain(row.person!).includes(plain(name)));
  return (
    Boolean(village && row.village && !sameName(village, row.village)) || hasOtherContacts || Boolean(hasOtherPerson)
  );
}

/** A number alone renames nobody: it may be mistyped, or be from another list that also counts from 1. */
const fitsNumber = (row: Listed, numberHolder: KnownMember): boolean =>
  numberHolder.name === null || isAlike(numberHolder.name, row.name) || isConfirmed(row, numberHolder);

/** The plan for a row without a registration number that resembles members in the register. */
function withoutNumber(row: Listed, like: readonly KnownMember[], register: Register): Plan {
  const named = like.filter((one) => hasName(row, one) && !isAnotherPerson(row, one));
  const confirmed = named.filter((one) => isConfirmed(row, one));
  const fitting = confirmed.length > 0 ? confirmed : named.filter((one) => !contradicts(row, one));
  const plans = fitting.map((one) => knownAs(row, one, register));
  const unchanged = plans.find((plan) => plan.is === 'KNOWN' && !changesSomething(plan));
  return unchanged ?? (plans.length === 1 ? plans[0]! : unclear('SAME_NAME', like));
}

/**
 * The plan for a row whose number is unknown, but which resembles members in the register. It may be another firm with
 * the same name, a member that got its number later, or a number whose leading zeros a spreadsheet dropped.
 */
async function withUnknownNumber(
  row: Listed,
  number: string,
  like: readonly KnownMember[],
  register: Register,
): Promise<Plan> {
  const digits = /^0*(\d+)$/.exec(plain(number))?.[1];
  const spellings = digits ? ['', '0', '00', '000', '0000', '00000'].map((zeros) => zeros + digits) : [];
  const owners = await mapAsync(spellings, (spelling) => register.withNumber(spelling));
  const numberHolder = like.find((one) => owners.includes(one));
  if (numberHolder) return knownAs(row, numberHolder, register);
  const possible = like.filter((one) => isConfirmed(row, one) || (one.memberNumber && !contradicts(row, one)));
  const [only, another] = possible;
  if (!only) return asNew(row, register, number, number);
  const isSure =
    !another && only.memberNumber && hasName(row, only) && isConfirmed(row, only) && !isAnotherPerson(row, only);
  return isSure ? knownAs(row, only, register, number) : unclear('SAME_NAME', possible);
}

/** Two rows can't be the same new member, and can't both change the same known one. */
function withoutRepeats(rows: readonly Listed[], plans: readonly Plan[]): Plan[] {
  const seen = new Map<string, Listed>();
  const unchanged = new Set(plans.map((plan) => plan.is === 'KNOWN' && !changesSomething(plan) && plan.known.id));
  return plans.map((plan, index) => {
    const key =
      plan.is === 'NEW' ? plain(plan.identity) : plan.is === 'KNOWN' && changesSomething(plan) && plan.known.id;
    const row = rows[index]!;
    // A member that one row leaves as it is can't move to another village by a second row without a number.
    const isSecond = plan.is === 'KNOWN' && 'village' in plan.differences.entry && !row.registrationNumber;
    const earlier = key && (seen.get(key) ?? (isSecond && unchanged.has(key) && row));
    if (key && !earlier) seen.set(key, row);
    // An exact copy of a row with a number is entered once.
    if (!earlier || row.id || (row.registrationNumber && isDeepStrictEqual(earlier, row))) return plan;
    return unclear(row.registrationNumber ? 'NUMBER_OF_ANOTHER' : 'SAME_NAME', 'known' in plan ? [plan.known] : []);
  });
}
