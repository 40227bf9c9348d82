// Finds the unit of an action's quantities, and converts prices that are for another unit.
// A person is asked what is unclear. If a program imports and sent no answer, `mayAsk` is false, and `askPerson`
// returns undefined. `given` only looks an answer up.
import { Decimal } from 'decimal.js';
import { uniq } from 'es-toolkit';
import { wordsOf } from '../headings';
import { pricedPer } from '../price-list/words';
import { isContainer, isMeasured, namesMeasure } from '../units';
import type { ActionLine, Figures, Line, ReadLine, RowFigures } from './meanings';
import { askForFigure, toSubject } from './subjects';

const longestUnit = 20;

/** Further units of logbooks and deliveries, each with its other names. */
const furtherUnits = [
  'min minute minuto minuten minuti',
  'h hr hour heure hora stunde stunden uur uren',
  'km kilometre kilometer kilometro',
  'day jour dia',
  'ha hectare hectarea',
  ...'mile acre kwh ml cl lb oz gallon quintal dozen'.split(' '),
].map((names) => names.split(' '));

/** The units that can be converted without a question, with their sizes. */
const scales: readonly Readonly<Record<string, number>>[] = [
  { min: 1, h: 60 },
  { g: 1, kg: 1_000, t: 1_000_000 },
  { ml: 1, cl: 10, l: 1_000 },
];

const withoutPlural = (unit: string): string => unit.toLowerCase().replace(/(?<=..)s$/, '');
const withoutCount = (unit: string): string => unit.replace(/^\d+ ?/, '');

const findFurtherUnit = (word: string) => furtherUnits.find((names) => names.includes(withoutPlural(wordsOf(word))));

export function isSameUnit(name: string, unit: string): boolean {
  const toKey = (text: string) => findFurtherUnit(text) ?? withoutPlural(text);
  return toKey(name) === toKey(unit) || (!/\d/.test(unit) && namesMeasure(name, { unit }));
}

/** Finds the unit in a heading, such as "kg" in "Quantity (kg)", or "100 kg" in "Price per 100 kg". */
export function findUnit(heading: string): string | undefined {
  const words = heading.match(/(?:\d+ ?)?\p{L}+/gu) ?? [];
  const unit = words.find((word) => isMeasured(withoutCount(word)) || isContainer(word));
  // "Day total", "Total du jour" and "Min price" have no unit.
  const isOtherWord = (word: string) => /^(?:day|jour|d[ií]a)$/i.test(word) && !pricedPer.test(heading);
  const candidates = words.filter((word) => !isOtherWord(word) && !/^min\b./i.test(heading));
  return (unit ?? candidates.find((word) => findFurtherUnit(withoutCount(word))))?.toLowerCase();
}

export const isPerUnit = (heading: string): boolean =>
  pricedPer.test(heading) || /unit|\bp\.?u\b|hora|rate/i.test(heading) || Boolean(findUnit(heading));

/** Turns "1h30" into "1.5", and "1:30 PM" into "13.5". */
export function toHours(text: string): string | undefined {
  const [, hours, minutes, half] = /^(\d{1,4}) ?[h:] ?([0-5]\d)(?::00| ?min)?(?: ?([ap])m)?$/i.exec(text) ?? [];
  const afternoon = half?.toLowerCase() === 'p' ? 12 : 0;
  const wholeHours = half ? (Number(hours) % 12) + afternoon : Number(hours);
  return minutes && new Decimal(minutes).div(60).plus(wholeHours).toDecimalPlaces(6).toFixed();
}

/** "KG." becomes "kg". */
function tidyUnit(text: string): string {
  const unit = text.replaceAll(/[Ａ-ｚ]/g, (letter) => letter.normalize('NFKC')).replace(/\.$/, '');
  return isMeasured(unit) ? unit.toLowerCase() : unit;
}

