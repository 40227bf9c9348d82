// Shows what a correction changes before it is saved, and asks about a figure that differs from the plan.
import { Decimal } from 'decimal.js';
import { Hidden, Input, type InputProps } from '../../components';
import type { Ask } from '../../forms/define-form';
import { parsedField, readText } from '../../forms/form-text';
import { question, type Question } from '../../forms/questions';
import { toDecimal, type GivenFigure } from '../../components/expected';
import type { Money } from '../../texts/formatter';
import type { Visit } from '../../visit';

/** What a typed figure is compared with. It travels in a hidden field of the form. */
interface Comparison {
  /** The name of the field with the typed figure. */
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
  const pathWithoutCurrency = isQuantity ? `${name}.value` : name;
  const path = currency ? `${name}.amount` : pathWithoutCurrency;
  const shownUnit = isQuantity && 'unit' in value ? String(value.unit) : unit;
  return (
    <>
      <Input hint={follows} required {...input} {...(isQuantity && unit && { unit })} expected={null} />
      <RecordedFigure of={value} unit={shownUnit} path={path} currency={currency} follows={follows} />
    </>
  );
}

/** Hides the recorded figure of the field at `path` in the form. The form needs the question `showCorrection`. */
export function RecordedFigure({ of: value, ...field }: Omit<Comparison, 'figure'> & { readonly of: GivenFigure }) {
  const recorded: Comparison = { ...field, figure: toDecimal(value) ?? '0' };
  return <Hidden values={{ recordedFigure: JSON.stringify(recorded) }} />;
}

/** The plan for the amount with this name. Its form needs the question `askAboveTarget` or `askAboutPlannedPrice`. */
export function Planned({ name, amount: { amount, currency } }: { readonly name: string; readonly amount: Money }) {
  const planned: Comparison = { path: `${name}.amount`, figure: amount, currency };
  return <Hidden values={{ plannedFigure: JSON.stringify(planned) }} />;
}

const isDecimal = (text: unknown): text is string => typeof text === 'string' && /^\d+(\.\d+)?$/.test(text);

/** Compares the typed figure with the hidden one. Undefined if one is unclear: the API then says what is wrong. */
function compare(form: FormData, comparison: Partial<Comparison>, { format }: Visit) {
  const { path = '', figure, currency, unit = '', follows = '' } = comparison;
  const typed = format.read(readText(form, path), currency ? { currency, isPrice: true } : {});
  if (!isDecimal(typed) || !isDecimal(figure)) return undefined;
  const difference = new Decimal(typed).minus(figure);
  const formatFigure = (value: string) => format.quantity({ value, unit: currency ?? unit }).trim();
  const figures = {
    before: formatFigure(figure),
    typed: formatFigure(typed),
    difference: formatFigure(difference.abs().toFixed()),
  };
  const values = { ...figures, follows, direction: difference.isNegative() ? 'less' : 'more' };
  // The question is asked again if either figure changes.
  return { difference, path, values, subject: `${path}=${figure}:${typed}` };
}

/** A round's delivery shows up to 250 lines. */
const mostCompared = 250;

interface DifferenceRule {
  /** The name of the hidden fields with the comparisons. */
  readonly field: 'recordedFigure' | 'plannedFigure';
  readonly code: string;
  /** The difference is the typed figure less the hidden one. */
  readonly isAsked: (difference: Decimal) => boolean;
}

function askAboutDifferences({ field, code, isAsked }: DifferenceRule): Ask {
  return (form, visit) => {
    const questions: Question[] = [];
    for (const comparison of form.getAll(field).slice(0, mostCompared)) {
      const compared = compare(form, parsedField(comparison), visit);
      if (compared && isAsked(compared.difference))
        questions.push(question(code, compared.subject, compared.values, compared.path));
    }
    return questions;
  };
}

export const showCorrection = askAboutDifferences({
  field: 'recordedFigure',
  code: 'FIGURE_CORRECTED',
  isAsked: (difference) => !difference.isZero(),
});

export const askAboutPlannedPrice = askAboutDifferences({
  field: 'plannedFigure',
  code: 'PRICE_NOT_AS_PLANNED',
  isAsked: (difference) => !difference.isZero(),
});

export const askAboveTarget = askAboutDifferences({
  field: 'plannedFigure',
  code: 'ABOVE_FUNDING_TARGET',
  isAsked: (difference) => difference.gt(0),
});
