// Finds the commands that `actionsOn` has no input for, such as those about one booking or about another member. They
// are listed only while they are possible, since the refusal for one part or member could reveal something about it.
import { flatMapAsync, mapAsync, memoize, uniq } from 'es-toolkit';
import { Seq } from 'immutable';
import { CorrectCluster, CorrectEntry, whoMayAsk } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { orThrow, streamId, type AnyCommandDefinition, type FutureState } from '@jointly/kernel';
import { fieldName } from '../../core/graphql/types/field-name';
import { refusalInState, refusalNow } from '../../core/queries/refusal';
import type { Viewer } from '../../core/rights/viewer';
import { findDueAt, listCommands, listMissingIds, statesAtDeadlines, type ViewerAction } from './actions-on';
import { hasAcceptedInput } from './input-search';
import type { CommandTarget, Ids } from './kind';
import { kindOf } from './kinds';
import { refusalOnceFilledIn } from './optional-fields';

const partsTried = 40;
/** So many members of the register are tried, after those that take part. */
const membersTried = 20;

/** Fields that can name any member, whether or not it takes part yet. */
export const memberFields = ['enterpriseId', 'to'];

/** The commands that all kinds have, each with the field that names the joint action. */
export const commonCommands = new Map<AnyCommandDefinition, string>([
  [CorrectEntry, 'id'],
  [CorrectCluster, 'actionId'],
]);

/** A person who records something about a member is assumed to have the member's signed paper. */
const signedPaper = { evidence: {} };

const isMembersOwn = memoize((definition: AnyCommandDefinition) => whoMayAsk(definition) === 'delegate');

/** The possible commands on a joint action that need further ids. */
export async function findFurtherActions(
  target: CommandTarget,
  ids: Ids,
  isWanted: (mutation: string) => boolean,
  viewer: Viewer,
  models: ReadModels,
): Promise<ViewerAction[]> {
  const { aggregate } = target;
  const { stream, state } = await models.load(streamId(aggregate.category, models.association, String(ids[target.id])));
  const listChoices = memoize((field: string) => findChoices(field, target, state as never, ids, viewer, models));
  const commands = listCommands(target)
    .filter(({ type, input }) => target.id in input.properties && isWanted(fieldName(type)))
    .filter((definition) => listMissingIds(definition, ids).length > 0)
    .filter((definition) => 'enterpriseId' in ids || !isMembersOwn(definition));
  return flatMapAsync(commands, async (definition) => {
    const isPossibleIn = async (moment: FutureState) => {
      const findRefusal = (input: Ids) =>
        refusalOnceFilledIn(definition, (tried) => refusalInState(tried, input, viewer, models, moment));
      const search = (input: Ids) => hasAcceptedInput({ definition, listChoices, findRefusal }, input);
      return (await mapAsync(listFirstInputs(definition, ids), search)).includes(true);
    };
    if (!(await isPossibleIn({ due: models.clock.now(), state }))) return [];
    const dueAt = await findDueAt(statesAtDeadlines(state as object, aggregate, stream), isPossibleIn);
    return [{ command: fieldName(definition.type), dueAt, refusal: null, dependsOn: [] }];
  });
}

/** A command that can name any party is tried without one, and with the given member. */
function listFirstInputs({ input }: AnyCommandDefinition, ids: Ids): Ids[] {
  const plainInput = { ...ids, ...signedPaper };
  const partyId = ids['enterpriseId'];
  return partyId && 'partyId' in input.properties ? [plainInput, { ...plainInput, partyId }] : [plainInput];
}

async function findChoices(
  field: string,
  { furtherParts }: CommandTarget,
  state: { readonly status: string },
  ids: Ids,
  viewer: Viewer,
  models: ReadModels,
): Promise<Ids[]> {
  const member = ids['enterpriseId'] as string | undefined;
  const parts = state.status === 'ABSENT' ? [] : (furtherParts?.[field]?.(state as never, member) ?? []);
  const members = memberFields.includes(field) ? await listSomeMembers(models) : [];
  const choices = uniq([...Seq(parts).take(partsTried), ...members]).map((part) =>
    typeof part === 'string' ? { [field]: part } : part,
  );
  if (member) return choices;
  // What the viewer can do for their own enterprise is listed only if that enterprise is given.
  const own: readonly unknown[] = await viewer.ownEnterprises();
  return choices.filter((choice) => !own.includes(choice['enterpriseId']));
}

async function listSomeMembers({ directory }: ReadModels): Promise<string[]> {
  const { entries } = await directory.enterprises({ first: membersTried }, { membership: 'MEMBER' });
  return entries.map(({ id }) => id);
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
