// Finds the commands that a viewer can send in a joint action and that need a further id, such as that of a booking or
// of another member. Each is tried with sample ids, and is listed if one of them is accepted. Refusals are not listed,
// since they could reveal something about that booking or member.
import { flatMapAsync, mapAsync, memoize } from 'es-toolkit';
import { CorrectCluster, CorrectEntry, RecordPastUse, SetBasket, whoMayAsk } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { orThrow, streamId, type AnyCommandDefinition, type FutureState } from '@jointly/kernel';
import { fieldName } from '../../core/graphql/types/field-name';
import { draftCommand, refusalInState, refusalNow } from '../../core/queries/refusal';
import type { Viewer } from '../../core/rights/viewer';
import { answerKinds } from './phone-answers';
import { findDueAt, listCommands, listMissingIds, statesAtDeadlines, type ViewerAction } from './actions-on';
import { findChoices, narrowChoices } from './choices';
import { hasAcceptedInput } from './input-search';
import type { CommandTarget, Ids } from './kind';
import { kindOf } from './kinds';
import { refusalOnceFilledIn } from './optional-fields';

/** Mutations that send a command for each row of a list. They are possible if one row is. */
export const listMutations: readonly { readonly mutation: string; readonly definition: AnyCommandDefinition }[] = [
  { mutation: 'setBaskets', definition: SetBasket },
  { mutation: 'recordPastUses', definition: RecordPastUse },
  ...answerKinds.map(({ command }) => ({ mutation: 'recordPhoneOrders', definition: command })),
];

/** The commands that all kinds have, each with the field that names the joint action. */
export const commonCommands = new Map<AnyCommandDefinition, string>([
  [CorrectEntry, 'id'],
  [CorrectCluster, 'actionId'],
]);

/** A person who records something about a member is assumed to have the member's signed paper. */
const signedPaper = { evidence: {} };

const isOnlyForDelegates = memoize((definition: AnyCommandDefinition) => whoMayAsk(definition) === 'delegate');

/**
 * Lists these commands. `dueAt` is the first deadline after which a command is no longer possible.
 * @param target the joint action's aggregate, and in `id` the name of the field for its id, such as "purchaseId"
 * @param ids the ids that are known already, by their fields
 */
export async function findFurtherActions(
  target: CommandTarget,
  ids: Ids,
  isWanted: (mutation: string) => boolean,
  viewer: Viewer,
  models: ReadModels,
): Promise<ViewerAction[]> {
  const { aggregate } = target;
  const { stream, state } = await models.load(streamId(aggregate.category, models.association, String(ids[target.id])));
  const listAllChoices = memoize((field: string) => findChoices(field, target, state as never, ids, viewer, models));
  const now = models.clock.now();
  const candidates = listCandidates(target, ids)
    .filter(({ mutation, definition }) => isWanted(mutation) && target.id in definition.input.properties)
    .filter(({ definition }) => definition.stream(draftCommand(definition, ids, viewer, now)) === stream);
  return flatMapAsync(candidates, async ({ mutation, definition }) => {
    const listChoices = memoize(async (field: string) =>
      narrowChoices(await listAllChoices(field), definition, ids, viewer),
    );
    const isPossibleIn = async (moment: FutureState) => {
      const findRefusal = (input: Ids) =>
        refusalOnceFilledIn(definition, (tried) => refusalInState(tried, input, viewer, models, moment));
      const search = (input: Ids) => hasAcceptedInput({ definition, listChoices, findRefusal }, input);
      return (await mapAsync(listFirstInputs(definition, ids), search)).includes(true);
    };
    if (!(await isPossibleIn({ due: now, state }))) return [];
    const dueAt = await findDueAt(statesAtDeadlines(state as object, aggregate, stream), isPossibleIn);
    return [{ command: mutation, dueAt, refusal: null, dependsOn: [] }];
  });
}

/** The mutations to search for, each with the command whose rules decide it. */
function listCandidates(target: CommandTarget, ids: Ids) {
  const singleCommands = listCommands(target)
    .filter((definition) => listMissingIds(definition, ids).length > 0)
    .filter((definition) => 'enterpriseId' in ids || !isOnlyForDelegates(definition))
    .map((definition) => ({ mutation: fieldName(definition.type), definition }));
  return [...singleCommands, ...listMutations];
}

/** A command that can name any party is tried without one, and with the given member. */
function listFirstInputs({ input }: AnyCommandDefinition, ids: Ids): Ids[] {
  const plainInput = { ...ids, ...signedPaper };
  const partyId = ids['enterpriseId'];
  return partyId && 'partyId' in input.properties ? [plainInput, { ...plainInput, partyId }] : [plainInput];
}

/** Those of `commonCommands` that the viewer may send now. */
export const findCommonActions = (id: string, viewer: Viewer, models: ReadModels): Promise<ViewerAction[]> =>
  flatMapAsync([...commonCommands], async ([definition, idField]) => {
    const { state } = await models.load<Ids>(streamId(mainCategoryOf(id), models.association, id));
    // The present cluster stands in for the new one, and any title for the new title.
    const input = { [idField]: id, clusterId: state['clusterId'], title: id };
    const refusal = await refusalNow(definition, input, viewer, models);
    return refusal ? [] : [{ command: fieldName(definition.type), dueAt: null, refusal: null, dependsOn: [] }];
  });

const mainCategoryOf = (id: string) =>
  orThrow(kindOf(id).targets[0], 'the main aggregate of a kind').aggregate.category;
