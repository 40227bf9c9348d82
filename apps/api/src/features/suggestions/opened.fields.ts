// In a suggestion, a member asks who else wants something. It is "opened" once officers start a joint action for it.
// These fields say what became of the suggestions that the viewer answered. An `Interest` is one member's answer
// together with that joint action. The member's ordinary tasks say when it is asked to act.
import { Type, type Static } from '@sinclair/typebox';
import { flatMapAsync, once } from 'es-toolkit';
import {
  enterpriseIdSchema,
  hasFallenThrough,
  idSchema,
  suggestionDays,
  titledStream,
  unitPriceSchema,
  type ActionEnd,
  requireExisting,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { daysBefore, described, enumSchema, moneySchema, optional, orThrow, quantitySchema } from '@jointly/kernel';
import { defineDocument, suggestionShape, wholeList, type SuggestionDocument } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { loadPurchase } from '../../core/queries/states';
import type { Viewer } from '../../core/rights/viewer';
import type { ToDo } from '../joint-actions/tasks';
import { toDo } from '../joint-actions/to-do.queries';
import { findGivenAnswer } from './given-answer';
import { proposeAnswer, type Interest } from './proposed-answer';
import { requireSuggestion, seesSuggestions, suggestionModels } from './sight';

const openedShape = defineDocument('OpenedSuggestion', 'A suggestion’s joint action, with the viewer’s next step.', {
  suggestionId: described(idSchema, 'What a member asked. Null if it was closed, and is now hidden from the viewer.'),
  actionId: described(idSchema, 'The joint action, which has the terms.'),
  enterpriseId: optional(enterpriseIdSchema, 'The member that answered. Null if the viewer can open it again.'),
  status: enumSchema('OpenedSuggestionStatus', 'Whether a member can act on its answer.', {
    PREPARING: 'Officers still have to complete or approve the terms.',
    READY: 'The member can send `command`.',
    SENT: 'The member has sent `command`, with `quantity` or, for a pledge, `maximumTotal`.',
    CALLED_OFF: 'The joint action failed or was cancelled. The answers are kept for another one.',
  }),
  command: optional(Type.String(), '"registerDemand", "makeCommitment", "promiseToSell" or "pledge".'),
  quantity: optional(quantitySchema, 'The member’s quantity. Null if it does not fit the terms: ask for a new one.'),
  maximumLandedUnitPrice: optional(unitPriceSchema, 'The price to send with `makeCommitment`.'),
  maximumTotal: optional(
    moneySchema,
    'The most that an order costs, with fee and tax, rounded up to a whole amount. For a fair, an equal share of the target to pledge.',
  ),
});
type Opened = Static<typeof openedShape>;

const answerCommands = ['registerDemand', 'makeCommitment', 'promiseToSell', 'pledge'];

async function loadActionState(id: string, { association, load }: ReadModels): Promise<ActionEnd> {
  const stream = orThrow(titledStream({ association, data: { id } }), 'the stream of a joint action');
  return (await load<ActionEnd>(stream)).state;
}

async function mayOpen(viewer: Viewer, suggestion: SuggestionDocument, models: ReadModels): Promise<boolean> {
  const { status, clusterId, actionId } = suggestion;
  if (status === 'CLOSED' || !viewer.officersAs(['COORDINATOR'], [clusterId]).includes(viewer.person)) return false;
  return !actionId || hasFallenThrough(await loadActionState(actionId, models));
}

/** Whether no member has been asked yet. A sale asks as soon as it is opened. */
async function isInPreparation({ actionId, suggestion: { kind } }: Interest, models: ReadModels): Promise<boolean> {
  if (kind === 'SALE') return false;
  if (kind === 'PURCHASE') return requireExisting(await loadPurchase(actionId, models)).invitations.isEmpty();
  const { commissionedAt, ended } = await loadActionState(actionId, models);
  return !commissionedAt && !ended && (await models.fundings.ofAction(actionId)).length === 0;
}

/**
 * Whether the member has sent this command before, and is asked for it again. It then gets no ready-made answer, since
 * it has to see what changed. That answer would also drop the limits of its earlier request.
 */
async function isAskedAgain({ actionId, suggestion, answer }: Interest, command: string, models: ReadModels) {
  if (suggestion.kind !== 'PURCHASE') return false;
  const { demands, commitments } = requireExisting(await loadPurchase(actionId, models));
  return (command === 'registerDemand' ? demands : commitments).has(answer.enterpriseId);
}

async function describeInterest(
  interest: Interest,
  tasks: readonly ToDo[],
  viewer: Viewer,
  models: ReadModels,
): Promise<Opened[]> {
  const {
    actionId,
    suggestion,
    answer: { enterpriseId },
  } = interest;
  const ids = { suggestionId: suggestion.id, actionId, enterpriseId };
  const ownTasks = tasks.filter((task) => task.subjectId === actionId && task.enterpriseId === enterpriseId);
  const command = answerCommands.find((name) => ownTasks.some((task) => task.command === name));
  if (command && (await isAskedAgain(interest, command, models))) return [];
  if (command) return [{ ...ids, status: 'READY', command, ...(await proposeAnswer(interest, viewer, models)) }];
  const isCalledOff = hasFallenThrough(await loadActionState(actionId, models));
  const given = !isCalledOff && (await findGivenAnswer(interest, models));
  if (given) return [{ ...ids, status: 'SENT', ...given }];
  if (suggestion.status === 'CLOSED' || suggestion.expiresAt <= models.clock.now()) return [];
  if (isCalledOff) return [{ ...ids, status: 'CALLED_OFF' }];
  return (await isInPreparation(interest, models)) ? [{ ...ids, status: 'PREPARING' }] : [];
}

export const openedSuggestions = defineField('Query', 'openedSuggestions', {
  description:
    'The opened suggestions of the last 60 days that the viewer’s enterprises answered, until they decline or the action is carried out. Coordinators also get those that they can open again.',
  type: [openedShape],
  cost: 1_000,
  waitsFor: [...suggestionModels, ...toDo.waitsFor],
  async answer(viewer, _args, models): Promise<Opened[]> {
    if (!(await seesSuggestions(viewer, models))) return [];
    const own = await viewer.ownEnterprises();
    const loadTasks = once(() => toDo.answer(viewer, {}, models));
    const recent = await models.suggestions.opened(daysBefore(models.clock.now(), suggestionDays));
    return flatMapAsync(recent, async (suggestion): Promise<Opened[]> => {
      const actionId = orThrow(suggestion.actionId, 'the joint action of an opened suggestion');
      if (await mayOpen(viewer, suggestion, models))
        return [{ suggestionId: suggestion.id, actionId, status: 'CALLED_OFF' }];
      const { entries } = await models.suggestions.answers(suggestion.id, wholeList, own);
      return flatMapAsync(entries, async (answer) =>
        describeInterest({ actionId, suggestion, answer }, await loadTasks(), viewer, models),
      );
    });
  },
});

export const wasCalledOff = defineField(suggestionShape, 'wasCalledOff', {
  description: 'Whether its latest joint action failed or was cancelled.',
  type: Type.Boolean(),
  waitsFor: suggestionModels,
  async answer(_viewer, { id }, models) {
    const { actionId } = await requireSuggestion(id, models);
    return actionId ? hasFallenThrough(await loadActionState(actionId, models)) : false;
  },
});

export const viewerMayOpen = defineField(suggestionShape, 'viewerMayOpen', {
  description: 'Whether the viewer can open a joint action with this `suggestionId`.',
  type: Type.Boolean(),
  waitsFor: suggestionModels,
  async answer(viewer, { id }, models) {
    const suggestion = await requireSuggestion(id, models);
    const isRecent = suggestion.expiresAt > daysBefore(models.clock.now(), suggestionDays);
    return isRecent && mayOpen(viewer, suggestion, models);
  },
});
