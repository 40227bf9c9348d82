// Decides which sums of savings can be shown without giving one member's saving away.
import { partition, sortBy, sumBy } from 'es-toolkit';
import { addUpResults, type ResultLine } from '@jointly/indicators';
import { groupBy, sumMinor, type Currency } from '@jointly/kernel';
import { isFew, isLargeGroup } from '../../core/rights/small-groups';

export interface Saving {
  /** Empty for the association's own gain or loss. */
  readonly member: string;
  readonly minor: number;
}

export interface ActionSaving extends Saving {
  readonly actionId: string;
}

/**
 * What is added up: proven savings, estimated savings, how often members took part (`deeds`), or how many commitments
 * were `due`. The two counts are protected like savings, and are kept in `minor` too.
 */
export type Measure = 'saved' | 'softSaved' | 'deeds' | 'due';

/** Adds up the measure for each member in each joint action. The association's own part has the member ''. */
export const listSavings = (lines: readonly ResultLine[], currency: Currency, measure: Measure): ActionSaving[] =>
  [...groupBy(lines, ({ action }) => action.id)].flatMap(([actionId, actionLines]) =>
    [...groupBy(actionLines, ({ enterprise }) => enterprise ?? '')].map(([member, own]) => ({
      actionId,
      member,
      minor:
        measure === 'saved'
          ? addUpResults(own, currency).saved.minor
          : sumBy(own, ({ amounts }) => amounts[measure] ?? 0),
    })),
  );

/** Lists those with a part in the sum. A member whose savings add up to zero hides nobody else in it. */
export const listSavers = (savings: readonly Saving[]): string[] =>
  [...groupBy(savings, ({ member }) => member)].filter(([, parts]) => sumMinor(parts) !== 0).map(([member]) => member);

/**
 * Adds savings up. Returns null if fewer than three members have a part in the sum.
 * @param own the reader's enterprises, whose savings the reader could subtract
 */
export function sumOfLargeGroup(savings: readonly Saving[], own: readonly string[]): number | null {
  const members = listSavers(savings).filter((member) => member !== '');
  return isLargeGroup(members, own) ? sumMinor(savings) : null;
}

/** Whether a reader may learn the sum of these savings: it has nobody's part, or that of a large group. */
const isSafe = (savings: readonly Saving[], own: readonly string[]): boolean =>
  listSavers(savings).length === 0 || sumOfLargeGroup(savings, own) !== null;

/**
 * Returns the sums of the clusters that can be shown beside the sum of all. A reader can subtract the shown sums from
 * that. So the smallest clusters are withheld too, until the rest is nothing or belongs to three members.
 * `keepShownActions` applies the same rule to the joint actions of one cluster.
 * @param savingsByCluster has the savings outside of any cluster under the empty key
 */
export function chooseShownSums(savingsByCluster: ReadonlyMap<string, readonly Saving[]>, own: readonly string[]) {
  const shownSums = new Map<string, number>();
  for (const [clusterId, savings] of sortBy(
    [...savingsByCluster],
    [([, all]) => listSavers(all).length, ([id]) => id],
  )) {
    const sum = sumOfLargeGroup(savings, own);
    if (clusterId !== '' && sum !== null) shownSums.set(clusterId, sum);
  }
  for (const smallestClusterId of shownSums.keys()) {
    const rest = [...savingsByCluster].flatMap(([clusterId, savings]) => (shownSums.has(clusterId) ? [] : savings));
    if (isSafe(rest, own)) break;
    shownSums.delete(smallestClusterId);
  }
  return shownSums;
}

/**
 * Leaves out the joint actions of one or two members, and as many others as it takes to hide them. Of three actions with
 * 2, 3 and 8 members, only the last is kept: with the second one too, subtraction from the total would reveal the first.
 * Some readers know the total of each cluster and that of all clusters, so each of these has to hide its rest.
 */
export function keepShownActions(
  savings: readonly ActionSaving[],
  findCluster: (saving: ActionSaving) => string,
  own: readonly string[],
): ActionSaving[] {
  const clusters = [...groupBy(savings, findCluster).values()];
  // The choice is the same for all readers. Otherwise two answers could differ by one small part.
  const candidates = new Set(
    clusters.flatMap((ofCluster) => [...chooseShownSums(groupByAction(ofCluster), []).keys()]),
  );
  const byCandidate = groupBy(savings, ({ actionId }) => (candidates.has(actionId) ? actionId : ''));
  const shownSums = chooseShownSums(byCandidate, []);
  const isChosen = ({ actionId }: ActionSaving) => shownSums.has(actionId);
  const shown = clusters.flatMap((ofCluster) => keepIfSafe(ofCluster, isChosen, own));
  const shownIds = new Set(shown.map(({ actionId }) => actionId));
  return keepIfSafe(savings, ({ actionId }) => shownIds.has(actionId), own);
}

/** Returns the chosen savings, or none if the reader could learn too much from them or from the rest. */
function keepIfSafe(
  savings: readonly ActionSaving[],
  isChosen: (saving: ActionSaving) => boolean,
  own: readonly string[],
): ActionSaving[] {
  const [shown, rest] = partition(savings, isChosen);
  return [shown, rest, ...groupByAction(shown).values()].every((part) => isSafe(part, own)) ? shown : [];
}

/** Lists the members with deeds in a joint action of at least three. */
export const listParticipants = (deeds: readonly ActionSaving[]): string[] =>
  [...groupByAction(deeds).values()].flatMap((ofAction) => {
    const members = [...groupBy(ofAction, ({ member }) => member)].filter(([, own]) => sumMinor(own) > 0);
    return isFew(members.length) ? [] : members.map(([member]) => member);
  });

const groupByAction = (savings: readonly ActionSaving[]) => groupBy(savings, ({ actionId }) => actionId);
