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
  const faults = names.flatMap((name) => findFault(name, environment) ?? []);
  if (faults.length > 0) return warning(faults.join(' '));
  const count = names.filter((name) => knownNames.includes(name)).length;
  return ok(count === 0 ? 'None is set, so the defaults are checked.' : `All that are set are valid (${count}).`);
}

function findFault(name: string, environment: Environment): string | undefined {
  if (!knownNames.includes(name)) return describeUnknownName(name);
  const [, needed] = dependents.find(([pattern]) => pattern.test(name)) ?? [];
  return needed && !environment[needed] ? `${name} has no effect until you set ${needed}.` : undefined;
}

/** Suggests the setting that was probably meant. Returns undefined for a variable of another program. */
function describeUnknownName(name: string): string | undefined {
  const typed = name.toUpperCase();
  const completions = knownNames.filter((knownName) => knownName.startsWith(typed));
  const candidates = completions.length > 0 ? completions : knownNames;
  const nearest = minBy(candidates, (candidate) => editDistance(typed, candidate)) ?? '';
  const isOurs = typed.startsWith('JOINTLY');
  const maxTypos = isOurs ? 4 : 2;
  if (editDistance(typed, nearest) <= maxTypos) return `${name} is no setting. Did you mean ${nearest}?`;
  return isOurs ? `${name} is no setting. Look its name up in docs/operations.md, or remove it.` : undefined;
}

/**
 * Counts the letters that must be added, removed or replaced to turn one text into the other. This is Levenshtein's
 * table, of which only the last row is kept.
 */
function editDistance(source: string, target: string): number {
  let previousRow = Array.from({ length: target.length + 1 }, (_, column) => column);
  for (const [rowIndex, letter] of Array.from(source).entries()) {
    let diagonal = rowIndex;
    let left = rowIndex + 1;
    const row = [left];
    for (const [column, above] of previousRow.slice(1).entries()) {
      const replacementCost = letter === target[column] ? 0 : 1;
      left = Math.min(above + 1, left + 1, diagonal + replacementCost);
      diagonal = above;
      row.push(left);
    }
    previousRow = row;
  }
  return previousRow.at(-1) ?? 0;
}
