// The line of an export that has the opening values of a period, and the server's figures for it.
import { hash } from 'node:crypto';
import { sumBy } from 'es-toolkit';
import { allAggregates } from '@jointly/domain';
import { resultsFormulaVersion } from '@jointly/indicators';
import type { AssociationId } from '@jointly/kernel';
import type { Backing } from '../figures/backing';
import type { ShownFigure } from '../figures/figures';
import type { PeriodFigures } from './figures';
import { stateForm, type Opening } from './opening';

export const periodFigure = 'period';

/**
 * These raises of a snapshot's version changed no figure of a period. Each is subtracted from the sum below, so that
 * earlier exports keep the same version and are still compared.
 */
const compatibleSnapshots = ['orderRound 9', 'orderRound 10', 'sharedAsset 31', 'suggestions 1'];

/**
 * The version of the line. A reader compares the figures only if it has the same version. Opening values hold the
 * states of streams, so the versions of all snapshots are added in. If an aggregate without a snapshot needs a field
 * that its earlier states lack, raise the version of `stateForm`.
 */
const periodFormula =
  stateForm.version +
  resultsFormulaVersion +
  sumBy(allAggregates, ({ snapshot }) => snapshot?.version ?? 0) -
  compatibleSnapshots.length;

/** The lines of releases 0.6 and 0.7 differ only in these versions. Remove one once its states no longer fit. */
const versionsByFormula = new Map([
  [46, { resultsVersion: 5, reliabilityVersion: 5 }],
  [47, { resultsVersion: 6 }],
  [periodFormula, { resultsVersion: resultsFormulaVersion }],
]);

export interface ShownPeriod {
  readonly opening: Opening;
  readonly figures: PeriodFigures;
  readonly backing?: Backing;
}

export const hashText = (value: string): string => hash('sha256', value, 'base64url');

/**
 * Builds the line. Its `sequence` is 1, which puts it right after the first event of the export. A reader then has the
 * opening values before the events that need them.
 */
export function periodLine(association: AssociationId, shownPeriod: ShownPeriod): ShownFigure {
  const value = JSON.stringify(shownPeriod);
  const about = { association, sequence: 1, figure: periodFigure, formula: periodFormula };
  return { is: 'shown', ...about, value, digest: hashText(value) };
}

export const isUnchanged = ({ value = '', digest }: ShownFigure): boolean => hashText(value) === digest;

/** Parses the line. The result is undefined for another figure's line, or an unknown version. @throws SyntaxError */
export function readPeriod({ figure, formula, value = '' }: ShownFigure): ShownPeriod | undefined {
  const versions = versionsByFormula.get(formula);
  if (figure !== periodFigure || !versions) return undefined;
  const { opening, ...shown } = JSON.parse(value) as ShownPeriod;
  return { opening: { ...opening, ...versions }, ...shown };
}
