import { NamedError } from '../named-error';
import { sortedCopy } from './sorted-copy';

/** The values that an event may contain. `canonicalJson` refuses undefined, BigInt and floating-point numbers. */
export type JsonValue = string | number | boolean | null | readonly JsonValue[] | JsonObject;
export interface JsonObject {
  readonly [key: string]: JsonValue;
}

/** A value that can't be written to the log, with its path. */
export class NotCanonical extends NamedError {
  constructor(
    readonly path: string,
    readonly why: string,
  ) {
    super(`${path} can't be written to the log: ${why}.`);
  }
}

/** Text that JSON writes without escapes. Most text in a log is like this, and testing for it first halves the time. */
const plainText = /^[\x20\x21\x23-\x5b\x5d-\x7e]*$/;

/** Characters that make a program or a person read another text than the one that is stored. */
const misleadingText: readonly (readonly [RegExp, why: string])[] = [
  [/\p{Surrogate}/u, 'it holds half of a surrogate pair'],
  [/\0/, 'it holds the character U+0000'],
  [/[\u202A-\u202E\u2066-\u2069]/, 'it holds an invisible character that changes the direction of text'],
];

/**
 * Writes RFC 8785 canonical JSON, limited to what the log allows: only safe integers as numbers (decimals are strings),
 * no undefined, and no lone surrogates, U+0000 or characters that change the direction of text. Integers have the same
 * canonical form in every programming language.
 * @throws NotCanonical with the path of the first value that breaks a rule
 */
export function canonicalJson(value: unknown, path = '$'): string {
  // `JSON.stringify` writes most values in less than half the time. `sortedCopy` sorts the keys for it, and returns
  // undefined for a value that needs the slow way or has to be refused.
  const copy = sortedCopy(value);
  const text = copy === undefined ? undefined : JSON.stringify(copy);
  if (text !== undefined && !suspiciousText.test(text)) return text;
  try {
    return canonicalValue(value);
  } catch (error) {
    throw placedUnder(path, error);
  }
}

/** A path is only put together for a value that is refused, from the inside out. */
const placedUnder = (step: string, error: unknown): unknown =>
  error instanceof NotCanonical ? new NotCanonical(step + error.path, error.why) : error;

function canonicalValue(value: unknown): string {
  switch (typeof value) {
    case 'string':
      return canonicalString(value, '');
    case 'number':
      if (!Number.isSafeInteger(value)) throw new NotCanonical('', `${value} is not a safe integer`);
      return Object.is(value, -0) ? '0' : String(value);
    case 'boolean':
      return value ? 'true' : 'false';
    case 'object':
      if (value === null) return 'null';
      return Array.isArray(value) ? canonicalArray(value) : canonicalObject(value);
    default:
      throw new NotCanonical('', `${typeof value} has no JSON form`);
  }
}

/** @param place the index in a list, or the key in an object */
function canonicalPart(value: unknown, place: number | string): string {
  try {
    return canonicalValue(value);
  } catch (error) {
    throw placedUnder(typeof place === 'number' ? `[${place}]` : `.${place}`, error);
  }
}

/** Characters that may have to be refused, raw or escaped. */
const suspiciousText = /[\u202A-\u202E\u2066-\u2069]|\\u(?:0000|d)/;

/**
 * Whether `text` is the canonical JSON of the value that was read from it. Most text is recognised without writing it
 * again.
 * @throws NotCanonical as `canonicalJson` does
 */
export function isCanonical(text: string, parsedValue: unknown): boolean {
  const isPlainlyCanonical =
    !suspiciousText.test(text) && JSON.stringify(parsedValue) === text && isInOrder(parsedValue);
  return isPlainlyCanonical || canonicalJson(parsedValue) === text;
}

/** Whether all keys are sorted and all numbers are integers. */
function isInOrder(value: unknown): boolean {
  if (typeof value === 'number') return Number.isSafeInteger(value);
  if (typeof value !== 'object' || value === null) return true;
  if (Array.isArray(value)) return value.every(isInOrder);
  let previousKey = '';
  for (const key in value) {
    if (key < previousKey || !isInOrder((value as Record<string, unknown>)[key])) return false;
    previousKey = key;
  }
  return true;
}

function canonicalString(value: string, path: string): string {
  if (plainText.test(value)) return `"${value}"`;
  for (const [pattern, why] of misleadingText) if (pattern.test(value)) throw new NotCanonical(path, why);
  return JSON.stringify(value);
}

function canonicalArray(values: readonly unknown[]): string {
  let json = '[';
  for (let i = 0; i < values.length; i++) json += (i > 0 ? ',' : '') + canonicalPart(values[i], i);
  return `${json}]`;
}

function canonicalObject(value: object): string {
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype !== Object.prototype && prototype !== null)
    throw new NotCanonical('', `only plain objects and lists have a JSON form, and this is a ${describeType(value)}`);
  const record = value as Record<string, unknown>;
  // UTF-16 code unit order, which is what JavaScript's default sort gives and RFC 8785 asks for.
  let json = '{';
  let isFirst = true;
  for (const key of Object.keys(record).sort()) {
    const keyJson = canonicalString(key, ' (key)');
    const valueJson = canonicalPart(record[key], key);
    json += `${isFirst ? '' : ','}${keyJson}:${valueJson}`;
    isFirst = false;
  }
  return `${json}}`;
}

/** Takes "Date" out of "[object Date]". */
const describeType = (value: object): string => Object.prototype.toString.call(value).slice(8, -1);
