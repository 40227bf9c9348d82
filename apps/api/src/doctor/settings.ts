// Finds settings that are valid, but have no effect.
import { minBy } from 'es-toolkit';
import type { Environment } from '../core/settings/problems';
import { settingsTable } from '../core/settings/settings';
import { ok, warning, type Finding } from './finding';

const readByCommands = ['JOINTLY_URL', 'JOINTLY_NEW_MASTER_KEY', 'JOINTLY_BACKUP_SECRET'];
const knownNames = [...settingsTable.map(({ name }) => name), ...readByCommands];

/** Settings that are read only if another one is set. */
const dependents: readonly (readonly [RegExp, string])[] = [
  [/^JOINTLY_(SMTP|MAIL)_/, 'JOINTLY_SMTP_URL'],
  [/^JOINTLY_SMS_/, 'JOINTLY_SMS_PROVIDER'],
  [/^JOINTLY_MESSAGE_HOOK_/, 'JOINTLY_MESSAGE_HOOK_URL'],
];

export function checkNames(environment: Environment): Finding {
  const names = Object.keys(environment).filter((name) => environment[name]);
  const faults = names.flatMap((name) => faultOf(name, environment) ?? []);
  if (faults.length > 0) return warning(faults.join(' '));
  const count = names.filter((name) => knownNames.includes(name)).length;
  return ok(count === 0 ? 'None is set, so the defaults are checked.' : `All that are set are valid (${count}).`);
}

function faultOf(name: string, environment: Environment): string | undefined {
  if (knownNames.includes(name)) {
    const [, needed] = dependents.find(([pattern]) => pattern.test(name)) ?? [];
    return needed && !environment[needed] ? `${name} has no effect until you set ${needed}.` : undefined;
  }
  const typed = name.toUpperCase();
  const longer = knownNames.filter((known) => known.startsWith(typed));
  const nearest = minBy(longer.length > 0 ? longer : knownNames, (known) => distance(typed, known)) ?? '';
  const isOurs = typed.startsWith('JOINTLY');
  if (distance(typed, nearest) <= (isOurs ? 4 : 2)) return `${name} is no setting. Did you mean ${nearest}?`;
  return isOurs ? `${name} is no setting. Look its name up in docs/operations.md, or remove it.` : undefined;
}

/** The number of letters to add, remove or replace (Levenshtein). */
function distance(one: string, other: string): number {
  let row = Array.from({ length: other.length + 1 }, (_, index) => index);
  for (const [done, letter] of Array.from(one).entries()) {
    let diagonal = done;
    let left = done + 1;
    const next = row.slice(1).map((above, index) => {
      left = Math.min(above + 1, left + 1, diagonal + Number(letter !== other[index]));
      diagonal = above;
      return left;
    });
    row = [done + 1, ...next];
  }
  return row.at(-1) ?? 0;
}
