// Decorators that declare a setting and say which values are valid.
import 'reflect-metadata';
import { applyDecorators } from '@nestjs/common';
import { IsInt, Max, Min, ValidateBy } from 'class-validator';

/** One environment variable, as docs/operations.md lists it. */
export interface SettingRow<Property extends string = string> {
  readonly name: string;
  readonly property: Property;
  readonly description: string;
  /** A valid value. It is shown to a person who sets an invalid one. */
  readonly example: string;
  readonly secret: boolean;
}

const rowsByClass = new Map<unknown, SettingRow[]>();

/** The settings that a class declares itself, in their order. */
export const listSettingRows = <Declared>(settingsClass: new () => Declared) =>
  (rowsByClass.get(settingsClass) ?? []) as SettingRow<keyof Declared & string>[];

/** A readable last argument for `@Setting`. It marks a setting whose value is never shown. */
export const isSecret = true;

/** Declares that a property is read from the environment variable `name`. */
export const Setting =
  (name: string, description: string, example: string, secret = false): PropertyDecorator =>
  ({ constructor: settingsClass }, property) => {
    const row = { name, property: String(property), description, example, secret };
    rowsByClass.set(settingsClass, [...(rowsByClass.get(settingsClass) ?? []), row]);
  };

export const IsWhole = (min: number, max: number): PropertyDecorator => {
  const message = `it must be a whole number from ${min} to ${max}`;
  return applyDecorators(IsInt({ message }), Min(min, { message }), Max(max, { message }));
};

/**
 * Validates a setting with a function.
 * @param findFault returns what is wrong with a value. The value is empty if the setting is not set.
 */
export function Checked<Declared>(findFault: (value: string, settings: Declared) => string | false | undefined) {
  const check = (value: unknown, settings: unknown) =>
    findFault((value as string | undefined) ?? '', settings as Declared);
  return ValidateBy({
    name: 'checked',
    validator: {
      validate: (value: unknown, args) => !check(value, args?.object),
      defaultMessage: (args) => check(args?.value, args?.object) || '',
    },
  });
}
