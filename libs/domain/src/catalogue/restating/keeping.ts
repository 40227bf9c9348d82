// Some commands replace a whole entry. A program that was written before a field existed can't send it, and would erase
// its value. So the earlier value is copied into the command's input.
import type { AnyCommandDefinition, Command, CommandDefinition, StreamState } from '@jointly/kernel';
import type { Absent } from '../../framework/existing';
import { findValueAt, listAbsentFields, withValueAt } from './paths';

interface Keeping<Data, State, Known> {
  /** The fields that keep their value, such as "terms.packSize", or "rows.*.taxRate" for each row of a list. */
  readonly fields: readonly string[];
  /** Finds the values that the command replaces, in the shape of its input. No rule has checked the command yet. */
  readonly findEarlier: (state: State, command: Command<Data>, known: Known) => object | undefined;
  /** Makes the rest of the input agree with the kept values. It is called only if there are any. */
  readonly adjust?: (data: Data, state: State, known: Known) => Data;
}

export interface Restating extends Required<Pick<AnyCommandDefinition, 'type' | 'addKeptValues'>> {
  readonly fields: readonly string[];
}

export const ifExisting = <State extends { readonly status: string }>(state: State) =>
  state.status === 'ABSENT' ? undefined : (state as Exclude<State, Absent>);

/** Declares which fields of a command keep their value if its sender leaves them out. */
export const keeps = <Data extends object, State, Known extends Record<string, StreamState>>(
  { type }: CommandDefinition<Data, State, Known>,
  { fields, findEarlier, adjust }: NoInfer<Keeping<Data, State, Known>>,
): Restating => ({
  type,
  fields,
  addKeptValues(command: Command<Data>, state: State, known: Known) {
    const earlier = findEarlier(state, command, known);
    // `keptFields` has the fields that the sender left out, as opposed to those that it cleared with null.
    const paths = fields
      .flatMap((pattern) => listAbsentFields(command.data, pattern))
      .filter((path) => command.keptFields?.includes(path) && findValueAt(earlier, path) !== undefined);
    const data = paths.reduce((input, path) => withValueAt(input, path, findValueAt(earlier, path)), command.data);
    return adjust && paths.length > 0 ? adjust(data, state, known) : data;
  },
});
