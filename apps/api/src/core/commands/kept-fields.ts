// Some mutations replace an earlier entry as a whole. A program that was written before a field existed does not send
// that field, and must not erase it. So such a "kept field" keeps its earlier value if it is absent, and null clears
// it. Some of these fields are older than this rule, and a request can ask for their earlier meaning.
import { difference, upperFirst } from 'es-toolkit';
import { listAbsentFields, restatingCommands, withValueAt } from '@jointly/domain';
import type { AbsentFields } from '../graphql/absent-fields';
import { clearedUpTo06 } from './cleared-fields';

const patternsByMutation = new Map([
  ...restatingCommands.map(({ type, fields }) => [type, fields] as const),
  // Each row of this mutation becomes one of several commands.
  ['EnterPayments', ['payments.*.bankAccount', 'payments.*.transferBankAccount']],
]);

/** Lists the kept fields of a mutation. In a pattern such as "payments.*.bankAccount", the star means any row. */
export function listKeptPatterns(mutation: string, absentFields: AbsentFields = 'keep'): readonly string[] {
  const name = upperFirst(mutation);
  const patterns = patternsByMutation.get(name) ?? [];
  return absentFields === 'keep' ? patterns : difference(patterns, clearedUpTo06[name] ?? []);
}

/** Lists the kept fields that are absent from this input, with paths such as "payments.2.bankAccount". */
export const listKeptFields = (mutation: string, input: object, absentFields?: AbsentFields): string[] =>
  listKeptPatterns(mutation, absentFields).flatMap((pattern) => listAbsentFields(input, pattern));

/** A form states the whole record, so what it leaves empty is cleared. */
export const withEmptyFieldsCleared = (mutation: string, input: object): object =>
  listKeptFields(mutation, input).reduce((cleared, path) => withValueAt(cleared, path, null), input);

const writeNames = (patterns: readonly string[]): string =>
  patterns.map((pattern) => `\`${pattern.replace('.*', '')}\``).join(', ');

/** Adds the kept fields to a mutation's description. */
export function describeKeptFields(mutation: string, description: string): string {
  const kept = listKeptPatterns(mutation);
  if (kept.length === 0) return description;
  const withKept = `${description} If it replaces an earlier entry, the following stays when absent, and null clears it: ${writeNames(kept)}.`;
  const cleared = clearedUpTo06[mutation];
  if (!cleared) return withKept;
  return `${withKept} If the header Jointly-Absent-Fields, or else the server’s setting, says \`clear\`, the following is cleared when absent: ${writeNames(cleared)}.`;
}
