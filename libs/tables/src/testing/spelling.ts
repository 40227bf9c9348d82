// The ways in which people and programs spell figures and days.
import type { DayOrder } from '../day';
import type { Dice } from './dice';
import type { Value } from './known-list';

export interface Spelling {
  readonly decimalMark: '.' | ',';
  readonly dayOrder: DayOrder;
  readonly spell: (value: Value) => string;
}

export function drawSpelling(dice: Dice): Spelling {
  const { decimalMark, spellFigure } = drawFigures(dice);
  const [dayOrder, pattern] = dice.pick(dice.hasUnclear('days that can be read in two ways') ? unclearDays : clearDays);
  const spell = (value: Value): string => {
    if (typeof value === 'string') return value;
    return 'day' in value ? spellDay(value.day, pattern) : spellFigure(value.figure);
  };
  return { decimalMark, dayOrder, spell };
}

function drawFigures(dice: Dice) {
  const [decimalMark, ...groupMarks] = dice.pick([
    ['.', '', ',', '’'],
    [',', '', '.', ' ', '\u00a0'],
  ] as const);
  const groupMark = dice.pick(groupMarks);
  const negative = dice.pick(['-#', '#-', '(#)', '–#']);
  // "1,280.00" becomes "1,280", which can also be a figure with three decimals.
  const dropsZeros = /[.,]/.test(groupMark) ? dice.hasUnclear('no zeros at the end') : dice.has('no zeros at the end');
  const spellFigure = (figure: string): string => {
    const [whole = '', decimals] = (dropsZeros ? `${Number(figure)}` : figure).replace('-', '').split('.');
    const text = whole.replace(/\B(?=(\d{3})+$)/g, groupMark) + (decimals ? decimalMark + decimals : '');
    return figure.startsWith('-') ? negative.replace('#', text) : text;
  };
  return { decimalMark, spellFigure };
}

type Days = readonly (readonly [DayOrder, pattern: string])[];

const clearDays: Days = [
  ['DAY_FIRST', 'YYYY-MM-DD'],
  ['DAY_FIRST', 'YYYY-MM-DD 14:05:00'],
  ['DAY_FIRST', 'YYYY. MM. DD.'],
  ['DAY_FIRST', 'DD.MM.YYYY'],
  ['DAY_FIRST', 'D. M. YYYY'],
  ['DAY_FIRST', 'DD-NAME-YYYY'],
  ['DAY_FIRST', 'NAME D, YYYY'],
  ['DAY_FIRST', 'NUMBER'],
];

const unclearDays: Days = [
  ['DAY_FIRST', 'DD/MM/YYYY'],
  ['DAY_FIRST', 'DD.MM.YY'],
  ['MONTH_FIRST', 'M/D/YYYY'],
  ['MONTH_FIRST', 'M/D/YY'],
  ['YEAR_FIRST', 'YY-MM-DD'],
];

/** A spreadsheet counts days from 30 December 1899. */
export const dayNumberOf = (day: string): number => (Date.parse(day) - Date.UTC(1899, 11, 30)) / 86_400_000;

function spellDay(day: string, pattern: string): string {
  const [YYYY = '', MM = '', DD = ''] = day.split('-');
  const NAME = new Date(day).toLocaleDateString('en', { month: 'short', timeZone: 'UTC' });
  const parts = { YYYY, MM, DD, NAME, YY: YYYY.slice(2), M: Number(MM), D: Number(DD), NUMBER: dayNumberOf(day) };
  return pattern.replace(/[A-Z]+/g, (part) => `${parts[part as keyof typeof parts]}`);
}
