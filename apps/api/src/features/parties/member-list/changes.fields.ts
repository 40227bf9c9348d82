// The query that previews the import of a member list. Each row of the list gets a plan, which says whether the row is
// a new member, a known one, a former one, or unclear. This file turns the plans into the API's answer.
import { Type } from '@sinclair/typebox';
import { ArrayMaxSize } from 'class-validator';
import { enterpriseIdSchema, personIdSchema } from '@jointly/domain';
import { described, enumSchema, idsOf, nullable, orThrow } from '@jointly/kernel';
import { defineDocument } from '@jointly/read-models';
import { Arg } from '../../../core/fields/arg-decorators';
import { domainData, nestedInputType } from '../../../core/graphql/types/input';
import { forbidden } from '../../../core/http/fault';
import { defineField } from '../../../core/fields/define-field';
import type { Ask } from '../../../core/queries/query';
import { listedSchema, tidyMemberList, type Listed } from './listed-member';
import type { Plan } from './plan';
import { changesSomething, memberListPlans } from './plan.queries';

const difference = defineDocument('ListedDifference', 'A value that a list of members changes.', {
  field: described(
    Type.String(),
    'One of name, village, registrationNumber, memberNumber, membership, newPerson, person, phone, otherPhones, email, sex and yearOfBirth.',
  ),
  before: nullable(Type.String(), 'The value in the register. Null if there is none.'),
  after: described(Type.String(), 'The value in the list.'),
});

const shape = defineDocument('ListedChange', 'What one row of a list of members would do.', {
  outcome: described(
    enumSchema('ListedOutcome', 'What becomes of a row of a list of members.', {
      NEW: 'It is entered as a new member.',
      CHANGED: 'A member in the register is changed.',
      UNCHANGED: 'The register says the same.',
      LEFT: 'It is a former member, and is not admitted again.',
      UNCLEAR: 'It may be a member in the register. Send it with that member’s `id`, or with `isNew`.',
    }),
    'What becomes of it.',
  ),
  enterpriseIds: described(
    Type.Array(enterpriseIdSchema),
    'The member that it is or, if that is unclear, up to five that it may be.',
  ),
  differences: described(Type.Array(difference), 'The old and the new values.'),
  officer: nullable(
    Type.String(),
    'The name of the officer who is taken to be the row’s person, and gets the mandate. Send `isNewPerson` if it is somebody else.',
  ),
  similarOfficerIds: described(
    Type.Array(personIdSchema),
    'The officers who may be the row’s person, such as those with the same name. Send `officerId` to choose one.',
  ),
  keptEmail: nullable(
    Type.String(),
    'An officer’s e-mail address, if the row has another one. A list never replaces it.',
  ),
});

class MemberListArgs {
  @Arg([nestedInputType(listedSchema, 'members')], 'The list, as `registerEnterprises` takes it.')
  @ArrayMaxSize(2_000, { message: 'must have 2,000 members at most' })
  members!: object[];
}

/**
 * Lists one difference for each new value. Both an enterprise and a person have a field `name`, so that field is
 * reported under the label `nameField`.
 */
function compareValues(newValues: object, oldValues: object | undefined, nameField: string) {
  return Object.entries(newValues).map(([field, after]: [string, string]) => ({
    field: field === 'name' ? nameField : field,
    before: (oldValues as Record<string, string | null> | undefined)?.[field] ?? null,
    after,
  }));
}

/** Lists what a row changes about a known member: first the enterprise's values, and then those of its delegate. */
function listDifferences({ known, differences, number }: Extract<Plan, { is: 'KNOWN' }>, row: Listed) {
  const { entry, person, delegate } = differences;
  // A row with an `id` only adds details, and admits nobody.
  const isAdmitted = known.membership === 'NONE' && !row.id;
  const enterpriseValues = {
    ...entry,
    ...(number && { registrationNumber: number }),
    ...(isAdmitted && { membership: 'MEMBER' }),
  };
  return [
    ...compareValues(enterpriseValues, known, 'name'),
    ...compareValues(person, delegate, delegate ? 'person' : 'newPerson'),
  ];
}

/**
 * Describes what happens if the row's person is an officer. `officer` is the name of the officer who would get the
 * mandate. `keptEmail` is the e-mail address in the register, if it would stay although the row has another one.
 */
function describeOfficer(plan: Plan, { email: listedEmail }: Listed) {
  const { delegate, isAppointed, person: changedDetails = {} } = 'differences' in plan ? plan.differences : {};
  if (!delegate) return { officer: null, keptEmail: null };
  const hasUnknownEmail = listedEmail ? !delegate.contacts.includes(listedEmail) : false;
  const isEmailIgnored = hasUnknownEmail && !('email' in changedDetails);
  return {
    officer: isAppointed && delegate.name ? delegate.name : null,
    keptEmail: isEmailIgnored && delegate.email ? delegate.email : null,
  };
}

function describeOutcome(plan: Plan, row: Listed) {
  switch (plan.is) {
    case 'NEW':
      return { outcome: plan.is, enterpriseIds: [], differences: [] };
    case 'LEFT':
      return { outcome: plan.is, enterpriseIds: [plan.known.id], differences: [] };
    case 'UNCLEAR':
      return { outcome: plan.is, enterpriseIds: idsOf(plan.like), differences: [] };
    case 'KNOWN':
      return {
        outcome: changesSomething(plan) ? 'CHANGED' : 'UNCHANGED',
        enterpriseIds: [plan.known.id],
        differences: listDifferences(plan, row),
      };
  }
}

export const changes = defineField('Query', 'memberListChanges', {
  description:
    'What `registerEnterprises` would do with each row of a list, in the same order. This query enters nothing.',
  type: [shape],
  args: MemberListArgs,
  cost: 2_000,
  waitsFor: memberListPlans.waitsFor,
  latest: true,
  async answer(viewer, args, models) {
    if (!viewer.holds('COORDINATOR')) throw forbidden('Only coordinators can import a list of members.');
    const ask: Ask = (query, queryArgs) => query.answer(viewer, queryArgs, models);
    const list = await tidyMemberList({ members: args.members.map((member) => domainData(listedSchema, member)) }, ask);
    const members = list['members'] as unknown as Listed[];
    const { plans } = await ask(memberListPlans, { members, request: 'preview' });
    return members.map((row, index) => {
      const plan = orThrow(plans[index], 'the plan of a row');
      const { similarOfficers = [] } = 'differences' in plan ? plan.differences : {};
      return {
        ...describeOutcome(plan, row),
        ...describeOfficer(plan, row),
        similarOfficerIds: idsOf(similarOfficers),
      };
    });
  },
});
