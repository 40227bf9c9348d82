// Messages about invalid settings. They show no secret, even if it is in the wrong setting.
import { NamedError } from '@jointly/kernel';
import type { SettingRow } from './setting';

export type Environment = Readonly<Record<string, string | undefined>>;

/** Names every invalid setting, its fault, and a valid value. */
export class InvalidSettings extends NamedError {
  constructor(readonly problems: readonly string[]) {
    super(problems.join('\n'));
  }
}

const shortText = /^[\w .,:+-]{1,24}$/;
/** Matches scheme://host, perhaps with a port and a path of up to three short segments. */
const plainAddress = /^[a-z]+:\/\/[\w.-]+(:\d+)?(\/[\w.-]{0,16}){0,3}$/i;
/** Matches a text that begins like "user:password". */
const loginPattern = /^\w+:[^\d/]/;

/**
 * Whether a value is safe to repeat in a message: a short word, a number, a time, or an address without a login and
 * options. Any other value may be a key, or may contain the next line of the settings file.
 */
const isHarmless = (value: string): boolean =>
  (shortText.test(value) || plainAddress.test(value)) && !loginPattern.test(value);

export function describeProblem(
  { name, secret, example }: SettingRow,
  reason: string,
  environment: Environment,
): string {
  const value = environment[name];
  if (!value) return `${name} is not set: ${reason}. A valid value: ${example}`;
  const valueText = !secret && isHarmless(value) ? `"${value}"` : 'not valid';
  const hint = /^["'\s]|["'\s]$/.test(value) ? ' The value begins or ends with a quote or a space.' : '';
  return `${name} is ${valueText}: ${reason}.${hint} A valid value: ${example}`;
}
