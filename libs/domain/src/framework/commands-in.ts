// Defines commands that have the same stream, lookups and rights, such as those on an account. Commands on a joint
// action have more in common; see `commandsOn`.
import type { TObject, TProperties } from '@sinclair/typebox';
import {
  defineCommand,
  type CommandDefinition,
  type CommandDescription,
  type DomainEvent,
  type Policy,
  type StreamState,
} from '@jointly/kernel';
import { splitApproval, type Approval } from './approval';
import { objectSchema, type FieldValues } from './schemas';

type NoFields = Record<never, never>;

/**
 * Takes what the commands have in common, and returns the two functions that define them: `command` and `approval`.
 * The type `Common` is the part of the input that all these commands have. `Lookups` has the states of the other
 * streams that their rules read. A policy is a rule that returns a refusal, or undefined if the command may go on.
 */
export function commandsIn<
  State,
  E extends DomainEvent,
  Lookups extends Record<string, StreamState>,
  Common = unknown,
>({
  allowed = [],
  input = objectSchema,
  ...commonOptions
}: Pick<CommandDefinition<Common, State, Lookups, E>, 'stream' | 'lookups' | 'lookupsOf' | 'onBehalfOf'> & {
  /** These are checked before a command's own rules. */
  readonly allowed?: readonly Policy<Common, State, Lookups>[];
  /** Adds the common fields to a command's own. */
  readonly input?: (fields: TProperties) => TObject;
}) {
  type Data<Fields extends TProperties> = FieldValues<Fields> & Common;

  interface Options<Fields, Input, Known extends Lookups = Lookups> extends Pick<
    CommandDefinition<Input, State, Known, E>,
    'type' | 'decide' | 'isStep' | 'foundByServer' | 'findProposer' | 'replacesWaiting'
  > {
    readonly description: CommandDescription;
    readonly fields?: Fields;
    /** For a command that needs more streams. This replaces the common `lookups`, so it must name those streams too. */
    readonly lookups?: NoInfer<CommandDefinition<Input, State, Known, E>['lookups'] & {}>;
    readonly rules?: readonly Policy<Input, State, Known>[];
  }

  const define = <Input extends Common, Known extends Lookups>({
    fields = {},
    rules = [],
    ...options
  }: Options<TProperties, Input, Known>) =>
    defineCommand<Input, State, Known, E>({
      ...(commonOptions as Pick<CommandDefinition<Input, State, Known, E>, 'stream'>),
      ...options,
      input: input(fields),
      policies: [...allowed, ...rules],
    });

  return {
    command: <Fields extends TProperties = NoFields, Known extends Lookups = Lookups>(
      options: Options<Fields, Data<Fields>, Known>,
    ) => define(options),

    /** The two commands by which a second person approves or rejects a proposal. */
    approval: <
      Fields extends TProperties,
      Approve extends TProperties = NoFields,
      Reject extends TProperties = NoFields,
    >(
      declaration: Pick<Options<Fields, Data<Fields>>, 'fields' | 'rules'> &
        Approval<State, Data<Fields>, Options<Approve, Data<Fields & Approve>>, Options<Reject, Data<Fields & Reject>>>,
    ) => {
      // A check takes the state first, and a policy takes the command first.
      const [approve, reject] = splitApproval(declaration, (check): Policy<Data<Fields>, State, Lookups> => {
        return (command, state) => check(state, command);
      });
      return [define(approve), define(reject)] as const;
    },
  };
}
