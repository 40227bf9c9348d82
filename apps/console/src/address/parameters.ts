// Reads the parameters of an address. An absent or empty one gives no value, and a wrong one throws `WrongValue`.
import type { Refusal } from '@jointly/console-contract';
import { unclear } from '../texts/typed';
import type { Visit } from '../visit';

/** The page can't use a parameter of its address. `withoutWrongValues` catches this. */
export class WrongValue extends Error {
  constructor(
    readonly parameter: string,
    readonly reason: Refusal,
  ) {
    super(reason.message);
  }
}

type Addressed = Pick<Visit, 'address'>;

export const readParameter = ({ address }: Addressed, name: string): string =>
  address.searchParams.get(name)?.trim() ?? '';

/** The error for a parameter, with a sentence that may quote its value. */
export const wrongValue = (visit: Addressed, name: string, code: Parameters<typeof unclear>[0] = 'UNUSABLE_VALUE') =>
  new WrongValue(name, unclear(code, { typed: readParameter(visit, name) }));

export function readChoice<Choice extends string | number>(visit: Addressed, name: string, choices: readonly Choice[]) {
  const text = readParameter(visit, name);
  const choice = choices.find((candidate) => String(candidate) === text);
  if (text && choice === undefined) throw wrongValue(visit, name);
  return choice;
}

export function readWholeNumber(visit: Addressed, name: string, least = 0, most = 999_999_999): number | undefined {
  const text = readParameter(visit, name);
  if (!text) return undefined;
  const number = Number(text);
  if (!/^-?\d+$/.test(text) || number < least || number > most) throw wrongValue(visit, name);
  return number;
}

/** Returns the first moment of a day, or for `end` the first moment after it. */
export function readDay(visit: Visit, name: string, edge: 'start' | 'end'): string | null {
  const text = readParameter(visit, name);
  if (!text) return null;
  const moment = visit.format.moment(text, edge);
  if (typeof moment !== 'string') throw new WrongValue(name, moment);
  // The API knows years of four digits, and the calendar of the pages has no year 0.
  const isInCalendar = /^\d{4}-[\d:T-]+(\.\d{1,3})?Z$/.test(moment) && !text.startsWith('0000');
  if (!isInCalendar) throw wrongValue(visit, name, 'DAY_OUT_OF_REACH');
  return moment;
}

/** Reads the period from the day `from` to the day in the parameter `lastDay`. */
export function readDays(visit: Visit, lastDay = 'until') {
  const start = readDay(visit, 'from', 'start');
  const end = readDay(visit, lastDay, 'end');
  if (start && end && end <= start) throw wrongValue(visit, lastDay, 'DAYS_SWAPPED');
  return { start, end };
}
