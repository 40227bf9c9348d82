import {
  accept,
  firstRefusal,
  described,
  indexBy,
  type AnyCommandDefinition,
  type Command,
  type Decision,
  type DomainEvent,
} from '@jointly/kernel';
import { mayConfirmRecorded, type MemberLookups, type PaperEvent, type UnconfirmedCommands } from '../authority';
import { getOrThrow } from '../framework/get-or-throw';
import { enterpriseOfCommand, withEnterprise } from '../framework/lookups';
import { noSuch } from '../framework/refusals';
import { enterpriseIdSchema, idSchema, objectionSchema, type FieldValues } from '../framework/schemas';
import type { commandsOn, ActionRule } from './commands-on';

/** Names of events and fields call a command that was recorded from a signed paper a "word". */
const recordFields = {
  wordId: described(idSchema, 'The record.'),
  enterpriseId: described(
    enterpriseIdSchema,
    'The enterprise on whose behalf this is done. A delegate needs its mandate.',
  ),
};
type OfRecord = FieldValues<typeof recordFields>;

interface HasUnconfirmedCommands {
  readonly status: string;
  readonly words: UnconfirmedCommands;
}

/**
 * Makes the commands by which another person decides on a member's command that a coordinator recorded from a signed
 * paper. Once confirmed, the command is decided as if it were sent now. `kind` is the stream's category with a capital
 * letter, `approval` is the kind's, `definitions` are the commands that can be recorded from a paper, and
 * `lookups` are the streams that their rules need.
 */
export function confirmationCommands<Action extends HasUnconfirmedCommands, E extends DomainEvent, Id extends string>(
  kind: string,
  approval: ReturnType<typeof commandsOn<Action, E, Id>>['approval'],
  definitions: readonly AnyCommandDefinition[],
  lookups: (
    command: Command<OfRecord & Readonly<Record<Id, string>>>,
  ) => ReturnType<typeof withEnterprise> = withEnterprise,
): readonly AnyCommandDefinition[] {
  const byType = indexBy(definitions, 'type');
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
  const commands = approval({
    fields: recordFields,
    lookups: withEnterprise,
    allowed: [mayConfirmRecorded],
    // The rules of the recorded command say whether it is still possible. If not, it can be rejected, so that it does
    // not wait for ever.
    allowedWhenClosed: true,
    findProposal: ({ words: unconfirmed }, { wordId, enterpriseId }) => {
      const record = unconfirmed.get(wordId);
      return record?.enterpriseId === enterpriseId ? { by: record.recordedBy } : noSuch('proposal');
    },
    approve: {
      type: `Confirm${kind}Word`,
      description:
        'Another person confirms what a coordinator recorded from a member’s signed paper. From then on it is binding.',
      lookups,
      // The recorded command is decided now, so it needs the streams that it would look up itself.
      lookupsOf: (action, association, data) =>
        Object.fromEntries(
          definitions.flatMap((definition) => Object.entries(definition.lookupsOf?.(action, association, data) ?? {})),
        ),
      rules: [isStillPossible],
      decide: (confirmation, action, known: MemberLookups) => {
        const [definition, command] = recordedCommand(action, confirmation);
        return definition.decide(command, action, known) as Decision<E | PaperEvent>;
      },
    },
    reject: {
      type: `TurnDown${kind}Word`,
      description:
        'Another person, or the person who recorded it, rejects what was recorded from a signed paper, because the paper says something else.',
      fields: { reason: objectionSchema },
      decide: ({ data: { wordId, enterpriseId, reason } }) =>
        accept({ type: 'WordTurnedDown', data: { wordId, enterpriseId, reason } }),
    },
  });
  return commands.map((definition: AnyCommandDefinition) => ({
    ...definition,
    onBehalfOf: enterpriseOfCommand,
  }));
}
