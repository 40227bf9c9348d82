// Adds result lines up to the rows that the API shows: in all, and by month, kind, joint action or member.
// A result line holds what counts for one member in one joint action at one time, such as a saving.
import { orderBy, uniq } from 'es-toolkit';
import {
  actionKinds,
  actionKindTable,
  addTo,
  groupBy,
  money,
  type ActionRef,
  type Currency,
  type EnterpriseId,
  type Instant,
} from '@jointly/kernel';
import type { Period } from '../participation/membership';
import type { SavingChange } from '../savings/period-savings';
import { isRecorded } from '../scope';
import type { ResultLine } from './line';
import { jointActionKindSchema, type JointActionKind, type ResultRow } from './row-shape';
import { ResultSums } from './sums';

const kinds = Object.keys(jointActionKindSchema.words) as JointActionKind[];

/** Returns the API's name for the kind of a joint action. It is null for dues, which belong to no joint action. */
export const kindOfAction = (action: ActionRef): JointActionKind | null =>
  (isRecorded(action) ? kindsOfRecords[action.id.split('_')[1] ?? ''] : kindsByCategory.get(action.kind)) ?? null;

/** The id of a record names its kind, as in "recorded_sale_4f2a". */
const kindsOfRecords: Readonly<Record<string, JointActionKind>> = {
  purchase: 'BULK_PURCHASE',
  sale: 'JOINT_SALE',
  campaign: 'CAMPAIGN',
  machine: 'SHARED_ASSET',
};

const kindsByCategory = new Map<string, JointActionKind | null>(
  actionKinds.map((kind) => [kind, actionKindTable[kind].enumValue]),
);

export const collectParticipants = (lines: readonly ResultLine[]): Set<EnterpriseId> =>
  new ResultSums().add(lines).participants;

/**
 * Adds lines up to one row.
 * @param members the enterprises that could have taken part, against which participation is measured
 */
export const addUpResults = (
  lines: readonly ResultLine[],
  currency: Currency,
  members?: readonly string[],
): ResultRow => new ResultSums().add(lines).row(currency, members);

/**
 * Groups lines into consecutive periods, such as months. Each group's key is the end of its period. Lines after the
 * last period have the empty key.
 * @param ends the first moment after each period, the earliest first
 */
export function linesByEnd(lines: readonly ResultLine[], ends: readonly Instant[]) {
  return groupBy(lines, ({ at }) => ends.find((end) => at < end) ?? '');
}

/** The lines of a period, with what is needed to add them up. */
export interface ResultSheet {
  readonly lines: readonly ResultLine[];
  readonly currency: Currency;
  readonly period: Period;
  /** The first moment after each month. The last one ends the period. */
  readonly monthEnds: readonly Instant[];
  /** Those that were members at any time in a period. */
  membersDuring(period: Period): readonly EnterpriseId[];
}

export const totalRow = (sheet: ResultSheet, lines = sheet.lines): ResultRow =>
  addUpResults(lines, sheet.currency, sheet.membersDuring(sheet.period));

export function recordedRow(sheet: ResultSheet): ResultRow {
  const linesOfRecords = sheet.lines.filter(({ action }) => isRecorded(action));
  return totalRow(sheet, linesOfRecords);
}

export const rowsByMonth = (sheet: ResultSheet): ResultRow[] => rowsByEnd(sheet, sheet.monthEnds);

/** One row for each part of the period, such as each quarter. `ends` has the first moment after each part. */
export function rowsByEnd(sheet: ResultSheet, ends: readonly Instant[]): ResultRow[] {
  const { lines, currency, period } = sheet;
  const byEnd = linesByEnd(lines, ends);
  return ends.map((endsAt, index) => {
    const startsAt = ends[index - 1] ?? period.from;
    const members = sheet.membersDuring({ from: startsAt, until: endsAt });
    return { ...addUpResults(byEnd.get(endsAt) ?? [], currency, members), startsAt, endsAt };
  });
}

function linesByKind({ lines }: ResultSheet) {
  const byKind = groupBy(lines, ({ action }) => kindOfAction(action) ?? '');
  return kinds.map((kind) => ({ kind, lines: byKind.get(kind) ?? [] })).filter((group) => group.lines.length > 0);
}

export const rowsByKind = (sheet: ResultSheet): ResultRow[] =>
  linesByKind(sheet).map(({ kind, lines }) => ({ ...totalRow(sheet, lines), kind }));

export function rowsByAction(sheet: ResultSheet): ResultRow[] {
  const rows: ResultRow[] = [];
  for (const { kind, lines } of linesByKind(sheet)) {
    const linesByAction = groupBy(lines, ({ action }) => action.id);
    for (const [actionId, actionLines] of linesByAction) rows.push({ ...totalRow(sheet, actionLines), kind, actionId });
  }
  return largestFirst(rows);
}

export function rowsByMember(sheet: ResultSheet): ResultRow[] {
  const keyOfAssociation = '';
  const linesByMember = groupBy(sheet.lines, ({ enterprise }) => enterprise ?? keyOfAssociation);
  const members = sheet.membersDuring(sheet.period);
  const membersWithLines = [...linesByMember.keys()].filter((key) => key !== keyOfAssociation);
  const rows = uniq([...members, ...membersWithLines]).map((enterpriseId) => {
    const memberLines = linesByMember.get(enterpriseId) ?? [];
    return { ...addUpResults(memberLines, sheet.currency, [enterpriseId]), enterpriseId };
  });
  return largestFirst(rows);
}

/** Sorts rows by their saving. Rows with the same saving are sorted by their ids. */
const largestFirst = (rows: readonly ResultRow[]): ResultRow[] =>
  orderBy(rows, [({ saved }) => saved.minor, (row) => row.actionId ?? row.enterpriseId], ['desc', 'asc']);

/**
 * Lists one saving for each baseline of each line, for the figures that show each basis of comparison separately. A
 * baseline is what the same things would have cost alone.
 */
export const savingsByBaseline = (lines: readonly ResultLine[], currency: Currency): SavingChange[] =>
  lines.flatMap(({ action, enterprise, at, comparison }) => {
    if (!comparison || !enterprise) return [];
    const sharedFields = { action, enterprise, recordedAt: at, jointCost: money(comparison.together, currency) };
    return comparison.baselines.map(({ minor, ...baseline }) => ({
      ...sharedFields,
      ...baseline,
      baselineCost: money(minor, currency),
    }));
  });

/**
 * Lists the sums of the lines as sorted texts of the form "<action> <enterprise> <time> <amount's name> <sum>". An
 * auditor's replay compares such lists.
 */
export function listResults(lines: readonly ResultLine[]): string[] {
  const sums = new Map<string, number>();
  for (const { action, enterprise, at, amounts } of lines) {
    for (const [name, amount] of Object.entries(amounts)) {
      const sumKey = [action.id, enterprise, at, name].join(' ');
      addTo(sums, sumKey, amount);
    }
  }
  return [...sums].map(([sumKey, sum]) => `${sumKey} ${sum}`).sort();
}
