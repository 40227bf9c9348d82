// The line of an export that has the opening values of a period, and the server's figures for it.
import { hash } from 'node:crypto';
import { sumBy } from 'es-toolkit';
import { allAggregates } from '@jointly/domain';
import { resultsFormulaVersion } from '@jointly/indicators';
import type { AssociationId } from '@jointly/kernel';
import type { ShownFigure } from '../figures/figures';
import type { PeriodFigures } from './figures';
import { stateForm, type Opening } from './opening';

export const periodFigure = 'period';

/**
 * Opening values hold states, so the versions of their snapshots count too. Raise that of `stateForm` if the fold of
 * another stream needs a field that its earlier states lack.
 */
const periodFormula =
  stateForm.version + resultsFormulaVersion + sumBy(allAggregates, ({ snapshot }) => snapshot?.version ?? 0);

export interface ShownPeriod {
  readonly opening: Opening;
  readonly figures: PeriodFigures;
}

const hashText = (value: string): string => hash('sha256', value, 'base64url');

/**
 * Builds the line. It follows the first event, so that a reader has the opening values before the events that need
 * them.
 */
export function periodLine(association: AssociationId, shown: ShownPeriod): ShownFigure {
  const value = JSON.stringify(shown);
  const about = { association, sequence: 1, figure: periodFigure, formula: periodFormula };
  return { is: 'shown', ...about, value, digest: hashText(value) };
}

export const isUnchanged = ({ value = '', digest }: ShownFigure): boolean => hashText(value) === digest;

/** Undefined for another figure, or another version of the formula. @throws SyntaxError */
export const readPeriod = ({ figure, formula, value = '' }: ShownFigure): ShownPeriod | undefined =>
  figure === periodFigure && formula === periodFormula ? (JSON.parse(value) as ShownPeriod) : undefined;
