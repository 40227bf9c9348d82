// A member's record as people read it: what it kept, what was late or broken, and what would raise its reliability.
import { Type, type Static } from '@sinclair/typebox';
import { once, orderBy } from 'es-toolkit';
import {
  countDaysLate,
  described,
  enumSchema,
  groupBy,
  instantSchema,
  money,
  moneySchema,
  named,
  nullable,
  orThrow,
  sumMinor,
  type Instant,
} from '@jointly/kernel';
import { count, id, ratioShape } from '../figure';
import { hasWeight, isUnpaid, listLateParts, type Obligation, type Obligations } from './obligations';
import { calculateOutlook, outlookShape } from './outlook';
import type { ReliabilityRules } from './reliability';
import {
  type Counted,
  countedResults,
  calculateKeptRatio,
  classifyCommitment,
  resultSchema,
  type Result,
} from './results';
import { withoutUnearned } from './unearned';

const kindSchema = enumSchema('CommitmentKind', 'What a member had to do.', {
  PAYMENT: 'Pay a bill of a joint action, or a part of a loan.',
  BOOKING: 'Use equipment that it had booked.',
  RETURN: 'Return equipment at the end of a booking.',
  QUANTITY: 'Deliver what it had promised to a sale.',
  CONTRIBUTION: 'Come to a joint run.',
  OTHER_DEBT: 'Pay dues or another debt that is in no figure. It is listed only if it is overdue or was written off.',
});

export const entryShape = named(
  'RecordEntry',
  'One commitment of a member, and what came of it.',
  Type.Object({
    lineId: described(id, 'The id of the commitment. For a payment, it is that of the account item.'),
    kind: described(kindSchema, 'What the member had to do.'),
    actionId: nullable(id, 'The joint action that it belongs to. Null for dues and other debts.'),
    dueAt: described(instantSchema, 'The deadline of the commitment, before any days of grace.'),
    result: described(resultSchema, 'What came of it.'),
    value: nullable(moneySchema, 'What it was worth. Null if that was not known.'),
    unpaid: nullable(moneySchema, 'What is unpaid after the due date. Null if nothing is.'),
    unpaidDueAt: nullable(instantSchema, 'When the time to pay ended for the oldest amount that is still owed.'),
    daysLate: nullable(
      count,
      'The days from the due date to the last payment, or to the association’s last event. Null unless it is a late payment.',
    ),
    isDisputed: described(Type.Boolean(), 'Whether a dispute about it is open.'),
    isInFigure: described(Type.Boolean(), 'Whether it can enter the reliability. Dues and what has no value do not.'),
  }),
);
type RecordEntry = Static<typeof entryShape>;

export const kindCountShape = named(
  'CommitmentsOfKind',
  'How the commitments of one kind were kept.',
  Type.Object({
    kind: described(kindSchema, 'What the member had to do.'),
    kept: described(ratioShape, 'Met in full and on time, of those whose result is known.'),
  }),
);

const maxEntries = 200;

export const recordShape = named(
  'MemberRecord',
  'What a member kept, what was late or broken, and what would raise its reliability.',
  Type.Object({
    kept: described(ratioShape, 'Commitments met in full and on time, as in `Reliability.commitments`.'),
    keptInARow: described(count, 'How many of the latest commitments were kept, since the last one that was not.'),
    byKind: described(Type.Array(kindCountShape), 'The same counts for each kind of commitment that the member had.'),
    entries: described(
      Type.Array(entryShape),
      `The latest ${maxEntries} commitments with a result, by due date, the latest first.`,
    ),
    notKept: described(
      Type.Array(entryShape),
      `The latest ${maxEntries} of those that were late, short, missed or are unpaid.`,
    ),
    outlook: described(outlookShape, 'What would raise the figure.'),
  }),
);
export type MemberRecord = Static<typeof recordShape>;

/** The time of a record. An overdue amount's days are counted up to `midday`, which lies on the same day. */
export interface RecordTime {
  readonly asOf: Instant;
  readonly midday: Instant;
}

const listOverdueParts = (obligation: Obligation, asOf: Instant) =>
  listLateParts(obligation, asOf).filter(({ minor, writtenOff }) => minor > writtenOff);

/**
 * Counts the days from the due day to the payment, or to `asOf` while something is overdue. Of a debt's parts, the
 * longest delay counts. The result is null if no payment was late.
 */
