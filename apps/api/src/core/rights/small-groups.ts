// A total of one or two members gives their amounts away. So it is withheld from their competitors, even from those who
// see other totals as officers or as the owners of a consortium.
import { uniq } from 'es-toolkit';
import type { ResultLine } from '@jointly/indicators';
import type { ReadModels } from '@jointly/installation';
import { actionKinds, actionKindTable, isIdOf } from '@jointly/kernel';
import { facts } from '@jointly/read-models';
import { requireLatest } from '../queries/stopped-models';

/** With two members, each could calculate the other's part from its own. */
const minMembers = 3;

/** Whether a count is about one or two members. */
export const isFew = (members: number): boolean => members > 0 && members < minMembers;

/** Whether a total has at least three members, and at least two besides the reader's own enterprises. */
export const isLargeGroup = (members: readonly string[], own: readonly string[]): boolean =>
  members.length >= minMembers && members.filter((member) => !own.includes(member)).length > 1;

/** Whether a total of these members tells the reader too much about another member. */
export const exposesMember = (members: readonly string[], own: readonly string[]): boolean =>
  members.some((member) => !own.includes(member)) && !isLargeGroup(uniq(members), own);

const tradeKinds = actionKinds.filter((kind) => actionKindTable[kind].isTrade);

/** Whether this is the id of a joint action in which members buy, sell or use something. */
export const isTrade = (id: string): boolean => isIdOf(id, ...tradeKinds);

/** The members that have a bill or proceeds in these lines. */
export const listBilledIn = (lines: readonly ResultLine[]): string[] =>
  lines
    .filter(({ amounts }) =>
      [amounts.billed, amounts.earned, amounts.costTogether, amounts.incomeTogether].some(Boolean),
    )
    .flatMap(({ enterprise }) => enterprise ?? []);

/** The members whose bills or proceeds make up the totals of a joint action. */
export async function listBilledMembers(action: string, models: ReadModels): Promise<string[]> {
  await requireLatest([facts], models);
  return listBilledIn(await models.results.lines({ action }));
}

/** The members that a joint action has billed or, until then, those that have committed to it. */
export async function listTradingMembers(action: string, models: ReadModels): Promise<string[]> {
  const billedMembers = await listBilledMembers(action, models);
  if (billedMembers.length > 0) return billedMembers;
  const { members } = (await models.indicators.participation({ action })).figure;
  return members.filter(({ committed, tookPart }) => committed + tookPart > 0).map(({ enterpriseId }) => enterpriseId);
}
