// The part of the review that shows money which never came in, and savings which rest on an unlikely baseline.
import { ArgsType } from '@nestjs/graphql';
import { mapValues, pick } from 'es-toolkit';
import { pricePerUnit } from '@jointly/domain';
import { Decimal, money, type Currency, type Instant } from '@jointly/kernel';
import { accounts, consortia, directory, facts, history } from '@jointly/read-models';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { DateTime } from '../../core/graphql/types/scalars';
import { defineField } from '../../core/fields/define-field';
import { requireAssociation } from '../../core/queries/states';
import { accessShape } from '../audit/access.fields';
import { loadNames, type Names } from '../audit/names';
import { comparisonsShape } from './comparison-shapes';
import { loadComparisons } from './load-comparisons';

type Comparisons = Awaited<ReturnType<typeof loadComparisons>>;
type MemberSums = Comparisons['gaps'][number]['members'][number];

interface Wording {
  readonly names: Names;
  readonly currency: Currency;
}

@ArgsType()
class ComparisonArgs {
  @OptionalArg(DateTime, 'Only what members got from then on.')
  periodStartsAt?: Instant | null;

  @OptionalArg(DateTime, 'Only what members got before then.')
  periodEndsAt?: Instant | null;
}

const mostRows = 3_000;
const mostMembersOfGap = 20;

const toSubject = (id: string, { names }: Wording, title?: string) => ({ id, name: title ?? names.get(id) ?? null });

const toMoney = <Name extends string>(amounts: Record<Name, number>, { currency }: Wording) =>
  mapValues(amounts, (minor) => money(minor, currency));

const showMember = ({ enterprise, got, billed, unbilled }: MemberSums, wording: Wording) => ({
  member: toSubject(enterprise, wording),
  ...toMoney({ got, billed, unbilled }, wording),
});

const showTotal = (row: Comparisons['members'][number], wording: Wording) => ({
  ...showMember(row, wording),
  overdue: money(row.overdue, wording.currency),
  isMarked: row.isMarked,
});

const showGap = (gap: Comparisons['gaps'][number], wording: Wording) => ({
  ...pick(gap, ['kind', 'at', 'mark']),
  ...toMoney({ got: gap.got, billed: gap.billed, unbilled: gap.unbilled }, wording),
  action: toSubject(gap.actionId, wording, gap.title),
  members: gap.members.slice(0, mostMembersOfGap).map((member) => showMember(member, wording)),
  memberCount: gap.members.length,
});

function showPrice(row: Comparisons['officerPrices'][number], wording: Wording) {
  const quantity = new Decimal(row.quantity).toDecimalPlaces(6);
  const perUnit = (minor: number) => pricePerUnit(new Decimal(Math.round(minor)), quantity, wording.currency);
  return {
    ...pick(row, ['kind', 'isMarked']),
    member: toSubject(row.enterprise, wording),
    action: row.actionId ? toSubject(row.actionId, wording, row.title) : null,
    article: row.name ?? null,
    quantity: quantity.toFixed(),
    unit: row.unit ?? null,
    price: perUnit(row.paid),
    othersPrice: perUnit(row.usual),
    advantage: money(row.advantage, wording.currency),
  };
}

function showBaseline({ actionId, kind, isMarked, ...amounts }: Comparisons['baselines'][number], wording: Wording) {
  return { action: toSubject(actionId, wording), kind, isMarked, ...toMoney(amounts, wording) };
}

/** @throws Fault FORBIDDEN */
export const reviewComparisons = defineField(accessShape, 'reviewComparisons', {
  description:
    'Compares what members got in a period with their bills, the prices of officers’ firms with those of the others, and baselines with the prices paid. An auditor gets the permit’s period, as it stood at its end or after the late entries that it covers.',
  type: comparisonsShape,
  args: ComparisonArgs,
  cost: 1_000,
  waitsFor: [accounts, facts, directory, consortia, history],
  async answer(viewer, args, models) {
    const { isComplete, ...lists } = await loadComparisons(viewer, args, models);
    const { members, gaps, officerPrices, baselines } = lists;
    const { currency } = await requireAssociation(models);
    // All that is named took place in the permit's period, also if it was entered later.
    const wording = { currency, names: await loadNames(lists, {}, models) };
    return {
      members: members.slice(0, mostRows).map((row) => showTotal(row, wording)),
      gaps: gaps.slice(0, mostRows).map((row) => showGap(row, wording)),
      officerPrices: officerPrices.slice(0, mostRows).map((row) => showPrice(row, wording)),
      baselines: baselines.slice(0, mostRows).map((row) => showBaseline(row, wording)),
      markedCount: [...members, ...gaps, ...officerPrices, ...baselines].filter(({ isMarked }) => isMarked).length,
      isComplete: isComplete && Object.values(lists).every(({ length }) => length <= mostRows),
    };
  },
});
