import { attempt, identity } from 'es-toolkit';
import { GraphQLError, GraphQLScalarType } from 'graphql';
import { instant } from '@jointly/kernel';

interface ScalarOptions {
  /** What the value has to be, for the error. */
  readonly expected?: string;
  readonly pattern?: RegExp;
  /** May throw for a text that matches the pattern. */
  readonly convert?: (text: string) => string;
  readonly specifiedByURL?: string;
}

/** A scalar that is passed as text. Without a pattern, the command checks it, and reports it with all other errors. */
function textScalar(name: string, description: string, options: ScalarOptions = {}) {
  // A description ends with an example in quotes.
  const example = description.slice(description.indexOf('"'));
  const { expected = `written as text: ${example}`, pattern = /^/, convert = identity, specifiedByURL } = options;
  const read = (value: unknown) => (typeof value === 'string' && pattern.test(value) ? convert(value) : null);
  function parseValue(value: unknown): string {
    // `attempt` gives null if `convert` throws.
    const [, text] = attempt(() => read(value));
    if (text === null) throw new GraphQLError(`A ${name} is ${expected}`);
    return text;
  }
  return new GraphQLScalarType({ name, description, specifiedByURL, parseValue });
}

export const isBareDate = (text: string): boolean => /^\d{4}-\d{2}-\d{2}$/.test(text);

/** A date is only checked here. `bareDates` turns it into a moment. */
function readDateTime(text: string): string {
  const moment = instant(text);
  return isBareDate(text) ? text : moment;
}

/** Resolvers get and return it in UTC with milliseconds. */
export const DateTime = textScalar(
  'DateTime',
  'A point in time, ISO 8601 with its offset: "2026-05-01T09:30:00Z". Answers are in UTC. Inputs also take a date, "2026-05-01". It means the start of that day in the association’s time zone, unless the input says otherwise.',
  {
    expected: 'a date such as "2026-05-01", or a point in time with its offset, such as "2026-05-01T09:30:00Z".',
    pattern: /^\d{4}-\d{2}-\d{2}(T\d{2}:\d{2}(:\d{2}(\.\d{1,3})?)?(Z|[+-]\d{2}:\d{2}))?$/,
    convert: readDateTime,
    specifiedByURL: 'https://scalars.graphql.org/andimarek/date-time',
  },
);

/** It is only in answers. Clients send it back in a header. */
export const ConsistencyToken = textScalar(
  'ConsistencyToken',
  'A token for what a mutation wrote. Sent in the header Jointly-At-Least, it makes the answer include this. It is valid for the same association only.',
);

export const DecimalText = textScalar(
  'Decimal',
  'An exact decimal number as text, never a floating-point one: "1250.50".',
);
export const LocalDate = textScalar(
  'Date',
  'A day of the calendar, in the time zone of what it is about: "2026-11-25".',
);
export const LocalTime = textScalar('LocalTime', 'A time of day, in the time zone of what it is about: "08:00".');
