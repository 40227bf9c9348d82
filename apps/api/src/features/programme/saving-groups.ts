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
 * Each sum that some reader knows has to hide its own rest. That is the sum of a cluster, of all clusters, and of the
 * clusters that are withheld from the agency.
 */
export function keepShownActions(
  savings: readonly ActionSaving[],
  findCluster: (saving: ActionSaving) => string,
  own: readonly string[],
): ActionSaving[] {
  const byCluster = groupBy(savings, findCluster);
  const listWithheld = (firms: readonly string[]) => {
    const shownSums = chooseShownSums(byCluster, firms);
    return savings.filter((saving) => !shownSums.has(findCluster(saving)));
  };
  const shownIds = new Set(savings.map(({ actionId }) => actionId));
  const isShown = ({ actionId }: ActionSaving) => shownIds.has(actionId);
  // This choice is the same for all readers. Otherwise two answers could differ by one small part.
  for (const ofKnownSum of [...byCluster.values(), listWithheld([]), savings]) {
    const shownSums = chooseShownSums(
      groupBy(ofKnownSum, (saving) => (isShown(saving) ? saving.actionId : '')),
      [],
    );
    for (const { actionId } of ofKnownSum) if (!shownSums.has(actionId)) shownIds.delete(actionId);
  }
  for (const ofCluster of byCluster.values())
    if (!arePartsSafe(ofCluster, isShown, own)) for (const { actionId } of ofCluster) shownIds.delete(actionId);
  const isAllSafe = [listWithheld([]), listWithheld(own), savings].every((ofKnownSum) =>
    arePartsSafe(ofKnownSum, isShown, own),
  );
  return isAllSafe ? savings.filter(isShown) : [];
}

/** Whether a reader who knows the sum of these savings may also learn the shown ones, and so the rest. */
function arePartsSafe(
  savings: readonly ActionSaving[],
  isShown: (saving: ActionSaving) => boolean,
  own: readonly string[],
): boolean {
  const [shown, rest] = partition(savings, isShown);
  return shown.length === 0 || [shown, rest, ...groupByAction(shown).values()].every((part) => isSafe(part, own));
}

/** Lists the members with deeds in a joint action of at least three. */
export const listParticipants = (deeds: readonly ActionSaving[]): string[] =>
  [...groupByAction(deeds).values()].flatMap((ofAction) => {
    const members = [...groupBy(ofAction, ({ member }) => member)].filter(([, own]) => sumMinor(own) > 0);
    return isFew(members.length) ? [] : members.map(([member]) => member);
  });

const groupByAction = (savings: readonly ActionSaving[]) => groupBy(savings, ({ actionId }) => actionId);
