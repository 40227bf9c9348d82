// Writes the report's sections about recomputed figures: each closed statement, and the period of a permit.
// A line of a yearly statement has the amount that was `signed` at the closing, and the one `recomputed` from the
// events. An auditor's permit for a period hides earlier events. `given` is what the server states for those. `backing`
// splits the year's saving by its evidence.
import { describeBacking, listStatementDays, selectReportedPeriod } from '@jointly/audit';
import type { ComparedLine, RecomputedStatement, Verdict } from '@jointly/audit';
import { associationBook } from '@jointly/domain';
import { formatFigure, money } from '@jointly/kernel';
import { nameGroup, periodSection } from './period';
import type { Translate } from './translate';

function formatLine(line: ComparedLine, { currency }: RecomputedStatement, t: Translate): string {
  const { part, name, group = '', actionId, given, previousSigned, previousRecomputed } = line;
  const format = (minor: number) => formatFigure(money(minor, currency));
  const compare = (label: string, signed: number, recomputed: number) => {
    const values = { label, signed: format(signed), recomputed: format(recomputed) };
    return t(signed === recomputed ? 'verifier.statement.agrees' : 'verifier.statement.differs', values);
  };
  const subject = name === 'ACCOUNTS' ? nameGroup(group, t) : t(`recompute.line.${name}`);
  const label = [t(`recompute.part.${part}`), subject, actionId].filter(Boolean).join(', ');
  const sentences = [compare(label, line.signed, line.recomputed)];
  if (given) sentences.push(t('verifier.statement.given', { amount: format(given) }));
  if (previousSigned || previousRecomputed)
    sentences.push(compare(t('recompute.yearBefore'), previousSigned, previousRecomputed));
  return sentences.join(' ');
}

function statementSection(statement: RecomputedStatement, isOfPeriod: boolean, t: Translate) {
  const { book, number, agrees, lines, reopenedAt } = statement;
  const title = t('verifier.statement.title', { number, ...listStatementDays(statement) });
  return {
    title: book === associationBook ? title : `${title} (${book})`,
    lines: [
      t(agrees ? 'recompute.statementAgrees' : 'recompute.statementDiffers'),
      ...(reopenedAt ? [t('recompute.reopened')] : []),
      ...(isOfPeriod ? [t('verifier.statement.hidden'), t('recompute.onlyBalancesBefore')] : []),
      ...lines.map((line) => formatLine(line, statement, t)),
      ...describeBacking(statement.backing, t),
    ],
  };
}

export function recomputedSections(verdict: Verdict, t: Translate) {
  if (verdict.damage) return [];
  const period = selectReportedPeriod(verdict);
  const sections = (verdict.statements ?? []).map((statement) => statementSection(statement, period !== undefined, t));
  if (!period) return sections;
  const { title, lines } = periodSection(period, t);
  return [...sections, { title, lines: sections.length > 0 ? lines : [t('recompute.noStatement'), ...lines] }];
}
