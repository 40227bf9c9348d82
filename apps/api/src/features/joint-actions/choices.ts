// Chooses the parts and members with which `viewerActions` tries a command.
import { partition } from 'es-toolkit';
import type { ReadModels } from '@jointly/installation';
import { groupBy, idsOf, type AnyCommandDefinition } from '@jointly/kernel';
import { wholeList } from '@jointly/read-models';
import type { Viewer } from '../../core/rights/viewer';
import type { CommandTarget, Ids } from './kind';

/** Fields that can name any enterprise, whether or not it takes part yet. */
export const memberFields = ['enterpriseId', 'fromEnterpriseId', 'to'];

/** One is not enough, since the viewer may once have acted for it. */
const membersPerGroup = 3;

/** Lists the ways to fill in a field. One way may fill in several fields. */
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
 * A command that names the viewer's own enterprise is listed only if that enterprise is given. A command that names
 * only a part, such as a guarantee, is listed whoever's part it is. The viewer's own parts are then tried last.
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
