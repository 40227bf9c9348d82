// A run of dues: who is charged what, and the command that proposes it.
import { Type, type Static } from '@sinclair/typebox';
import { accept, described, inputRefusal, later, latest, moneySchema, type Instant, type Money } from '@jointly/kernel';
import { idSchema, objectSchema, oneOfSchema } from '../../framework/schemas';
import { entryAmountRefusal } from '../commands/entries';
import { memberParty } from '../settlement/postings';
import { batchCommand, newBatch, type BatchRule } from './batch-command';
import { duesFields, mostBatchLines, type DuesTerms } from './events';
import { refusal } from './refusals';
import { findChargedMembers, type Batches } from './state';

const chargeSchema = objectSchema({
  memberId: idSchema,
  kind: oneOfSchema(['DUES', 'JOINING_FEE']),
  amount: moneySchema,
});
type DuesCharge = Static<typeof chargeSchema>;

type Rate = DuesTerms['rates'][number];

/** A present member of the association, or of the consortium whose book it is. */
export interface DuesPayer extends Required<Omit<Rate, 'amount'>> {
  readonly id: string;
  /** When it was first admitted. */
  readonly joinedAt: Instant;
}

/** A rate applies to all members, unless it names a size, a kind or a cluster. */
const rateApplies = (
  member: DuesPayer,
  { size = member.size, kind = member.kind, clusterId = member.clusterId }: Rate,
) => size === member.size && kind === member.kind && clusterId === member.clusterId;

/** What a run charges each member. `withoutDues` says why a member pays no dues in it. */
export function computeDues(terms: DuesTerms, members: readonly DuesPayer[], state: Batches) {
  const { rates, periodEndsAt, joiningFee, joinedSinceAt = terms.periodStartsAt } = terms;
  const charged = findChargedMembers(state, terms);
  const whyWithoutDues = ({ id, joinedAt }: DuesPayer, rate: Money | undefined) => {
    if (joinedAt >= periodEndsAt) return 'JOINED_LATER' as const;
    if (charged.DUES.has(id)) return 'CHARGED_ALREADY' as const;
    return rate?.minor ? undefined : ('EXEMPT' as const);
  };
  return members.map((member) => {
    const { id: memberId, joinedAt } = member;
    const rate = rates.find((one) => rateApplies(member, one))?.amount;
    const withoutDues = whyWithoutDues(member, rate);
    const isNew = joinedSinceAt <= joinedAt && joinedAt < periodEndsAt && !charged.JOINING_FEE.has(memberId);
    const charges: DuesCharge[] = [
      ...(withoutDues ? [] : [{ memberId, kind: 'DUES' as const, amount: rate! }]),
      ...(isNew && joiningFee?.minor ? [{ memberId, kind: 'JOINING_FEE' as const, amount: joiningFee }] : []),
    ];
    return { memberId, charges, withoutDues };
  });
}

type Run = DuesTerms & { readonly charges: readonly DuesCharge[] };

const hasValidTerms: BatchRule<DuesTerms> = ({ data, now }, _state, { association }) => {
  if (data.periodEndsAt <= data.periodStartsAt)
    return inputRefusal('periodEndsAt', 'must be after the start of the period');
  if (data.dueAt <= now) return refusal('DEADLINE_PASSED', { field: 'dueAt' });
  const amounts = [...data.rates.map(({ amount }) => amount), ...(data.joiningFee ? [data.joiningFee] : [])];
  // An amount of zero exempts members, and still has to be in the book's currency.
  return amounts.map((one) => entryAmountRefusal(association.state, { ...one, minor: one.minor || 1 })).find(Boolean);
};

const hasCharges: BatchRule<Run> = ({ data: { charges } }) => {
  if (charges.length === 0) return refusal('NOBODY_TO_CHARGE');
  return charges.length > mostBatchLines ? refusal('TOO_MANY_CHARGES', { most: mostBatchLines }) : undefined;
};

/** A run that waits for approval counts too, so that nothing has to be checked again then. */
const chargesOnce: BatchRule<Run> = ({ data }, state) => {
  const charged = findChargedMembers(state, data);
  for (const { memberId, kind } of data.charges) {
    if (charged[kind].has(memberId)) return refusal('CHARGED_ALREADY');
    charged[kind].add(memberId);
  }
  return undefined;
};

/** Dues count on the day of the run, or else on the nearest day of their period. So they are income of the right year. */
const accountingDate = ({ periodStartsAt, periodEndsAt }: DuesTerms, now: Instant): Instant =>
  now < periodEndsAt ? latest(periodStartsAt, now) : later(periodEndsAt, -1);

export const ProposeDues = batchCommand({
  type: 'ProposeDues',
  description:
    'A treasurer or coordinator proposes the dues for a period, and the joining fee of new members. Members are charged once another person approves. A member that was charged for any part of the period is left out, so the same run can be repeated for members who joined since.',
  fields: { ...duesFields, charges: described(Type.Array(chargeSchema), 'What the API found that each member owes.') },
  rules: [hasValidTerms, hasCharges, chargesOnce],
  decide: ({ id, now, data: { charges, book, ...terms } }) => {
    const lines = charges.map(({ memberId, ...charge }) => ({ party: memberParty(memberId), ...charge }));
    const data = { ...terms, ...newBatch(id, book, lines), datedAt: accountingDate(terms, now) };
    return accept({ type: 'DuesProposed', data });
  },
});
