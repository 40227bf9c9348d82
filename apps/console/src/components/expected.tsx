// A form can say in a hidden field which figure it expects. If the person types a very different one, they are asked
// to confirm it. See `questionsAboutFigures`.
import { mapValues } from 'es-toolkit';
import type { Expectation } from '../forms/far-off';
import type { Money, Quantity } from '../texts/formatter';

export type GivenFigure = string | number | Pick<Money, 'amount'> | Pick<Quantity, 'value'> | null | undefined;

/** One figure, or a figure for each choice in the field `by`. */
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

/** A single figure is put under the empty choice. */
function toFiguresByChoice(figure: ExpectedFigure) {
  const dependsOnChoice = figure && typeof figure === 'object' && 'by' in figure;
  return dependsOnChoice ? figure : { by: undefined, of: { '': figure } };
}

/** An `Input` has this already. Other fields for figures put it beside themselves. */
export function Expected({ figure, form, ...field }: ExpectedProps) {
  const { by, of: figuresByChoice } = toFiguresByChoice(figure);
  const figures = mapValues(figuresByChoice, toDecimal);
  const hasNonZeroFigure = Object.values(figures).some(Number);
  if (!hasNonZeroFigure) return null;
  return <input type="hidden" name="expected" value={JSON.stringify({ ...field, by, figures })} form={form} />;
}
