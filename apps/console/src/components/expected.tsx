// The expected figure of a field. See `questionsAboutFigures`.
import { mapValues } from 'es-toolkit';
import type { Expectation } from '../forms/far-off';
import type { Money, Quantity } from '../texts/formatter';

export type GivenFigure = string | number | Pick<Money, 'amount'> | Pick<Quantity, 'value'> | null | undefined;

/** One figure, or a figure for each choice in the field `by`. */
export type ExpectedFigure = GivenFigure | { readonly by: string; readonly of: Readonly<Record<string, GivenFigure>> };

export function toDecimal(given: GivenFigure): string | undefined {
  if (given === null || given === undefined) return undefined;
  if (typeof given !== 'object') return String(given);
  return 'amount' in given ? given.amount : given.value;
}

interface ExpectedProps extends Omit<Expectation, 'by' | 'figures'> {
  readonly figure: ExpectedFigure;
  /** The id of its form, if it stands outside of it. */
  readonly form?: string | undefined;
}

/** An `Input` has this already. Other fields for figures put it beside themselves. */
export function Expected({ figure, form, ...field }: ExpectedProps) {
  const { by, of } =
    figure && typeof figure === 'object' && 'by' in figure ? figure : { by: undefined, of: { '': figure } };
  const figures = mapValues(of, toDecimal);
  if (!Object.values(figures).some(Number)) return null;
  return <input type="hidden" name="expected" value={JSON.stringify({ ...field, by, figures })} form={form} />;
}
