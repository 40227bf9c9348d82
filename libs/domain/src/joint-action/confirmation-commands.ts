// A member without a phone signs a form, such as an order for 200 kg, and a coordinator enters it. That command does not
// take effect at once. It waits in the joint action until a second person has compared it with the form, and confirms or
// rejects it. Events and fields call such a waiting command a "word", as in "the member gave its word".
import {
  accept,
  described,
  firstRefusal,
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

const wordFields = {
  wordId: described(idSchema, 'The record.'),
  enterpriseId: described(
    enterpriseIdSchema,
    'The enterprise on whose behalf this is done. A delegate needs its mandate.',
  ),
};
type WordIds = FieldValues<typeof wordFields>;

/** A joint action. `words` has the commands that wait, each with its input as `said`. */
interface ActionWithWords {
  readonly status: string;
  readonly words: UnconfirmedCommands;
}

/** Restores the command that waits, as if the confirming person sent it now, and finds its definition. */
function restoreCommand(
  definitions: readonly AnyCommandDefinition[],
  action: ActionWithWords,
  confirmation: Command<WordIds>,
) {
  const confirmed = getOrThrow(action.words, confirmation.data.wordId);
  const definition = definitions.find(({ type }) => type === confirmed.command);
  // Because of `confirmed`, the command's rules ask for neither a mandate of the sender nor the signed form.
  const data = { ...confirmed.said, confirmed } as unknown as Command['data'];
  return {
    definition: orThrow(definition, 'the definition of the waiting command'),
    command: { ...confirmation, data },
  };
}

/** Finds who entered the waiting command. That person can't confirm it. */
function findProposal({ words }: ActionWithWords, { wordId, enterpriseId }: WordIds) {
  const word = words.get(wordId);
  return word?.enterpriseId === enterpriseId ? { by: word.recordedBy } : noSuch('proposal');
}

/**
 * Makes the two commands of a kind of joint action that confirm and reject a waiting command.
 * @param kind the stream's category with a capital letter, such as "BulkPurchase"
 * @param approval the function of that name that `commandsOn` returned for the kind
 * @param definitions the commands that a coordinator can enter from a signed form
 * @param lookups the streams that their rules need
 */
export function confirmationCommands<Action extends ActionWithWords, E extends DomainEvent, Id extends string>(
  kind: string,
  approval: ReturnType<typeof commandsOn<Action, E, Id>>['approval'],
  definitions: readonly AnyCommandDefinition[],
  lookups: (
    command: Command<WordIds & Readonly<Record<Id, string>>>,
  ) => ReturnType<typeof withEnterprise> = withEnterprise,
): readonly AnyCommandDefinition[] {
  const meetsItsOwnRules: ActionRule<Action, WordIds, MemberLookups> = (action, confirmation, known) => {
    const { definition, command } = restoreCommand(definitions, action, confirmation);
    return firstRefusal(definition.policies, command, action, known);
  };
  const commands = approval({
    fields: wordFields,
    lookups: withEnterprise,
    allowed: [mayConfirmRecorded],
    // The waiting command's own rules decide whether it is possible after the joint action has ended. Rejecting it
    // is always possible, so that it does not wait for ever.
    allowedWhenClosed: true,
    findProposal,
    approve: {
      type: `Confirm${kind}Word`,
      description:
        'Another person confirms what a coordinator recorded from a member’s signed paper. From then on it is binding.',
      lookups,
      // The waiting command is decided now, so it needs the streams that it would look up itself.
      lookupsOf: (action, association, data) =>
        Object.fromEntries(
          definitions.flatMap((definition) => Object.entries(definition.lookupsOf?.(action, association, data) ?? {})),
        ),
      rules: [meetsItsOwnRules],
      decide: (confirmation, action, known: MemberLookups) => {
        const { definition, command } = restoreCommand(definitions, action, confirmation);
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
