// Links a new joint action with the member's suggestion that it was opened from. The suggestion keeps its answers. So
// if that action is called off, a coordinator can open another from it.
import type { Static } from '@sinclair/typebox';
import {
  accept,
  defineCommand,
  inputRefusal,
  lookUpFurther,
  orThrow,
  type Command,
  type Policy,
  parseStreamId,
  type StreamId,
} from '@jointly/kernel';
import { roleRefusal, type AssociationLookups } from '../authority';
import { defineProcessManager } from '../framework/process-manager';
import { idSchema, objectSchema } from '../framework/schemas';
import { systemOnly } from '../framework/system-only';
import { titledStream } from '../parties/entry/texts';
import type { SuggestionEvent } from './events';
import { refusal } from './refusals';
import { noSuchSuggestion } from './rules';
import { suggestionsStream, type Suggestion, type SuggestionsState } from './state';

/** What the states of purchases, sales, machines and campaigns say about their end. */
export interface ActionEnd {
  readonly status: string;
  readonly commissionedAt?: string;
  readonly ended?: { readonly reason?: string };
}

/** Whether a joint action ended without taking place. */
export function hasFallenThrough({ status, commissionedAt, ended }: ActionEnd): boolean {
  const isCancelledCampaign = status === 'ENDED' && ended?.reason !== undefined;
  const isUnusedMachine = status === 'RETIRED' && commissionedAt === undefined;
  return status === 'CANCELLED' || status === 'FAILED' || isCancelledCampaign || isUnusedMachine;
}

function lookUp<State>(known: AssociationLookups, stream: StreamId | undefined): State {
  const { found } = lookUpFurther<State>(known, { found: orThrow(stream, 'the name of the stream') });
  return orThrow(found, 'the loaded stream').state;
}

/** Refuses a further joint action unless all earlier ones have fallen through. */
function secondOpeningRefusal(
  { actionIds = [] }: Suggestion,
  { association }: Command<unknown>,
  known: AssociationLookups,
) {
  const actions = actionIds.map((id) => lookUp<ActionEnd>(known, titledStream({ association, data: { id } })));
  return actions.every(hasFallenThrough)
    ? undefined
    : refusal('ALREADY_DECIDED', { status: 'opened', field: 'suggestionId' });
}

/** `book` is set for a consortium's joint action, and `purchaseId` for the correction of a purchase. */
type Opening = Partial<Record<'suggestionId' | 'book' | 'purchaseId', string>>;

/** The rule of every command that takes `suggestionField`. */
export function fitsSuggestion(
  kind: Suggestion['kind'],
): Policy<Opening, { readonly status: string }, AssociationLookups> {
  return (command, { status }, known) => {
    const { suggestionId, book, purchaseId } = command.data;
    if (suggestionId === undefined) return undefined;
    if (book ?? purchaseId) return inputRefusal('suggestionId', 'is only for a new joint action of the association');
    const isRepeated = status !== 'ABSENT';
    if (isRepeated) return undefined;
    const { suggestions } = lookUp<SuggestionsState>(known, suggestionsStream(command.association));
    const suggestion = suggestions.get(suggestionId);
    if (!suggestion || suggestion.isClosed) return noSuchSuggestion;
    if (suggestion.kind !== kind) return inputRefusal('suggestionId', `must name a suggestion of the kind ${kind}`);
    return (
      roleRefusal(known.association.state, command, ['COORDINATOR'], undefined, [suggestion.clusterId]) ??
      secondOpeningRefusal(suggestion, command, known)
    );
  };
}

const link = objectSchema({ suggestionId: idSchema, actionId: idSchema });

export const MarkSuggestionOpened = defineCommand<
  Static<typeof link>,
  SuggestionsState,
  Record<never, never>,
  SuggestionEvent
>({
  type: 'MarkSuggestionOpened',
  description: 'The system closes a suggestion, since a joint action was opened from it.',
  stream: ({ association }) => suggestionsStream(association),
  input: link,
  policies: [systemOnly],
  decide({ data }, { suggestions }) {
    const suggestion = suggestions.get(data.suggestionId);
    const isNew = suggestion && !suggestion.actionIds?.includes(data.actionId);
    return isNew ? accept({ type: 'SuggestionOpened', data }) : accept();
  },
});

const openingEvents = ['BulkPurchaseOpened', 'JointSaleOpened', 'AssetRegistered', 'CampaignOpened'];

export const openingProcess = defineProcessManager('opened-suggestions', {}, ({ type, stream, data }) => {
  const { suggestionId } = data as Opening;
  if (!suggestionId || !openingEvents.includes(type)) return [];
  return [{ type: MarkSuggestionOpened.type, data: { suggestionId, actionId: parseStreamId(stream).id } }];
});
