// Some mutations replace an earlier entry as a whole. A program that was written before a field existed does not send
// that field, and must not erase it. So such a "kept field" keeps its earlier value if it is absent, and null clears
// it.
import { upperFirst } from 'es-toolkit';
import { listAbsentFields, restatingCommands, withValueAt } from '@jointly/domain';

const patternsByMutation = new Map([
  ...restatingCommands.map(({ type, fields }) => [type, fields] as const),
  // Each row of this mutation becomes one of several commands.
  ['EnterPayments', ['payments.*.bankAccount', 'payments.*.transferBankAccount']],
]);

/** Lists the kept fields of a mutation. In a pattern such as "payments.*.bankAccount", the star means any row. */
export const listKeptPatterns = (mutation: string) => patternsByMutation.get(upperFirst(mutation)) ?? [];

/** Lists the kept fields that are absent from this input, with paths such as "payments.2.bankAccount". */
export const listKeptFields = (mutation: string, input: object): string[] =>
  listKeptPatterns(mutation).flatMap((pattern) => listAbsentFields(input, pattern));

/** A form states the whole record, so what it leaves empty is cleared. */
export const withEmptyFieldsCleared = (mutation: string, input: object): object =>
  listKeptFields(mutation, input).reduce((cleared, path) => withValueAt(cleared, path, null), input);

/** Adds the kept fields to a mutation's description. */
export function describeKeptFields(mutation: string, description: string): string {
  const names = listKeptPatterns(mutation).map((pattern) => `\`${pattern.replace('.*', '')}\``);
  if (names.length === 0) return description;
  return `${description} If it replaces an earlier entry, the following stays when absent, and null clears it: ${names.join(', ')}.`;
}
