// Decorators for the arguments of queries.
import { Field, ID, Int, registerEnumType } from '@nestjs/graphql';
import { IsInt, IsOptional, Matches, Max, MaxLength, Min } from 'class-validator';
import type { WordList } from '@jointly/kernel';
import { DateTime, DecimalText } from './scalars';

interface Optional {
  readonly optional?: boolean;
}

const combined =
  (...decorators: (PropertyDecorator | undefined)[]): PropertyDecorator =>
  (target, property) => {
    for (const decorate of decorators) decorate?.(target, property);
  };

const optionalIf = (optional: boolean | undefined): PropertyDecorator | undefined =>
  optional ? IsOptional() : undefined;

const idPattern = /^[A-Za-z0-9_-]{1,80}$/;

export const IdField = (description: string, { optional = false }: Optional = {}): PropertyDecorator =>
  combined(
    Field(() => ID, { description, nullable: optional }),
    optionalIf(optional),
    Matches(idPattern, { message: 'must be an id as this API gave it' }),
  );

export const DateTimeField = (description: string, { optional = false }: Optional = {}): PropertyDecorator =>
  combined(
    Field(() => DateTime, { description, nullable: optional }),
    optionalIf(optional),
  );

export const WholeField = (description: string, least: number, most: number): PropertyDecorator =>
  combined(
    Field(() => Int, { description }),
    IsInt({ message: 'must be a whole number' }),
    Min(least, { message: `must be ${least} or more` }),
    Max(most, { message: `must be ${most} or less` }),
  );

export const DecimalField = (description: string, { optional = false }: Optional = {}): PropertyDecorator =>
  combined(
    Field(() => DecimalText, { description, nullable: optional }),
    optionalIf(optional),
    Matches(/^\d{1,12}(\.\d{1,6})?$/, { message: 'must be a decimal that is not negative, such as "1200.5"' }),
  );

/** A text to search for. */
export const TextField = (description: string): PropertyDecorator =>
  combined(
    Field(() => String, { description, nullable: true }),
    IsOptional(),
    MaxLength(100, { message: 'must have 100 characters at most' }),
  );

/** Makes an enum of the API from words of the domain. */
export function enumType<const Word extends string>(
  name: string,
  description: string,
  words: Readonly<Record<Word, string>>,
): { readonly [W in Word]: W } {
  const values = Object.fromEntries(Object.keys(words).map((word) => [word, word])) as { [W in Word]: W };
  const valuesMap = Object.fromEntries(
    Object.entries<string>(words).map(([word, text]) => [word, { description: text }]),
  );
  registerEnumType(values, {
    name,
    description,
    valuesMap: valuesMap as Partial<Record<Word, { description: string }>>,
  });
  return values;
}

const enums = new Map<object, object>();

/** The enum for a word list of the domain. The same enum is used everywhere. */
export function enumOf<Word extends string>({
  title,
  description,
  words,
}: WordList<Word>): { readonly [W in Word]: W } {
  const values = (enums.get(words) as { readonly [W in Word]: W } | undefined) ?? enumType(title, description, words);
  enums.set(words, values);
  return values;
}
