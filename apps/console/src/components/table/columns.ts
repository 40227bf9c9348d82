// Defines the columns of a table. A column reads one value from each row. The functions here write such values as
// text, add them up, sort them, and turn them into the cells of a spreadsheet.
import { Decimal } from 'decimal.js';
import type { ComponentChildren } from 'preact';
import type { SheetCell } from '../../downloads/sheet';
import { countDecimals } from '../../texts/decimals';
import type { Formatter, Money, Quantity } from '../../texts/formatter';
import { toDecimal } from '../expected';
import type { Tone } from '../status';

/** The value of one cell. `{ at }` holds a moment, which is shown as its day. */
export type Value = string | number | Money | Quantity | { readonly at: string } | null | undefined;

export interface Column<Row> {
  readonly label: string;
  /** What is sorted, searched, added up and downloaded. It is also shown, unless there is a `cell`. */
  readonly value?: ((row: Row) => Value) | undefined;
  readonly cell?: (row: Row) => ComponentChildren;
  /** If this is set, the content of the cell is shown as a `Badge` in the returned colour. */
  readonly tone?: (row: Row) => Tone | undefined;
  readonly href?: (row: Row) => string | null | false | undefined;
  /** Set if the column mixes counts and amounts. The currency then stands beside each amount, not in the heading. */
  readonly hasCounts?: boolean;
  /** A small second line. */
  readonly note?: (row: Row) => ComponentChildren;
  /** `true` adds up the values of all matching rows. With pages from the API, give the total itself. */
  readonly total?: true | Value;
  /**
   * Where the cell stands on a phone, which shows each row as a block of several lines:
   * - `key` stands beside the first column.
   * - `full` has a line of its own.
   * - `brief` has its label on the same line.
   * - `wide-only` is left out.
   * - `end` is for buttons, and has no heading.
   * - `sign` is an empty box to write in, on a `PrintSheet`.
   */
  readonly place?: 'key' | 'full' | 'brief' | 'wide-only' | 'end' | 'sign';
  /** Its values say what they are, so a phone shows them without the label. That keeps a long table small. */
  readonly isSelfExplanatory?: boolean;
}

/** The names of the fields of a row that have this type. */
type FieldOf<Row, Type> = keyof Row &
  string &
  keyof { [Name in keyof Row as Row[Name] extends Type ? Name : never]: never };

/** A column as a page writes it. Its `value` can be the name of a field of the row. */
interface WrittenColumn<Row> extends Omit<Column<Row>, 'value'> {
  readonly value?: FieldOf<Row, Value> | Column<Row>['value'];
  /** In place of `value`: the field with a moment, which is shown as its day. */
  readonly day?: FieldOf<Row, string | null | undefined>;
}

/**
 * The columns of a table, by name. The names appear in the address, as in `?sort=amount`. The first column is the
 * heading of each row. A column that is `false` or undefined is hidden.
 */
export type TableColumns<Row> = Readonly<Record<string, WrittenColumn<Row> | false | undefined>>;

/** The function that gives a column's value for a row. */
export function getReader<Row>({ value, day }: WrittenColumn<Row>): Column<Row>['value'] {
  if (day) return (row) => (row[day] ? { at: row[day] as string } : null);
  return typeof value === 'string' ? (row) => row[value] as Value : value;
}

/** The values of a download's columns, by their names. */
export type FileCells<Row> = Readonly<Record<string, (row: Row) => Value>>;

const isDay = (value: Value) => typeof value === 'object' && value !== null && 'at' in value;

/** The figure in a value, as decimal text. */
export function getFigure(value: Value): string | undefined {
  return typeof value === 'string' || isDay(value) ? undefined : toDecimal(value);
}

/** Returns the currency of an amount of money, and an empty text for any other value. */
function getCurrency(value: Value): string {
  if (typeof value !== 'object' || value === null) return '';
  return 'currency' in value ? value.currency : '';
}

/** Returns the unit of a quantity, and an empty text for any other value. */
function getUnit(value: Value) {
  if (typeof value !== 'object' || value === null) return '';
  return 'unit' in value ? value.unit : '';
}

/** Returns the currency that the values share, or an empty text if they have none or several. */
export function findCommonCurrency(values: readonly Value[]): string {
  const currencies = new Set(values.map(getCurrency).filter(Boolean));
  const [firstCurrency = ''] = currencies;
  return currencies.size === 1 ? firstCurrency : '';
}

/**
 * Writes a value as the text of a cell.
 * @param currency the currency in the column's heading, which the cell does not repeat
 */
export function writeValue(value: Value, format: Formatter, currency = ''): string {
  if (typeof value === 'number') return format.number(value);
  if (!value || typeof value === 'string') return value ?? '';
  if ('at' in value) return format.shortDay(value.at);
  if ('unit' in value) return format.quantity(value);
  return value.currency === currency ? format.exact(value) : format.money(value);
}

/** Adds up the figures among the values. Returns undefined if there are none, or if currencies or units differ. */
export function sumValues(values: readonly Value[]): Value {
  const summands = values.filter((value) => getFigure(value) !== undefined);
  const currenciesAndUnits = new Set(summands.map((value) => getCurrency(value) + getUnit(value)));
  if (currenciesAndUnits.size !== 1) return undefined;
  const figures = summands.flatMap((value) => getFigure(value) ?? []);
  const sum = figures.reduce((total, figure) => total.plus(figure), new Decimal(0));
  // The sum is of the same type as the summands: a number, a quantity or an amount of money.
  const [firstSummand] = summands;
  if (typeof firstSummand === 'number') return sum.toNumber();
  const unit = getUnit(firstSummand);
  if (unit) return { value: sum.toFixed(), unit };
  const mostDecimals = figures.reduce((most, figure) => Math.max(most, countDecimals(figure)), 0);
  return { amount: sum.toFixed(mostDecimals), currency: getCurrency(firstSummand) };
}

/** Returns the text or number by which a value is sorted. Returns undefined for an empty value. */
export function getSortKey(value: Value): string | number | undefined {
  if (value === null || value === undefined || value === '') return undefined;
  if (typeof value === 'string') return value;
  return isDay(value) ? Date.parse(value.at) : Number(getFigure(value));
}

/**
 * Turns a value into a cell of a spreadsheet. A day becomes a date. An amount in `currency`, which the heading names,
 * becomes a number. Quantities and other amounts become text, so that they keep their unit or currency.
 */
export function toSheetCell(value: Value, format: Formatter, currency: string): SheetCell {
  if (isDay(value)) return { day: format.field(value.at) };
  if (typeof value === 'number') return value;
  const figure = getFigure(value);
  const isPlainFigure = figure !== undefined && !getUnit(value) && getCurrency(value) === currency;
  return isPlainFigure ? { amount: figure } : writeValue(value, format);
}