/** Quantities without a unit are in that of the price. But a bare 90 beside a price per hour may be minutes. */
function findUnitByPrice(first: ReadLine, lines: readonly ReadLine[]): string | undefined {
  const [unit] = lines.flatMap(({ value }) => Object.values(value.priceUnits ?? {}));
  const { report } = first.table;
  const isLong = lines.some(({ value }) => value.parts.some(({ quantity }) => Number(quantity) > 24));
  const mayBeMinutes = unit && isSameUnit(unit, 'h') && (isLong || report.given('TIME_IN'));
  return mayBeMinutes && report.askPerson('TIME_IN', ['h', 'min'], { row: first.place }) === 'min' ? 'min' : unit;
}

/** The unit that was typed for all rows counts for goods whose cell is empty, and not for equal shares. */
function findTypedUnit(first: ReadLine): string | undefined {
  const { table, value } = first;
  if (!table.columns.unit || table.has('sharedBy') || value.countsShares || first.text('unit')) return undefined;
  first.fillEmpty('unit');
  return first.text('unit') || undefined;
}

export function findOnlyUnit(first: ReadLine, lines: readonly ReadLine[]): string | undefined {
  const written = lines.flatMap(({ value }) => value.units)[0] ?? findTypedUnit(first) ?? findUnitByPrice(first, lines);
  if (!written) return undefined;
  const unit = tidyUnit(written);
  if (unit.length > longestUnit) throw first.refuse('TEXT_TOO_LONG', 'unit', { most: longestUnit });
  for (const line of lines) {
    const text = uniq(line.value.units.map(tidyUnit)).find((name) => !isSameUnit(name, unit));
    if (text) throw line.refuse('UNITS_DIFFER', 'unit', { text, unit });
  }
  return unit;
}

/** Returns how many of the price's units make one unit of the quantities: 0.01 for "kg" and "100 kg". */
export function findFactor(line: Line, unit: string, priceUnit: string): Decimal.Value {
  if (isSameUnit(tidyUnit(priceUnit), unit)) return 1;
  for (const scale of scales) {
    const [size, priceSize] = [unit, priceUnit].map((text) => {
      const [, count = '1', word = ''] = /^(\d+(?:[.,]\d\d?)?)? ?(\p{L}+)\D*$/u.exec(text) ?? [];
      const [, sizeOfOne = 0] = Object.entries(scale).find(([name]) => word && isSameUnit(word, name)) ?? [];
      return sizeOfOne * Number(count.replace(',', '.'));
    });
    if (size && priceSize) return Decimal.div(size, priceSize);
  }
  // A bag of flour and a bag of salt can differ.
  const title = (line.value as ActionLine | undefined)?.head.title ?? line.text('title');
  const code = `UNIT_SIZE:${toSubject(`${unit} ${priceUnit} ${title}`)}`;
  const values = { unit, title, text: priceUnit };
  if (line.table.report.mayAsk(code)) return askForFigure(line, code, values);
  // An unknown word, such as "d" beside a price per day, may be the price's unit. So it does not stop a program.
  const mayBeSameUnit = !findUnit(unit) && findFurtherUnit(priceUnit);
  if (!mayBeSameUnit) throw line.refuse('UNITS_DIFFER', 'unit', values);
  line.doubt(code, 'unit', values);
  return 1;
}

/** Makes a row's prices count for one unit of the quantities, so 12.00 an hour become 0.20 a minute. */
export function convertPrices(line: Line, figures: Figures, priceUnits: RowFigures['priceUnits'], unit = ''): void {
  const askForPriceUnit = () => line.table.report.askPerson('TIME_PRICE', ['h', 'min'], { row: line.place });
  for (const meaning of ['price', 'priceAlone'] as const) {
    const listedPrice = figures[meaning];
    if (!listedPrice || !unit) continue;
    // Beside minutes, a price that names no unit may be for an hour.
    const isUnclear = !priceUnits?.[meaning] && isSameUnit(unit, 'min');
    const priceUnit = isUnclear ? askForPriceUnit() : priceUnits?.[meaning];
    if (priceUnit) {
      const price = Decimal.mul(listedPrice, findFactor(line, unit, priceUnit));
      figures[meaning] = price.toDecimalPlaces(meaning === 'price' ? 12 : 6).toFixed();
    } else if (isUnclear && meaning === 'price' && (figures.amount ?? figures.total)) {
      // Without the answer, the price can't check the stated cost.
      delete figures.price;
    }
  }
}
