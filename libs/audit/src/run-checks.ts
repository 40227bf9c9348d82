// Gives one input to some checks, and notes what they find.
import type { Check } from './checks/check';
import type { ParsedEntry } from './entry';
import type { ShownFigure } from './figures/figures';
import type { Findings } from './findings';
import { periodFigure } from './period';
import { statementsFigure } from './statement/export-line';

export function checkEntry(checks: readonly Check[], entry: ParsedEntry, findings: Findings): void {
  const { sequence, place } = entry;
  const location = { association: place.association, sequence, stream: place.stream };
  for (const check of checks) for (const remark of check(entry)) findings.addRemark(location, remark);
}

/** The figures of a period and of statements have checks of their own. */
export const isForChecks = ({ figure }: ShownFigure): boolean => figure !== periodFigure && figure !== statementsFigure;

export function checkFigure(checks: readonly Check[], figure: ShownFigure, findings: Findings): void {
  const { association, sequence } = figure;
  const remarks = checks.flatMap((check) => check.shown?.(figure) ?? []);
  // A harmless remark says that the figure could not be compared.
  if (remarks.some(({ harmless }) => harmless)) findings.uncomparedFigureCount++;
  for (const remark of remarks) findings.addRemark({ association, sequence }, remark);
}