export function calculateDaysLate(obligation: Obligation, { asOf, midday }: RecordTime): number | null {
  // A discharge says how a share of the obligation ended. Its `outcome` is '1' if that share was paid on time.
  const ofPayments = obligation.discharges.map(({ outcome, paidAt, lateAfter = obligation.dueAt }) =>
    paidAt && outcome !== '1' ? countDaysLate(lateAfter, paidAt) : 0,
  );
  const ofOverdueParts = listOverdueParts(obligation, asOf).map(({ lateAfter }) => countDaysLate(lateAfter, midday));
  const daysLate = Math.max(0, ...ofPayments, ...ofOverdueParts);
  return daysLate === 0 ? null : daysLate;
}

function buildEntry(lineId: string, obligation: Obligation, result: Result, time: RecordTime): RecordEntry {
  const { asOf } = time;
  const { of: kind, action, dueAt, value, disputed = false } = obligation;
  return {
    lineId,
    kind,
    actionId: kind === 'OTHER_DEBT' ? null : action.id,
    dueAt,
    result,
    value,
    unpaid: isUnpaid(obligation, asOf)
      ? money(sumMinor(listLateParts(obligation, asOf)), orThrow(value, 'the value of an unpaid obligation').currency)
      : null,
    unpaidDueAt:
      listOverdueParts(obligation, asOf)
        .map((part) => part.dueAt)
        .sort()[0] ?? null,
    daysLate: calculateDaysLate(obligation, time),
    isDisputed: disputed,
    isInFigure: hasWeight(obligation),
  };
}

/** Counts the kept commitments of each kind. Kinds without a result are left out. */
export function keptByKind(countedCommitments: readonly Counted[]): MemberRecord['byKind'] {
  const resultsByKind = groupBy(countedCommitments, ({ kind }) => kind);
  const kinds = Object.keys(kindSchema.words) as RecordEntry['kind'][];
  return kinds
    .map((kind) => ({ kind, kept: calculateKeptRatio(resultsByKind.get(kind) ?? []) }))
    .filter(({ kept }) => kept.n > 0);
}

/** The commitments with a result, the latest first. */
function listEntries(obligations: Obligations, time: RecordTime): RecordEntry[] {
  const { asOf } = time;
  const latestFirst = orderBy(Object.entries(obligations), [([, { dueAt }]) => dueAt], ['desc']);
  // `withoutUnearned` removes the credit for some kept obligations, such as for a booking whose bill is overdue.
  const earnedObligations = withoutUnearned(
    latestFirst.map(([, obligation]) => obligation),
    asOf,
  );
  const entries: RecordEntry[] = [];
  for (const [index, [lineId]] of latestFirst.entries()) {
    // `withoutUnearned` returns one obligation for each that it gets, in the same order.
    const obligation = orThrow(earnedObligations[index], 'an obligation of the record');
    const result = classifyCommitment(obligation, asOf);
    if (result) entries.push(buildEntry(lineId, obligation, result, time));
  }
  return entries;
}

/** Builds a member's record. A list of members asks only for `kept`, so the other fields are computed when read. */
export function buildMemberRecord(
  obligations: Obligations,
  asOf: Instant,
  rules: ReliabilityRules,
  midday = asOf,
): MemberRecord {
  const results = countedResults(withoutUnearned(Object.values(obligations), asOf), asOf);
  const entries = once(() => listEntries(obligations, { asOf, midday }));
  return {
    kept: calculateKeptRatio(results),
    get keptInARow() {
      const latestFirst = orderBy(results, ['dueAt'], ['desc']);
      const indexOfLatestBroken = latestFirst.findIndex(({ result }) => result !== 'KEPT');
      const hasKeptAll = indexOfLatestBroken === -1;
      return hasKeptAll ? results.length : indexOfLatestBroken;
    },
    get byKind() {
      return keptByKind(results);
    },
    get entries() {
      return entries().slice(0, maxEntries);
    },
    get notKept() {
      return entries()
        .filter(({ result }) => result !== 'KEPT' && result !== 'EXCUSED')
        .slice(0, maxEntries);
    },
    get outlook() {
      return calculateOutlook(Object.values(obligations), asOf, rules, midday);
    },
  };
}
