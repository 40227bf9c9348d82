// Arranges an annual statement in parts with labelled lines and totals, for the page, the paper and the download.
import { nameStatementRow, type NameIn } from '@jointly/languages';
import { sumValues } from '../../../components/table/columns';
import { subtract, isZero, negate } from '../../../parts/money/amounts';
import type { Money } from '../../../texts/formatter';
import type { Visit } from '../../../visit';
import type { Statement } from './statement.query';
import { calculateKept } from '../../../parts/results/associations-part';

export interface Line {
  readonly label: string;
  readonly amount: Money;
  /** The amount of the previous year. It is absent if that year has no such figure. */
  readonly previous?: Money;
  /** Set for the sum of the lines above it. Downloads leave it out. */
  readonly isSubtotal?: boolean;
  /** Set for an amount that arose during the year, such as an income, as opposed to a balance. */
  readonly isOfYear?: boolean;
}

/** A part of a statement, such as the income or the assets. */
export interface Part extends Pick<Line, 'isOfYear'> {
  readonly title: string;
  readonly lines: readonly Line[];
  readonly total?: Line;
  /** A line below the total, such as the surplus. */
  readonly result?: Line;
}

type Section = 'income' | 'expenses' | 'assets' | 'liabilities' | 'funds';

/** Pages name savings as Home does. The download has labels of its own, since programs read them. */
const savingLabels = {
  page: { title: 'results.saved', proven: 'saving.membersSaved', estimated: 'results.estimated' },
  download: { title: 'year.parts.saved', proven: 'year.savedHard', estimated: 'year.savedSoft' },
} as const;
type Medium = keyof typeof savingLabels;

/**
 * Lists the lines between members' savings and the net saving. `borne` is the association's own cost of the joint
 * actions, less its fees. `uncounted` is income that is no saving, such as a grant for wear. With 100 borne and 30
 * uncounted, the page shows -70 and -30. The download has one line of -100.
 */
function listAssociationsPart(
  t: Visit['t'],
  { borneByAssociation: borne, uncounted }: Statement,
  medium: Medium,
): Line[] {
  if (!borne || !uncounted) return [];
  if (medium === 'download')
    return [{ label: t('results.borne'), amount: negate(borne.amount), previous: negate(borne.previous) }];
  const amount = calculateKept({ borneByAssociation: borne.amount, uncounted: uncounted.amount });
  const previous = calculateKept({ borneByAssociation: borne.previous, uncounted: uncounted.previous });
  return [
    { label: t('results.gainOrLoss'), amount, previous },
    { label: t('results.uncounted'), amount: negate(uncounted.amount), previous: negate(uncounted.previous) },
  ];
}

const hasAmount = ({ amount, previous = amount }: Line): boolean => !isZero(amount) || !isZero(previous);

/**
 * Lists what members saved. Proven ("hard") savings come first. With what the association kept or bore, they give a
 * subtotal. Estimated ("soft") savings come last, since they are in no total.
 */
function listSavings(t: Visit['t'], statement: Statement, medium: Medium): Line[] {
  const { proven, estimated } = savingLabels[medium];
  const { membersSaved, saved: netSavings } = statement;
  const listLines = (isHard: boolean): Line[] =>
    membersSaved
      .filter((line) => line.isHard === isHard)
      .map(({ amount, previous }) => ({ label: t(isHard ? proven : estimated), amount, previous }));
  const provenLines = listLines(true);
  const estimatedLines = listLines(false);
  const associationLines = listAssociationsPart(t, statement, medium).filter(hasAmount);
  if (!netSavings || associationLines.length === 0) return [...provenLines, ...estimatedLines];
  return [
    ...provenLines,
    ...associationLines,
    { label: t('results.saved'), ...netSavings, isSubtotal: true },
    ...estimatedLines,
  ];
}

type Row = Statement[Section]['rows'][number];

function toLine(t: Visit['t'], section: Section, row: Row): Line {
  return { label: nameStatementRow(t, section, row), amount: row.amount, previous: row.previous };
}

/** Adds up the lines for the year and for the one before. Subtotals are not counted again. */
function addUpLines(lines: readonly Line[], zero: Money) {
  const countedLines = lines.filter(({ isSubtotal }) => !isSubtotal);
  return {
    amount: sumValues([zero, ...countedLines.map(({ amount }) => amount)]) as Money,
    previous: sumValues([zero, ...countedLines.map(({ previous }) => previous)]) as Money,
  };
}

// The assets are listed in this order. The last pattern matches every group that begins with none of these names.
const moneyGroups = /^(BANK|CASH|MOBILE)$/;
const receivableGroups = /^(MEMBERS|SUPPLIERS|OTHER_PARTIES)$/;
const otherAssetGroups = /^(?!BANK|CASH|MOBILE|MEMBERS|SUPPLIERS|OTHER_PARTIES)/;

export function buildParts({ t }: Visit, statement: Statement, medium: Medium = 'page') {
  const { surplus, previousSurplus } = statement;
  // Zero with the decimals of the currency, such as "0.00".
  const zero = subtract(surplus, surplus);

  const listLines = (section: Section, groups?: RegExp): Line[] =>
    statement[section].rows.filter(({ group }) => !groups || groups.test(group)).map((row) => toLine(t, section, row));

  const buildTotal = (name: NameIn<'year.totals'>, lines: readonly Line[]): Line => ({
    label: t(`year.totals.${name}`),
    ...addUpLines(lines, zero),
  });

  const withSubtotal = (name: NameIn<'year.totals'>, lines: Line[]): Line[] =>
    lines.length > 0 ? [...lines, { ...buildTotal(name, lines), isSubtotal: true }] : [];

  const buildPart = (name: Exclude<Section, 'funds'>, lines: Line[]): Part => ({
    title: t(`year.parts.${name}`),
    lines,
    total: buildTotal(name, lines),
    isOfYear: name === 'income' || name === 'expenses',
  });

  // The year's surplus or deficit stands below the expenses, and again among the funds.
  const result = { label: t('year.result'), amount: surplus, previous: previousSurplus, isOfYear: true };
  const isTaxToGetBack = listLines('assets', /^TAX$/).length > 0;
  return {
    income: buildPart('income', listLines('income')),
    expenses: { ...buildPart('expenses', listLines('expenses')), result },
    assets: buildPart('assets', [
      ...withSubtotal('money', listLines('assets', moneyGroups)),
      ...withSubtotal(isTaxToGetBack ? 'receivablesFromParties' : 'receivables', listLines('assets', receivableGroups)),
      ...listLines('assets', otherAssetGroups),
    ]),
    liabilities: buildPart('liabilities', [
      ...withSubtotal('debts', listLines('liabilities')),
      ...withSubtotal('funds', [...listLines('funds'), result]),
    ]),
    saved: {
      title: t(savingLabels[medium].title),
      lines: listSavings(t, statement, medium),
      isOfYear: true,
    } satisfies Part,
  };
}
