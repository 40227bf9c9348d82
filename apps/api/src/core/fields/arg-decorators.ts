// Decorators for the properties of a class of arguments. A class with one of them needs no `@ArgsType()`.
import { applyDecorators, type Type } from '@nestjs/common';
import { ArgsType, Field, ID, Int, type FieldOptions } from '@nestjs/graphql';
import { IsInt, IsOptional, Matches, Max, MaxLength, Min } from 'class-validator';
import { toOutputType, type FieldType } from '../graphql/types/output';

/** An argument that clients have to give. An `ID` is checked; for other checks, add class-validator's decorators. */
export const Arg = (type: FieldType, description: string): PropertyDecorator => declareArg(type, { description });

/** An argument that may be null or absent. The description of a filter begins with "Only". */
export const OptionalArg = (type: FieldType, description: string): PropertyDecorator =>
  applyDecorators(
    declareArg(type, { description, nullable: true }),
    IsOptional(),
    Reflect.metadata('isFilter', description.startsWith('Only ')),
  );

/** Whether the argument only leaves entries out of a list. */
export const isFilter = (Args: Type, argument: string): boolean =>
  Reflect.getMetadata('isFilter', Args.prototype as object, argument) === true;

const idPattern = /^[A-Za-z0-9_-]{1,80}$/;

function declareArg(type: FieldType, options: FieldOptions): PropertyDecorator {
  // Scalars and enums are the same in input and output.
  const apiType = toOutputType(type);
  const markClassAsArgs = (prototype: object) => ArgsType()(prototype.constructor);
  const validators = type === ID ? [Matches(idPattern, { message: 'must be an id as this API gave it' })] : [];
  return applyDecorators(
    markClassAsArgs,
    Field(() => apiType, options),
    ...validators,
  );
}

/** A whole number within limits. */
export const IntArg = (description: string, min: number, max: number): PropertyDecorator =>
  applyDecorators(
    Arg(Int, description),
    IsInt({ message: 'must be a whole number' }),
    Min(min, { message: `must be ${min} or more` }),
    Max(max, { message: `must be ${max} or less` }),
  );

/** An optional text to search for. */
export const SearchArg = (description: string): PropertyDecorator =>
  applyDecorators(OptionalArg(String, description), MaxLength(100, { message: 'must have 100 characters at most' }));
