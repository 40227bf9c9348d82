// Writes the report's section about a period. An auditor's permit can be limited to a period. The export then has the
// figures that the server showed for it (`shown`), and the verifier computes them again from the events (`recomputed`).
import { describeBacking, formatCompared, isOfParty, type ComparedFigure, type RecomputedPeriod } from '@jointly/audit';
import type { Key } from '@jointly/languages';
import type { Translate } from './translate';

/** Names a figure and its subject. The subject is a party, a group of accounts, or null for the whole association. */
function formatLabel(comparison: ComparedFigure, t: Translate): string {
  const { figure, of: subject } = comparison;
  if (subject === null || isOfParty(comparison))
    return [t(`recompute.figure.${figure}`), subject].filter(Boolean).join(', ');
  return `${t('recompute.figure.balance')}, ${nameGroup(subject, t)}`;
}

/** Names a group of accounts. A group such as INCOME_DUES is named by its category. */
export function nameGroup(group: string, t: Translate): string {
  const [, side, category] = /^(INCOME|EXPENSE)_(.+)$/.exec(group) ?? [];
  return t((side ? `code.${side.toLowerCase()}Category.${category}` : `year.groups.${group}`) as Key);
}

function formatLine(comparison: ComparedFigure, { currency }: RecomputedPeriod, t: Translate): string {
  const format = (value: number) => formatCompared(comparison, value, currency);
  const shown = comparison.shown ?? comparison.recomputed;
  const values = { label: formatLabel(comparison, t), recomputed: format(comparison.recomputed), shown: format(shown) };
  return shown === comparison.recomputed
    ? t('verifier.period.agrees', values)
    : t('verifier.period.differs', { ...values, difference: format(shown - comparison.recomputed) });
}

/** Builds the section. A single party's figure gets a line only if it differs. Those that agree are just counted. */
export function periodSection(period: RecomputedPeriod, t: Translate) {
  const comparedFigures = period.figures.filter(({ shown }) => shown !== null);
  const listedFigures = comparedFigures.filter(
    (comparison) => !isOfParty(comparison) || comparison.shown !== comparison.recomputed,
  );
  const unlistedCount = comparedFigures.length - listedFigures.length;
  return {
    title: t('verifier.period.title'),
    lines: [
      t('verifier.period.until', { moment: `${period.asOf.slice(0, 16).replace('T', ' ')} UTC` }),
      ...(period.start ? [t('recompute.given', period.given)] : []),
      ...listedFigures.map((comparison) => formatLine(comparison, period, t)),
      ...(unlistedCount > 0 ? [t('verifier.period.parties', { count: unlistedCount })] : []),
      ...(listedFigures.some(({ figure }) => figure === 'saved') ? describeBacking(period.backing, t) : []),
    ],
  };
}
