import { countFigureDecimals, intendedValue, writtenFigure, type Language } from './figure';
import { isContainer, namesMeasure, usualDecimals, type Measure } from './units';

/** What a field expects. */
export interface FigureField {
  readonly of: Measure;
  /** The usual number of decimals; by default that of the unit. */
  readonly decimals?: number;
  /**
   * The largest number of decimals; by default the usual one. The price of a unit may have more decimals than the
   * currency.
   */
  readonly mostDecimals?: number;
  readonly language: Language;
}

export type TypedFigure =
  | { readonly value: string }
  /** The text can be read in two ways. */
  | { readonly either: readonly [string, string] }
  | { readonly wrong: 'NOT_A_FIGURE' | 'NEGATIVE' }
  /** The figure has too many decimals. */
  | { readonly mostDecimals: number };

/**
 * Reads a figure that somebody typed into a field. A clear figure is accepted. If it can be read in two ways, the
 * person has to be asked.
 */
export function typedFigure(text: string, field: FigureField): TypedFigure {
  const { of: measure, language } = field;
  const unit = measure && 'unit' in measure ? measure.unit : undefined;
  // A number without a unit is read like a measured quantity, which usually has three decimals.
  const decimalsOfUnit = unit === undefined ? 3 : usualDecimals(unit);
  const decimals = field.decimals ?? decimalsOfUnit;
  const figure = writtenFigure(text);
  if (!figure || !namesMeasure(figure.words, measure)) return { wrong: 'NOT_A_FIGURE' };
  if (figure.isNegative) return { wrong: 'NEGATIVE' };
  // The unit guides the reading only if the field does not state its decimals. "1.250" bags are 1250 bags.
  const guidingUnit = field.decimals === undefined ? unit : undefined;
  const countsContainers = guidingUnit && isContainer(guidingUnit);
  const expectedDecimals = countsContainers ? 0 : decimals;
  const value = intendedValue(figure, expectedDecimals, language);
  // "1.250" has two values: `grouped` is 1250, and `fraction` is 1.25.
  const [grouped, fraction] = figure.values;
  // The person is also asked if all three decimals are zeros. Few people mean 2 kg by "2.000", and many mean 2000 kg.
  const hasOnlyZerosAsDecimals = value !== undefined && value === fraction && countFigureDecimals(value) === 0;
  const isDoubtfulQuantity = Boolean(guidingUnit) && hasOnlyZerosAsDecimals;
  const isUnclear = value === undefined || isDoubtfulQuantity;
  if (fraction && isUnclear) return { either: [grouped.value, fraction.value] };
  // A figure that can be read in one way only has just the first value.
  const clearValue = value ?? grouped;
  const mostDecimals = field.mostDecimals ?? decimals;
  return countFigureDecimals(clearValue) > mostDecimals ? { mostDecimals } : { value: clearValue.value };
}
