// Puts the figures of a permit's period beside those of the server.
import { formatCompared, isOfParty, type ComparedFigure, type RecomputedPeriod } from '@jointly/audit';
import type { Key } from '@jointly/languages';
import type { Translate } from './translate';

function labelOf(one: ComparedFigure, t: Translate): string {
  const { figure, of } = one;
  if (of === null || isOfParty(one)) return [t(`recompute.figure.${figure}`), of].filter(Boolean).join(', ');
  const [, side, category] = /^(INCOME|EXPENSE)_(.+)$/.exec(of) ?? [];
  const group = t((side ? `code.${side.toLowerCase()}Category.${category}` : `year.groups.${of}`) as Key);
  return `${t('recompute.figure.balance')}, ${group}`;
}

function lineOf(one: ComparedFigure, { currency }: RecomputedPeriod, t: Translate): string {
  const format = (value: number) => formatCompared(one, value, currency);
  const shown = one.shown ?? one.recomputed;
  const values = { label: labelOf(one, t), recomputed: format(one.recomputed), shown: format(shown) };
  return shown === one.recomputed
    ? t('verifier.period.agrees', values)
    : t('verifier.period.differs', { ...values, difference: format(shown - one.recomputed) });
}

/** The figures of single parties are listed only if they differ. */
export function periodSection(period: RecomputedPeriod, t: Translate) {
  const compared = period.figures.filter(({ shown }) => shown !== null);
  const listed = compared.filter((one) => !isOfParty(one) || one.shown !== one.recomputed);
  const count = compared.length - listed.length;
  return {
    title: t('verifier.period.title'),
    lines: [
      t('verifier.period.until', { moment: `${period.asOf.slice(0, 16).replace('T', ' ')} UTC` }),
      ...(period.start ? [t('recompute.given', period.given)] : []),
      ...listed.map((one) => lineOf(one, period, t)),
      ...(count > 0 ? [t('verifier.period.parties', { count })] : []),
    ],
  };
}
