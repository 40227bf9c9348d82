import type { Static, TObject } from '@sinclair/typebox';
import {
  accept,
  firstRefusal,
  described,
  type AnyCommandDefinition,
  type Command,
  type Decision,
  type DomainEvent,
} from '@jointly/kernel';
import { mayConfirmRecorded, type MemberLookups, type PaperEvent, type UnconfirmedCommands } from '../authority';
import type { commandsOn, ActionRule } from './commands-on';
import { enterpriseOfCommand, withEnterprise } from '../framework/lookups';
import { decisionRefusal } from '../parts/another-person';
import { noSuch } from '../framework/refusals';
import { getOrThrow } from '../framework/get-or-throw';
import { enterpriseIdSchema, idSchema, reasonSchema } from '../framework/schemas';

/** Names of events and fields call a command that was recorded from a signed paper a "word". */
const recordFields = {
  wordId: described(idSchema, 'The record.'),
  enterpriseId: described(
    enterpriseIdSchema,
    'The enterprise on whose behalf this is done. A delegate needs its mandate.',
  ),
};
type OfRecord = Static<TObject<typeof recordFields>>;

interface HasUnconfirmedCommands {
  readonly status: string;
  readonly words: UnconfirmedCommands;
}

const isWaiting: ActionRule<HasUnconfirmedCommands, OfRecord> = ({ words: unconfirmed }, { data }) =>
  unconfirmed.get(data.wordId)?.enterpriseId === data.enterpriseId ? undefined : noSuch('proposal');

const deciderIsNotProposer: ActionRule<HasUnconfirmedCommands, OfRecord> = ({ words: unconfirmed }, { actor, data }) =>
  decisionRefusal(actor, { by: getOrThrow(unconfirmed, data.wordId).recordedBy }, noSuch('proposal'));

/**
 * Makes the commands by which another person decides on a member's command that a coordinator recorded from a signed
 * paper. Once confirmed, the command is decided as if it were sent now. `kind` is the stream's category with a capital
 * letter, `define` makes the kind's commands, `definitions` are the commands that can be recorded from a paper, and
 * `lookups` are the streams that their rules need.
 */
export function confirmationCommands<Action extends HasUnconfirmedCommands, E extends DomainEvent, Id extends string>(
  kind: string,
  define: ReturnType<typeof commandsOn<Action, E, Id>>['command'],
  definitions: readonly AnyCommandDefinition[],
  lookups: (
    command: Command<OfRecord & Readonly<Record<Id, string>>>,
  ) => ReturnType<typeof withEnterprise> = withEnterprise,
): readonly AnyCommandDefinition[] {
  const byType = new Map(definitions.map((definition) => [definition.type, definition]));
  const recordedCommand = (
    { words: unconfirmed }: Action,
    command: Command<OfRecord>,
  ): [AnyCommandDefinition, Command] => {
    const confirmed = getOrThrow(unconfirmed, command.data.wordId);
    // Because of `confirmed`, the command's rules ask for neither a mandate of the actor nor the paper.
    const data = { ...confirmed.said, confirmed } as unknown as Command['data'];
    return [byType.get(confirmed.command)!, { ...command, data }];
  };
  const isStillPossible: ActionRule<Action, OfRecord, MemberLookups> = (action, confirmation, known) => {
    const [{ policies }, command] = recordedCommand(action, confirmation);
    return firstRefusal(policies, command, action, known);
  };
  const confirm = define({
    type: `Confirm${kind}Word`,
    description:
      'Another person confirms what a coordinator recorded from a member’s signed paper. From then on it is binding.',
    fields: recordFields,
    lookups,
    // The recorded command is decided now, so it needs the streams that it would look up itself.
    lookupsOf: (action, association, data) =>
      Object.fromEntries(
        definitions.flatMap((one) => Object.entries(one.lookupsOf?.(action, association, data) ?? {})),
      ),
    allowed: [mayConfirmRecorded],
    rules: [isWaiting, deciderIsNotProposer, isStillPossible],
    // The rules of the recorded command say whether it is possible then.
    allowedWhenClosed: true,
    decide: (confirmation, action, known: MemberLookups) => {
      const [definition, command] = recordedCommand(action, confirmation);
      return definition.decide(command, action, known) as Decision<E | PaperEvent>;
    },
  });
  const turnDown = define({
    type: `TurnDown${kind}Word`,
    description:
      'Another person, or the person who recorded it, rejects what was recorded from a signed paper, because the paper says something else.',
    fields: { ...recordFields, reason: described(reasonSchema, 'What is wrong with it.') },
    lookups: withEnterprise,
    allowed: [mayConfirmRecorded],
    // The person who recorded it may reject it too, for example after a mistake.
    rules: [isWaiting],
    // What can't be confirmed any more can still be rejected, so that it does not wait for ever.
    allowedWhenClosed: true,
    decide: ({ data: { wordId, enterpriseId, reason } }) =>
      accept({ type: 'WordTurnedDown', data: { wordId, enterpriseId, reason } }),
  });
  return [confirm, turnDown].map((definition: AnyCommandDefinition) => ({
    ...definition,
    onBehalfOf: enterpriseOfCommand,
  }));
}
