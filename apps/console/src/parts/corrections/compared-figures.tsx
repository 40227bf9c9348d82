// Shows what a correction changes before it is saved, and asks about a figure that differs from the plan.
import { Decimal } from 'decimal.js';
import { Hidden, Input, type InputProps } from '../../components';
import type { Ask } from '../../forms/define-form';
import { parsedField, readText } from '../../forms/form-text';
import { question } from '../../forms/questions';
import { toDecimal, type GivenFigure } from '../../components/expected';
import type { Money } from '../../texts/formatter';
import type { Visit } from '../../visit';

/** What a typed figure is compared with. It travels in a hidden field of the form. */
interface Comparison {
  readonly path: string;
  readonly figure: string;
  readonly currency?: string | undefined;
  readonly unit?: string | undefined;
  /** What Jointly does after the correction, as a sentence. */
  readonly follows?: string | undefined;
}

type CorrectedProps = InputProps & Pick<Comparison, 'follows'>;

/** The field of a recorded figure, unless it has no `value` yet. Its form needs the question `showCorrection`. */
export function CorrectedInput({ follows, unit, ...input }: CorrectedProps) {
  const { name, currency, value } = input;
  if (value === undefined) return <Input {...input} {...(unit && { unit })} />;
  // A meter's reading is a plain number, and has its unit only in the question.
  const isQuantity = typeof value === 'object' && value !== null && 'value' in value;
  const path = currency ? `${name}.amount` : isQuantity ? `${name}.value` : name;
  const shownUnit = isQuantity && 'unit' in value ? String(value.unit) : unit;
  return (
    <>
      <Input hint={follows} required {...input} {...(isQuantity && unit && { unit })} expected={null} />
      <RecordedFigure of={value} unit={shownUnit} {...{ path, currency, follows }} />
    </>
  );
}

/** What the field at `path` has recorded. A form can have several, and needs the question `showCorrection`. */
export function RecordedFigure({ of, ...field }: Omit<Comparison, 'figure'> & { readonly of: GivenFigure }) {
  const recorded: Comparison = { ...field, figure: toDecimal(of) ?? '0' };
  return <Hidden values={{ recordedFigure: JSON.stringify(recorded) }} />;
}

/** The plan for the amount with this name. Its form needs the question `askAboveTarget` or `askAboutPlannedPrice`. */
export function Planned({ name, amount: { amount, currency } }: { readonly name: string; readonly amount: Money }) {
  const planned: Comparison = { path: `${name}.amount`, figure: amount, currency };
  return <Hidden values={{ plannedFigure: JSON.stringify(planned) }} />;
}

const isDecimal = (text: unknown): text is string => typeof text === 'string' && /^\d+(\.\d+)?$/.test(text);

/** The API says what is wrong with an unclear figure. */
function compare(form: FormData, comparison: Partial<Comparison>, { format }: Visit) {
  const { path = '', figure, currency, unit = '', follows = '' } = comparison;
  const typed = format.read(readText(form, path), currency ? { currency, isPrice: true } : {});
  if (!isDecimal(typed) || !isDecimal(figure)) return undefined;
  const difference = new Decimal(typed).minus(figure);
  const write = (value: string) => format.quantity({ value, unit: currency ?? unit }).trim();
  const figures = { before: write(figure), typed: write(typed), difference: write(difference.abs().toFixed()) };
  const values = { ...figures, follows, direction: difference.isNegative() ? 'less' : 'more' };
  return { difference, ask: (code: string) => [question(code, `${path}=${figure}:${typed}`, values, path)] };
}

/** A round's delivery shows up to 250 lines. */
const mostCompared = 250;

const askIf =
  (field: string, code: string, isAsked: (difference: Decimal) => boolean): Ask =>
  (form, visit) =>
    form
      .getAll(field)
      .slice(0, mostCompared)
      .flatMap((comparison) => {
        const compared = compare(form, parsedField(comparison), visit);
        return compared && isAsked(compared.difference) ? compared.ask(code) : [];
      });

export const showCorrection = askIf('recordedFigure', 'FIGURE_CORRECTED', (difference) => !difference.isZero());
export const askAboutPlannedPrice = askIf(
  'plannedFigure',
  'PRICE_NOT_AS_PLANNED',
  (difference) => !difference.isZero(),
);
export const askAboveTarget = askIf('plannedFigure', 'ABOVE_FUNDING_TARGET', (difference) => difference.gt(0));
