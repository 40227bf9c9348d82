// Guards against typing errors. A form can say in a hidden field which figure it expects. If the person types a very
// different figure, the server asks them to confirm it (`questionsAboutFigures`).
import { mapValues } from 'es-toolkit';
import type { Expectation } from '../forms/far-off';
import type { Money, Quantity } from '../texts/formatter';

export type GivenFigure = string | number | Pick<Money, 'amount'> | Pick<Quantity, 'value'> | null | undefined;

/** One figure, or a figure that depends on a choice: `by` names the field with the choice, and `of` has the figures. */
export type ExpectedFigure = GivenFigure | { readonly by: string; readonly of: Readonly<Record<string, GivenFigure>> };

export function toDecimal(figure: GivenFigure): string | undefined {
  if (figure === null || figure === undefined) return undefined;
  if (typeof figure !== 'object') return String(figure);
  return 'amount' in figure ? figure.amount : figure.value;
}

interface ExpectedProps extends Omit<Expectation, 'by' | 'figures'> {
  readonly figure: ExpectedFigure;
  /** The id of its form, if it stands outside of it. */
  readonly form?: string | undefined;
}

/** Gives both kinds of expected figure the same form. A single figure gets the empty string as its choice. */
function toFiguresByChoice(figure: ExpectedFigure) {
  const dependsOnChoice = figure && typeof figure === 'object' && 'by' in figure;
  return dependsOnChoice ? figure : { by: undefined, of: { '': figure } };
}

/**
 * The hidden field with the expected figure. `Input` renders it by itself, so only other fields for figures need it.
 */
export function Expected({ figure, form, ...field }: ExpectedProps) {
  const { by, of: figuresByChoice } = toFiguresByChoice(figure);
  const figures = mapValues(figuresByChoice, toDecimal);
  const hasNonZeroFigure = Object.values(figures).some((decimal) => Math.abs(Number(decimal)) > 0);
  if (!hasNonZeroFigure) return null;
  return <input type="hidden" name="expected" value={JSON.stringify({ ...field, by, figures })} form={form} />;
}
