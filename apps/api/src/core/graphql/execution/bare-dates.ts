// Turns each date that is sent as a DateTime into a moment, before any resolver sees it. The scalar can't do this, since
// it knows neither its field nor the association.
// In Nairobi, "2026-05-01" becomes 2026-04-30T21:00:00Z as the day of a payment, and a day later as a deadline.
import { defaultFieldResolver, getNamedType, isInputObjectType } from 'graphql';
import type { GraphQLField, GraphQLInputField, GraphQLSchema } from 'graphql';
import { startOfDate } from '@jointly/domain';
import { getOrAdd, inputRefusal, later, orThrow, type Instant } from '@jointly/kernel';
import { toUndecidedAnswer } from '../../commands/mutations.service';
import { badInput } from '../../http/fault';
import type { RequestContext, ServerCalendar } from '../context';
import { findDateMeaning, type DateMeaning } from '../date-meanings';
import { DateTime, isBareDate } from '../types/scalars';
import { listObjectTypes } from './object-types';

/** An argument, or a field of an input type. */
type Input = Pick<GraphQLInputField, 'name' | 'type' | 'description'>;

interface SentDate {
  readonly date: string;
  readonly meaning: DateMeaning;
  /** Its place in the arguments, such as `['input', 'rows', '0', 'usedAt']`. */
  readonly path: readonly string[];
}

/** Lets every field that takes a DateTime, at any depth, take a date there. */
export function bareDates(schema: GraphQLSchema, calendar: ServerCalendar): GraphQLSchema {
  for (const type of listObjectTypes(schema)) {
    const fields = Object.values(type.getFields()).filter(({ args }) => args.some(containsDateTime));
    for (const field of fields) readDatesFirst(type.name, field, calendar);
  }
  return schema;
}

const isDateTime = ({ type }: Input): boolean => getNamedType(type).name === DateTime.name;

function listInnerInputs(input: Input): Input[] {
  const type = getNamedType(input.type);
  return isInputObjectType(type) ? Object.values(type.getFields()) : [];
}

const containsDateTime = (input: Input): boolean => isDateTime(input) || listInnerInputs(input).some(containsDateTime);

function readDatesFirst(parent: string, field: GraphQLField<unknown, RequestContext>, calendar: ServerCalendar): void {
  const { resolve = defaultFieldResolver } = field;
  field.resolve = (source, args: object, context, info) => {
    const dates = findDates(`${parent}.${field.name}`, field.args, args, []);
    if (dates.length === 0) return resolve(source, args, context, info);
    const withoutTime = dates.find(({ meaning }) => meaning === 'NEEDS_TIME');
    if (withoutTime) return askForTime(parent, withoutTime);
    return calendar.timeZone(context).then((zone) => resolve(source, withMoments(args, dates, zone), context, info));
  };
}

/** Finds the dates without a time among `values`. `owner` is the field or the input type that declares `inputs`. */
function findDates(owner: string, inputs: readonly Input[], values: object, path: readonly string[]): SentDate[] {
  return inputs.flatMap((input) => {
    const value = (values as Record<string, unknown>)[input.name];
    return value ? findDatesInValue(owner, input, value, [...path, input.name]) : [];
  });
}

function findDatesInValue(owner: string, input: Input, value: unknown, path: readonly string[]): SentDate[] {
  if (Array.isArray(value))
    return value.flatMap((entry, index) => findDatesInValue(owner, input, entry, [...path, `${index}`]));
  if (value && typeof value === 'object')
    return findDates(getNamedType(input.type).name, listInnerInputs(input), value, path);
  if (!isDateTime(input) || typeof value !== 'string' || !isBareDate(value)) return [];
  return [{ date: value, meaning: findDateMeaning(owner, input.name) ?? 'NEEDS_TIME', path }];
}

/** Returns a mutation's refusal. @throws Fault BAD_USER_INPUT for a query, which has no payload for refusals */
function askForTime(parent: string, { date, path }: SentDate) {
  const why = `must have a time of day and its offset, such as "${date}T09:30:00+03:00"`;
  if (parent === 'Mutation') return toUndecidedAnswer([inputRefusal(path.slice(1).join('.'), why)]);
  const field = path.join('.');
  throw badInput(`${field} ${why}.`, { field });
}

/** Reading a date in a time zone is slow, and happens before the lengths of lists are checked. */
const maxDifferentDates = 1_000;

/** Returns a copy, since several fields can share the value of one variable. */
function withMoments(args: object, dates: readonly SentDate[], timeZone: string): object {
  const copy = structuredClone(args);
  const moments = new Map<string, Instant>();
  for (const { date, meaning, path } of dates) {
    const moment = getOrAdd(moments, `${date} ${meaning}`, () => toMoment(date, meaning, timeZone));
    if (moments.size > maxDifferentDates)
      throw badInput(`A request can have ${maxDifferentDates} different dates at most. Send times with their offsets.`);
    const holder = path.slice(0, -1).reduce((outer, step) => Reflect.get(outer, step) as object, copy);
    Reflect.set(holder, orThrow(path.at(-1), 'the name of an input'), moment);
  }
  return copy;
}

function toMoment(date: string, meaning: DateMeaning, timeZone: string): Instant {
  if (meaning === 'START_OF_DAY') return startOfDate(date, timeZone);
  const end = startOfDate(date, timeZone, 1);
  return meaning === 'END_OF_DAY' ? end : later(end, -1);
}

/** Lists the arguments and input fields of the type DateTime, each with its owner. */
export function listDateTimeInputs(schema: GraphQLSchema): { owner: string; input: Input }[] {
  const args = listObjectTypes(schema).flatMap((type) =>
    Object.values(type.getFields()).flatMap((field) =>
      field.args.map((input) => ({ owner: `${type.name}.${field.name}`, input })),
    ),
  );
  const inputFields = Object.values(schema.getTypeMap())
    .filter(isInputObjectType)
    .flatMap((type) => Object.values(type.getFields()).map((input) => ({ owner: type.name, input })));
  return [...args, ...inputFields].filter(({ input }) => isDateTime(input));
}

const sentences = {
  END_OF_DAY: 'As a date, give the last day, which is included.',
  LAST_MOMENT: 'A date means the end of that day.',
  NEEDS_TIME: 'It needs a time of day.',
};

/** Says in an input's description what a date means there. The scalar's own description covers the usual case. */
export function describeBareDates(schema: GraphQLSchema): GraphQLSchema {
  for (const { owner, input } of listDateTimeInputs(schema)) {
    const meaning = findDateMeaning(owner, input.name) ?? 'NEEDS_TIME';
    if (meaning === 'START_OF_DAY') continue;
    const sentence = sentences[meaning];
    if (!input.description?.includes(sentence)) input.description = `${input.description ?? ''} ${sentence}`;
  }
  return schema;
}
