// Puts the figures of a permit's period beside those of the server.
import { formatCompared, isOfParty, type ComparedFigure, type RecomputedPeriod } from '@jointly/audit';
import type { Key } from '@jointly/languages';
import type { Translate } from './translate';

function formatLabel(comparison: ComparedFigure, t: Translate): string {
  const { figure, of: subject } = comparison;
  if (subject === null || isOfParty(comparison))
    return [t(`recompute.figure.${figure}`), subject].filter(Boolean).join(', ');
  // Any other figure is the balance of a group of accounts. A group such as INCOME_DUES is named by its category.
  const [, side, category] = /^(INCOME|EXPENSE)_(.+)$/.exec(subject) ?? [];
  const group = t((side ? `code.${side.toLowerCase()}Category.${category}` : `year.groups.${subject}`) as Key);
  return `${t('recompute.figure.balance')}, ${group}`;
}

function formatLine(comparison: ComparedFigure, { currency }: RecomputedPeriod, t: Translate): string {
  const format = (value: number) => formatCompared(comparison, value, currency);
  const shown = comparison.shown ?? comparison.recomputed;
  const values = { label: formatLabel(comparison, t), recomputed: format(comparison.recomputed), shown: format(shown) };
  return shown === comparison.recomputed
    ? t('verifier.period.agrees', values)
    : t('verifier.period.differs', { ...values, difference: format(shown - comparison.recomputed) });
}

/** The figures of single parties are listed only if they differ. */
export function periodSection(period: RecomputedPeriod, t: Translate) {
  const compared = period.figures.filter(({ shown }) => shown !== null);
  const listed = compared.filter((comparison) => !isOfParty(comparison) || comparison.shown !== comparison.recomputed);
  const count = compared.length - listed.length;
  return {
    title: t('verifier.period.title'),
    lines: [
      t('verifier.period.until', { moment: `${period.asOf.slice(0, 16).replace('T', ' ')} UTC` }),
      ...(period.start ? [t('recompute.given', period.given)] : []),
      ...listed.map((comparison) => formatLine(comparison, period, t)),
      ...(count > 0 ? [t('verifier.period.parties', { count })] : []),
    ],
  };
}
