import {
  accept,
  described,
  firstRefusal,
  indexBy,
  orThrow,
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
type RecordIds = FieldValues<typeof recordFields>;

/** A joint action. `words` has the recorded commands that wait for confirmation, each with its input as `said`. */
interface HasUnconfirmedCommands {
  readonly status: string;
  readonly words: UnconfirmedCommands;
}

/**
 * Makes the commands by which another person decides on a member's command that a coordinator recorded from a signed
 * paper. Once confirmed, the command is decided as if it were sent now.
 * @param kind the stream's category with a capital letter, such as "BulkPurchase"
 * @param approval the function of that name that `commandsOn` returned for the kind
 * @param definitions the commands that can be recorded from a paper
 * @param lookups the streams that their rules need
 */
export function confirmationCommands<Action extends HasUnconfirmedCommands, E extends DomainEvent, Id extends string>(
  kind: string,
  approval: ReturnType<typeof commandsOn<Action, E, Id>>['approval'],
  definitions: readonly AnyCommandDefinition[],
  lookups: (
    command: Command<RecordIds & Readonly<Record<Id, string>>>,
  ) => ReturnType<typeof withEnterprise> = withEnterprise,
): readonly AnyCommandDefinition[] {
  const definitionsByType = indexBy(definitions, 'type');
  /** Restores the command that was recorded, as if the confirming person sent it. */
  function restoreCommand({ words: waitingRecords }: Action, confirmation: Command<RecordIds>) {
    const confirmed = getOrThrow(waitingRecords, confirmation.data.wordId);
    // Because of `confirmed`, the command's rules ask for neither a mandate of the actor nor the paper.
    const data = { ...confirmed.said, confirmed } as unknown as Command['data'];
    const definition = orThrow(definitionsByType.get(confirmed.command), 'the definition of the recorded command');
    return { definition, command: { ...confirmation, data } };
  }
  const isStillPossible: ActionRule<Action, RecordIds, MemberLookups> = (action, confirmation, known) => {
    const { definition, command } = restoreCommand(action, confirmation);
    return firstRefusal(definition.policies, command, action, known);
  };
  const commands = approval({
    fields: recordFields,
    lookups: withEnterprise,
    allowed: [mayConfirmRecorded],
    // The recorded command's own rules decide whether it is possible after the joint action has ended. Rejecting the
    // record is always possible, so that it does not wait for ever.
    allowedWhenClosed: true,
    findProposal: ({ words: waitingRecords }, { wordId, enterpriseId }) => {
      const record = waitingRecords.get(wordId);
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
        const { definition, command } = restoreCommand(action, confirmation);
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
