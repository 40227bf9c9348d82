// Builds the tables that explain a member's trust (its reliability) to an auditor, commitment by commitment. Each
// commitment, such as a bill to pay, has a weight for being kept and one for being broken. Their sums r and s give the
// reliability. `wording` has the figures of the audited file (`timeline`) and the translations (`t`).
import { sortBy } from 'es-toolkit';
import { calculateEffect, type TrustExplanation, type WeighedCommitment } from '@jointly/indicators';
import { Decimal, formatMoney, lastLocalDay, localDay } from '@jointly/kernel';
import type { SheetCell } from '@jointly/tables';
import type { BeforeAndAfter, ChangedCommitment, TrustDifference } from '../difference';
import { unavailable } from '../moment';
import type { Dated } from '../timeline';
import { describeLimits, describeMoment, nameSubject, toPercent, type FigureTable, type Wording } from './table';

type Weights = Pick<WeighedCommitment, 'keptWeight' | 'brokenWeight'>;

export function tabulateTrust(wording: Wording, day: string, memberId: string): FigureTable {
  const { t, timeline } = wording;
  const { trust, entries, ...dated } = timeline.trustOn(day, memberId);
  const heading = { id: 'trust', title: t('timeline.titleOf.trust', { name: nameSubject(wording, { memberId }) }) };
  if (trust === unavailable) return { ...heading, ...explainAbsence(wording, dated) };
  const labels = listCommitmentLabels(wording);
  const rows = trust.commitments.map((commitment) => ({
    entries: entries[commitment.lineId] ?? [],
    cells: [
      ...listCommitmentCells(wording, commitment),
      ...toWeightCells(commitment),
      explainReason(wording, commitment),
    ],
  }));
  return {
    ...heading,
    notes: [describeMoment(wording, dated), describeFormula(wording, dated, trust), t('timeline.aboutWeights')],
    columns: [...labels, t('timeline.keptWeight'), t('timeline.brokenWeight'), t('timeline.uncounted')],
    rows: [...rows, { cells: [...padLabel(t('timeline.sum'), labels), ...toWeightCells(trust), null] }],
  };
}

/**
 * Lists the commitments that changed between two days, the most harmful first. One further row has all others, whose
 * weights only faded.
 */
export function tabulateTrustDifference(
  wording: Wording,
  days: BeforeAndAfter<Dated>,
  difference: TrustDifference | typeof unavailable,
): FigureTable {
  const { t } = wording;
  const heading = { id: 'trust-changes', title: t('timeline.table.trustChanges') };
  if (difference === unavailable) return { ...heading, ...explainAbsence(wording, days.after) };
  const { before, after, commitments } = difference;
  const labels = [...listCommitmentLabels(wording), t('timeline.resultOn', { day: days.before.day })];
  const total = subtractWeights(after, before);
  const ofOthers = commitments.map(calculateChange).reduce(subtractWeights, total);
  const toChangeCells = (change: Weights) => [toEffectCell(difference, change), ...toWeightCells(change)];
  const effectOf = (changed: ChangedCommitment) => calculateEffect(before, after, calculateChange(changed));
  const rows = sortBy(commitments, [effectOf]).map((changed) => ({
    entries: changed.entries,
    cells: [
      ...listCommitmentCells(wording, changed.after),
      changed.before ? describeResult(wording, changed.before) : t('timeline.notYet'),
      ...toChangeCells(calculateChange(changed)),
      explainReason(wording, changed.after),
    ],
  }));
  const toSumRow = (label: string, sums: Weights) => ({
    cells: [...padLabel(label, labels), ...toChangeCells(sums), null],
  });
  return {
    ...heading,
    notes: [
      describeFormula(wording, days.before, before),
      describeFormula(wording, days.after, after),
      t('timeline.aboutChanges'),
    ],
    columns: [
      ...labels,
      t('timeline.effect'),
      t('timeline.keptChange'),
      t('timeline.brokenChange'),
      t('timeline.uncounted'),
    ],
    rows: [...rows, toSumRow(t('timeline.otherCommitments'), ofOthers), toSumRow(t('timeline.sum'), total)],
  };
}

const explainAbsence = (wording: Wording, { upTo }: Dated) => ({
  notes: [wording.t('timeline.trustUnavailable'), ...describeLimits(wording, upTo)],
  columns: [],
  rows: [],
});

function describeFormula({ t }: Wording, { day }: Dated, { expected, keptWeight, brokenWeight }: TrustExplanation) {
  if (expected === null) return t('timeline.noFormula', { day });
  return t('timeline.formula', { day, r: keptWeight, s: brokenWeight, percent: toPercent(expected) });
}

const listCommitmentLabels = ({ t, outline: { currency } }: Wording): string[] => [
  t('memberRecord.commitment'),
  t('timeline.value', { currency }),
  t('memberRecord.due'),
  t('timeline.met'),
  t('timeline.daysLate'),
  t('memberRecord.result'),
];

function listCommitmentCells(wording: Wording, commitment: WeighedCommitment): SheetCell[] {
  const { t, outline } = wording;
  const { kind, actionId, value, dueAt, metAt, daysLate } = commitment;
  const kindName = t(`memberRecord.kind.${kind}`);
  return [
    actionId ? `${kindName}, ${nameSubject(wording, { actionId })}` : kindName,
    value && { amount: formatMoney(value) },
    { day: lastLocalDay(dueAt, outline.timeZone) },
    metAt && { day: localDay(metAt, outline.timeZone) },
    daysLate,
    describeResult(wording, commitment),
  ];
}

const describeResult = ({ t }: Wording, { result, kind }: WeighedCommitment): string =>
  result ? t(`memberRecord.results.${result}`, { days: 0, kind }) : t('timeline.noResult');

const explainReason = ({ t }: Wording, { uncountedBecause }: WeighedCommitment): SheetCell =>
  uncountedBecause && t(`timeline.reason.${uncountedBecause}`);

const padLabel = (label: string, columns: readonly string[]): SheetCell[] => [
  label,
  ...columns.slice(1).map(() => null),
];

const toWeightCells = ({ keptWeight, brokenWeight }: Weights) => [{ amount: keptWeight }, { amount: brokenWeight }];

/**
 * How far a change of weights moved the reliability, in percentage points. Empty unless both days have a reliability.
 */
const toEffectCell = ({ before, after }: TrustDifference, change: Weights): SheetCell =>
  before.expected && after.expected
    ? { amount: new Decimal(calculateEffect(before, after, change)).times(100).toDecimalPlaces(2).toFixed(2) }
    : null;

const calculateChange = ({ before, after }: ChangedCommitment): Weights =>
  before ? subtractWeights(after, before) : after;

const subtractWeights = (from: Weights, { keptWeight, brokenWeight }: Weights): Weights => ({
  keptWeight: new Decimal(from.keptWeight).minus(keptWeight).toFixed(6),
  brokenWeight: new Decimal(from.brokenWeight).minus(brokenWeight).toFixed(6),
});
