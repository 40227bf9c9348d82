// The line of an export that has the closed statements.
import type { AssociationId } from '@jointly/kernel';
import type { ShownFigure } from '../figures/figures';
import { hashText } from '../period/line';
import type { SignedStatement } from './signed';
import type { StatementSums } from './sums';

export const statementsFigure = 'statements';

/** The version of the line's format. Each statement names the formula of its savings. */
export const statementsFormula = 1;

export interface ShownStatement extends SignedStatement {
  /** What the hidden events add to the statement. Only the export of a period has it. */
  readonly given?: StatementSums;
  /** What its rows' joint actions and categories were called. Only the export of a period has it. */
  readonly titles?: Readonly<Record<string, string>>;
}

/** Builds the line. It follows the first event and the opening values, so a reader has it before the postings. */
export function statementsLine(association: AssociationId, statements: readonly ShownStatement[]): ShownFigure {
  const value = JSON.stringify(statements);
  const about = { association, sequence: 1, figure: statementsFigure, formula: statementsFormula };
  return { is: 'shown', ...about, value, digest: hashText(value) };
}
