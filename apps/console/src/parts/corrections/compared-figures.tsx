// Asks for confirmation when a typed figure differs from the recorded figure or from the planned one.
// The page puts the recorded or planned figure into a hidden field. When the form is sent, a question at the end of
// this file compares the two figures. A form gets its questions where it is declared with `defineForm`.
import { Decimal } from 'decimal.js';
import { Hidden, Input, type InputProps } from '../../components';
import type { Ask } from '../../forms/define-form';
import { parsedField, readText } from '../../forms/form-text';
import { question, type Question } from '../../forms/questions';
import { toDecimal, type GivenFigure } from '../../components/expected';
import type { Money } from '../../texts/formatter';
import type { Visit } from '../../visit';
import { isPlainDecimal } from '../../texts/decimals';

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

/**
 * An input that corrects the recorded figure `value`. Without a `value`, it is an ordinary input. Its form needs the
 * question `showCorrection`.
 */
export function CorrectedInput({ follows, unit, ...input }: CorrectedProps) {
  const { name, currency, value } = input;
  if (value === undefined) return <Input {...input} {...(unit && { unit })} />;
  // A meter's reading is a plain number, and has its unit only in the question.
  const isQuantity = typeof value === 'object' && value !== null && 'value' in value;
  // The typed figure is in the field `<name>.amount` for money, `<name>.value` for a quantity, and `<name>` otherwise.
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

/** A hidden field with the recorded figure of the input at `path`. The form needs the question `showCorrection`. */
export function RecordedFigure({ of: value, ...field }: Omit<Comparison, 'figure'> & { readonly of: GivenFigure }) {
  const recorded: Comparison = { ...field, figure: toDecimal(value) ?? '0' };
  return <Hidden values={{ recordedFigure: JSON.stringify(recorded) }} />;
}

/** A hidden field with the planned amount for the input `name`. `askAboveTarget` or `askAboutPlannedPrice` reads it. */
export function Planned({ name, amount: { amount, currency } }: { readonly name: string; readonly amount: Money }) {
  const planned: Comparison = { path: `${name}.amount`, figure: amount, currency };
  return <Hidden values={{ plannedFigure: JSON.stringify(planned) }} />;
}

/** Compares the typed figure with the hidden one. Undefined if one is unclear: the API then says what is wrong. */
function compare(form: FormData, comparison: Partial<Comparison>, { format }: Visit) {
  const { path = '', figure, currency, unit = '', follows = '' } = comparison;
  const typedFigure = format.read(readText(form, path), currency ? { currency, isPrice: true } : {});
  if (!isPlainDecimal(typedFigure) || !isPlainDecimal(figure)) return undefined;
  const difference = new Decimal(typedFigure).minus(figure);
  const formatFigure = (value: string) => format.quantity({ value, unit: currency ?? unit }).trim();
  const figures = {
    before: formatFigure(figure),
    typed: formatFigure(typedFigure),
    difference: formatFigure(difference.abs().toFixed()),
  };
  const values = { ...figures, follows, direction: difference.isNegative() ? 'less' : 'more' };
  // A confirmation holds for one subject. So the question is asked again if either figure changes.
  const subject = `${path}=${figure}:${typedFigure}`;
  return { difference, path, values, subject };
}

/** The most figures that are compared in one form. The delivery of an order round shows up to 250 lines. */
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
      const result = compare(form, parsedField(comparison), visit);
      if (result && isAsked(result.difference))
        questions.push(question(code, result.subject, result.values, result.path));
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
