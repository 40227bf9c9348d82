// Finds settings that are valid, but have no effect.
import { minBy } from 'es-toolkit';
import type { Environment } from '../core/settings/problems';
import { settingsTable } from '../core/settings/settings';
import { ok, warning, type Finding } from './finding';

/** These variables are no settings of the server, but the command line reads them. */
const readByCommands = ['JOINTLY_URL', 'JOINTLY_NEW_MASTER_KEY', 'JOINTLY_BACKUP_SECRET'];
const knownNames = [...settingsTable.map(({ name }) => name), ...readByCommands];

/** Each pair has a pattern for the names of some settings, and the setting without which they have no effect. */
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
  const [, requiredName] = dependents.find(([pattern]) => pattern.test(name)) ?? [];
  return requiredName && !environment[requiredName]
    ? `${name} has no effect until you set ${requiredName}.`
    : undefined;
}

/** Suggests the setting that was probably meant. Returns undefined for a variable of another program. */
function describeUnknownName(name: string): string | undefined {
  const typedName = name.toUpperCase();
  const completions = knownNames.filter((knownName) => knownName.startsWith(typedName));
  const candidates = completions.length > 0 ? completions : knownNames;
  const nearestName = minBy(candidates, (candidate) => editDistance(typedName, candidate)) ?? '';
  const isOurs = typedName.startsWith('JOINTLY');
  const maxTypos = isOurs ? 4 : 2;
  if (editDistance(typedName, nearestName) <= maxTypos) return `${name} is no setting. Did you mean ${nearestName}?`;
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
