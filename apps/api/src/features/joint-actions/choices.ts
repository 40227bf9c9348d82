// The field `viewerActions` finds out what a person can do in a joint action by trying its commands. Many commands need
// the id of a member or of a part, such as a booking. This file chooses the ids to try.
import { partition } from 'es-toolkit';
import type { ReadModels } from '@jointly/installation';
import { groupBy, idsOf, type AnyCommandDefinition } from '@jointly/kernel';
import { wholeList } from '@jointly/read-models';
import type { Viewer } from '../../core/rights/viewer';
import type { CommandTarget, Ids } from './kind';

/** Fields that can name any enterprise, whether or not it takes part yet. */
export const memberFields = ['enterpriseId', 'fromEnterpriseId', 'to'];

/** One is not enough: a command may be refused for a member only because the viewer once acted for that member. */
const membersPerGroup = 3;

/**
 * Lists the values to try in a field, such as `[{ costId: 'cost_1' }, { costId: 'cost_2' }]`. One choice may fill in
 * several fields.
 * @param state the state of the joint action
 * @param ids the ids that are known already
 */
export async function findChoices(
  field: string,
  target: CommandTarget,
  state: { readonly status: string },
  ids: Ids,
  viewer: Viewer,
  models: ReadModels,
): Promise<Ids[]> {
  if (state.status === 'ABSENT') return [];
  const member = ids['enterpriseId'] as string | undefined;
  const parts = memberFields.includes(field)
    ? await sampleMembers(target, state, await viewer.ownEnterprises(), models)
    : (target.furtherParts?.[field]?.(state as never, member) ?? []);
  return [...parts].map((part) => (typeof part === 'string' ? { [field]: part } : part));
}

/**
 * Deals with the choices about the viewer's own enterprises, unless `ids` names an enterprise. They are dropped if the
 * command takes an `enterpriseId`. If it names only a part, such as a guarantee, they are tried last.
 */
export async function narrowChoices(
  choices: readonly Ids[],
  { input }: AnyCommandDefinition,
  ids: Ids,
  viewer: Viewer,
): Promise<readonly Ids[]> {
  if (ids['enterpriseId']) return choices;
  const own: readonly unknown[] = await viewer.ownEnterprises();
  const [ownChoices, otherChoices] = partition(choices, (choice) => own.includes(choice['enterpriseId']));
  return 'enterpriseId' in input.properties ? otherChoices : [...otherChoices, ...ownChoices];
}

/** Divides the whole register into groups that the rules treat alike, and takes a few enterprises from each. */
async function sampleMembers(
  { memberTraits }: CommandTarget,
  state: object,
  own: readonly unknown[],
  { directory }: ReadModels,
): Promise<string[]> {
  const { entries } = await directory.enterprises(wholeList);
  const traitsOf = memberTraits?.(state as never);
  const groups = groupBy(entries, ({ id, membership, kind }) =>
    [membership === 'MEMBER', kind === 'CONSORTIUM', own.includes(id), traitsOf?.(id)].join(),
  );
  return [...groups.values()].flatMap((group) => idsOf(group.slice(0, membersPerGroup)));
}
