// Reads a row's quantity. It is stated, or is the difference of two readings of a meter or a clock.
// `toHours` turns "9:30" into "9.5", and gives undefined for a text that is no time. `line.verify` gets whether a cell
// fits. If not, the person chooses whether to correct or to accept the row. Like `line.ask`, it throws until there is
// an answer, and the row waits.
import { memoize, once } from 'es-toolkit';
import { textIn, type Cell } from '../cell';
import { writtenDay } from '../day';
import type { Figure } from '../list/figures';
import { addUp, isBlank } from './figures';
import type { Line, Meaning, Table } from './meanings';
import { findFactor, findUnit, isSameUnit, toHours } from './units';

export type Measured = { readonly value: string; readonly unit?: string | undefined } | undefined;

/** Matches "8.30" and "0830", which a meter could show too. */
const clockFigure = /^([01]?\d|2[0-4])[.,]?([0-5]\d)$/;

export class QuantityReader {
  private readonly unitOf = memoize((meaning: Meaning) => findUnit(this.table.headingFor(meaning)));
  private readonly mayBeClock = once(
    () =>
      isSameUnit(this.unitOf('end') ?? 'h', 'h') &&
      this.table.cells('start', 'end').every((cell) => clockFigure.test(writeReading(cell))),
  );
  /** The last reading of each machine, by its title. */
  private readonly lastReadings = new Map<string, string>();

  constructor(
    private readonly table: Table,
    private readonly readFigure: (line: Line, meaning: Meaning) => Figure | undefined,
  ) {}

  /** Other columns can add to it or take from it, as the evening's milk and a break do. */
  read(line: Line): Measured {
    const main = this.readMain(line);
    if (!this.table.has('moreQuantity') && !this.table.has('lessQuantity')) return main;
    const unit = main?.unit ?? this.unitOf('quantity');
    const readInUnit = (meaning: Meaning) => {
      const figure = this.readCell(line, meaning);
      return addUp([figure?.value]).times(figure?.unit && unit ? findFactor(line, figure.unit, unit) : 1);
    };
    const sum = addUp([main?.value]).plus(readInUnit('moreQuantity')).minus(readInUnit('lessQuantity'));
    if (sum.lt(0)) throw line.refuse('NOT_A_FIGURE', 'lessQuantity');
    return sum.isZero() ? undefined : { value: sum.toDecimalPlaces(6).toFixed(), unit };
  }

  /**
   * A stated quantity counts, and the readings only check it. Without one, 120 to 180 km give 60 km, and 8:00 to 9:30
   * give 1.5 hours.
   */
  private readMain(line: Line): Measured {
    const stated = this.readCell(line, 'quantity');
    const hasTimeOfDay = toHours(line.text('start')) ?? toHours(line.text('end'));
    if (hasTimeOfDay && this.table.has('quantity')) {
      if (stated) checkTimes(line, stated.value, stated.unit);
      return stated;
    }
    const missing = (['start', 'end'] as const).filter((meaning) => isBlank(line.text(meaning)));
    if (!stated) return missing.length === 2 ? undefined : this.deriveFromReadings(line, missing[0]);
    if (missing.length === 0) this.checkByMeter(line, stated.value, stated.unit);
    return stated;
  }

  private checkByMeter(line: Line, value: string, statedUnit: string | undefined): void {
    const { difference, unit } = this.readReadings(line);
    const isComparable = !statedUnit || !unit || isSameUnit(statedUnit, unit);
    if (isComparable) line.verify('METER', difference.minus(value).abs().lt(0.01), 'quantity', difference.toFixed());
  }

  private deriveFromReadings(line: Line, missingReading: Meaning | undefined): Measured {
    const isClock =
      Boolean(toHours(line.text('end'))) ||
      (this.mayBeClock() && line.ask('READINGS', ['CLOCK', 'METER'], 'end') === 'CLOCK');
    const { start, end, difference, unit } = this.readReadings(line, isClock);
    if (missingReading || difference.lt(0) || (isClock && mayEndLater(line, end)))
      throw line.refuse('READINGS_UNFIT', missingReading ?? 'end');
    if (!isClock) this.checkOverlap(line, start, end);
    return difference.isZero() ? undefined : { value: difference.toFixed(), unit };
  }

  /** On a clock, "8.30" is read as 8:30, which is 8.5 hours. */
  private readReadings(line: Line, isClock = false) {
    const read = (meaning: Meaning) => {
      const time = isClock ? writeReading(line.cell(meaning)).replace(clockFigure, '$1:$2') : undefined;
      return this.readCell(line, meaning, time);
    };
    const start = read('start')?.value ?? '0';
    const { value: end = '0', unit } = read('end') ?? {};
    return { start, end, unit, difference: addUp([end]).minus(start) };
  }

  /** A use can't begin before the last one ended. A gap is normal, and so is a list with the newest use first. */
  private checkOverlap(line: Line, start: string, end: string): void {
    const last = this.lastReadings.get(line.text('title'));
    this.lastReadings.set(line.text('title'), end);
    if (last && Number(start) <= Number(last) && Number(end) > Number(last))
      line.verify('METER', start === last, 'start', last);
  }

  private readCell(line: Line, meaning: Meaning, text = line.text(meaning)): Measured {
    const unit = this.unitOf(meaning);
    const time = toHours(text);
    // Below "Minutes", 18:30 are minutes and seconds.
    const isInMinutes = unit && isSameUnit(unit, 'min') && text.includes(':');
    if (time) return time === '0' ? undefined : { value: time, unit: isInMinutes ? unit : 'h' };
    const figure = this.readFigure(line, meaning);
    return figure && { value: figure.value, unit: figure.words || unit };
  }
}

/**
 * Compares stated hours or minutes with the times of day. 22:00 to 1:20 fits 3.3 hours and 200 minutes. A break may
 * explain a difference.
 */
function checkTimes(line: Line, value: string, unit = 'h'): void {
  const hours = (Number(toHours(line.text('end'))) - Number(toHours(line.text('start'))) + 24) % 24;
  const isInMinutes = isSameUnit(unit, 'min');
  const length = isInMinutes ? hours * 60 : hours;
  // The figure may be rounded to one decimal.
  if (length && (isInMinutes || isSameUnit(unit, 'h')))
    line.verifyOrDoubt('METER', Math.abs(Number(value) - length) <= 0.051, 'quantity', length.toFixed(2));
}

/** A workbook stores 8.30 as 8.3. */
const writeReading = (cell: Cell): string => (typeof cell === 'number' && cell < 25 ? cell.toFixed(2) : textIn(cell));

/** Whether a row has a second date, although its time does not reach into another day. */
const mayEndLater = ({ cells }: Line, end: string): boolean =>
  Number(end) <= 24 && new Set(cells.flatMap((cell) => JSON.stringify(writtenDay(`${cell}`)) ?? [])).size > 1;
