// A run of dues: who is charged what, and the command that proposes it.
import { Type, type Static } from '@sinclair/typebox';
import { omit } from 'es-toolkit';
import { accept, described, inputRefusal, later, latest, type Instant, type Money } from '@jointly/kernel';
import { idSchema, instantSchema, objectSchema } from '../../framework/schemas';
import { enterpriseKindSchema, enterpriseSizeSchema } from '../../party-states/enterprise/events';
import { entryAmountRefusal } from '../commands/entries';
import type { Party } from '../events';
import { memberParty } from '../settlement/postings';
import { batchCommand, newBatch, type BatchRule } from './batch-command';
import { duesFields, mostBatchLines, type DuesTerms } from './events';
import { refusal } from './refusals';
import { findChargedMembers, type Batches, type Period } from './state';

type Rate = DuesTerms['rates'][number];

/** A present member of the association, or of the consortium whose book it is. */
const payerSchema = objectSchema({
  id: idSchema,
  size: enterpriseSizeSchema,
  kind: enterpriseKindSchema,
  clusterId: idSchema,
  /** When it was first admitted. */
  joinedAt: instantSchema,
});
export type DuesPayer = Static<typeof payerSchema>;

/** A rate applies to all members, unless it names a size, a kind or a cluster. */
const rateApplies = (
  member: DuesPayer,
  { size = member.size, kind = member.kind, clusterId = member.clusterId }: Rate,
) => size === member.size && kind === member.kind && clusterId === member.clusterId;

/** What a run charges each member. `withoutDues` says why a member pays no dues in it. */
export function computeDues(terms: DuesTerms, members: readonly DuesPayer[], state: Batches) {
  const { rates, periodEndsAt, joiningFee, joinedSinceAt = terms.periodStartsAt } = terms;
  const chargedMembers = findChargedMembers(state, terms);
  const whyWithoutDues = ({ id, joinedAt }: DuesPayer, rate: Money | undefined) => {
    if (joinedAt >= periodEndsAt) return 'JOINED_LATER' as const;
    if (chargedMembers.DUES.has(id)) return 'CHARGED_ALREADY' as const;
    return rate?.minor ? undefined : ('EXEMPT' as const);
  };
  return members.map((member) => {
    const { id: memberId, joinedAt } = member;
    const rate = rates.find((candidate) => rateApplies(member, candidate))?.amount;
    const withoutDues = whyWithoutDues(member, rate);
    const isNewMember = joinedSinceAt <= joinedAt && joinedAt < periodEndsAt;
    const owesJoiningFee = isNewMember && !chargedMembers.JOINING_FEE.has(memberId);
    const party = memberParty(memberId);
    const charges: { party: Party; kind: 'DUES' | 'JOINING_FEE'; amount: Money }[] = [];
    if (rate && !withoutDues) charges.push({ party, kind: 'DUES', amount: rate });
    if (owesJoiningFee && joiningFee?.minor) charges.push({ party, kind: 'JOINING_FEE', amount: joiningFee });
    return { memberId, charges, withoutDues };
  });
}

type Run = DuesTerms & { readonly payers: readonly DuesPayer[] };

const linesOfRun = (run: Run, state: Batches) => computeDues(run, run.payers, state).flatMap(({ charges }) => charges);

export const hasValidPeriod: BatchRule<Period & Pick<DuesTerms, 'dueAt'>> = ({ data, now }) => {
  if (data.periodEndsAt <= data.periodStartsAt)
    return inputRefusal('periodEndsAt', 'must be after the start of the period');
  return data.dueAt <= now ? refusal('DEADLINE_PASSED', { field: 'dueAt' }) : undefined;
};

const hasValidAmounts: BatchRule<DuesTerms> = ({ data }, _state, { association }) => {
  const amounts = [...data.rates.map(({ amount }) => amount), ...(data.joiningFee ? [data.joiningFee] : [])];
  // An amount of zero exempts members. It is checked as if it were 1, since it still has to be in the book's currency.
  return amounts
    .map((amount) => entryAmountRefusal(association.state, { ...amount, minor: amount.minor || 1 }))
    .find(Boolean);
};

const hasCharges: BatchRule<Run> = ({ data }, state) => {
  const charges = linesOfRun(data, state);
  if (charges.length === 0) return refusal('NOBODY_TO_CHARGE');
  return charges.length > mostBatchLines ? refusal('TOO_MANY_CHARGES', { most: mostBatchLines }) : undefined;
};

/**
 * Returns the accounting date of a run: the present time if that is within the run's period, and otherwise the nearest
 * moment of the period. So the dues are income of the right year.
 */
export function dateInPeriod({ periodStartsAt, periodEndsAt }: Period, now: Instant): Instant {
  if (now < periodEndsAt) return latest(periodStartsAt, now);
  const lastMillisecondOfPeriod = later(periodEndsAt, -1);
  return lastMillisecondOfPeriod;
}

export const ProposeDues = batchCommand({
  type: 'ProposeDues',
  foundByServer: ['payers'],
  description:
    'A treasurer or coordinator proposes the dues for a period, and the joining fee of new members. Members are charged once another person approves. A member that was charged for any part of the period is left out, so the same run can be repeated for members who joined since.',
  fields: { ...duesFields, payers: described(Type.Array(payerSchema), 'The present members, as the API found them.') },
  rules: [hasValidPeriod, hasValidAmounts, hasCharges],
  decide: ({ id, now, data }, state) => {
    const batch = newBatch(id, data.book, linesOfRun(data, state));
    return accept({
      type: 'DuesProposed',
      data: { ...omit(data, ['payers']), ...batch, datedAt: dateInPeriod(data, now) },
    });
  },
});
