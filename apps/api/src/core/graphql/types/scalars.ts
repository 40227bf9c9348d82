import { GraphQLError, GraphQLScalarType, Kind } from 'graphql';
import { instant, type Instant } from '@jointly/kernel';

const isoInstant = /^\d{4}-\d{2}-\d{2}T\d{2}:\d{2}(:\d{2}(\.\d{1,3})?)?(Z|[+-]\d{2}:\d{2})$/;

function parseInstant(value: unknown): Instant {
  const text = typeof value === 'string' && isoInstant.test(value) ? value : '';
  try {
    return instant(text);
  } catch {
    throw new GraphQLError('A DateTime is a point in time with its offset, such as "2026-05-01T09:30:00Z".');
  }
}

/** Input and output are in UTC with milliseconds. Other offsets are accepted in input and converted. */
export const DateTime = new GraphQLScalarType<Instant, string>({
  name: 'DateTime',
  description: 'A point in time, ISO 8601 with its offset: "2026-05-01T09:30:00Z". Answers are in UTC.',
  specifiedByURL: 'https://scalars.graphql.org/andimarek/date-time',
  serialize: (value) => value as string,
  parseValue: parseInstant,
  parseLiteral: (node) => parseInstant(node.kind === Kind.STRING ? node.value : undefined),
});

function parseToken(value: unknown): string {
  if (typeof value !== 'string' || !/^[A-Za-z0-9_-]{1,512}$/.test(value))
    throw new GraphQLError('A ConsistencyToken is the text that a mutation answered with, unchanged.');
  return value;
}

export const ConsistencyToken = new GraphQLScalarType<string, string>({
  name: 'ConsistencyToken',
  description:
    'A token for what a mutation wrote. Sent in the header Jointly-At-Least, it makes the answer include this. It is valid for the same association only.',
  serialize: (value) => value as string,
  parseValue: parseToken,
  parseLiteral: (node) => parseToken(node.kind === Kind.STRING ? node.value : undefined),
});

/** A scalar that is passed as text. The command checks the value and reports it together with all other errors. */
const textScalar = (name: string, description: string) => {
  const parse = (value: unknown): string => {
    if (typeof value === 'string') return value;
    throw new GraphQLError(`A ${name} is written as text: ${description.slice(description.indexOf('"'))}`);
  };
  return new GraphQLScalarType<string, string>({
    name,
    description,
    serialize: (value) => value as string,
    parseValue: parse,
    parseLiteral: (node) => parse(node.kind === Kind.STRING ? node.value : undefined),
  });
};

export const DecimalText = textScalar(
  'Decimal',
  'An exact decimal number as text, never a floating-point one: "1250.50".',
);
export const LocalDate = textScalar(
  'Date',
  'A day of the calendar, in the time zone of what it is about: "2026-11-25".',
);
export const LocalTime = textScalar('LocalTime', 'A time of day, in the time zone of what it is about: "08:00".');
