// Computes the group's figures for one finished quarter, as every member may know them. Members are competitors, so
// joint actions that would reveal one member's part are left out. The figures are those known at the quarter's end.
// They never change, so nobody learns anything by subtracting two readings.
import { partition, uniq } from 'es-toolkit';
import { addUpResults, type Period } from '@jointly/indicators';
import type { ReadModels } from '@jointly/installation';
import { groupBy, money, sumMinor, type Currency, type Instant, type Money } from '@jointly/kernel';
import { facts } from '@jointly/read-models';
import { requireAssociation } from '../../core/queries/states';
import { readClusterFinder, readRecordedSavings } from './recorded-savings';
import {
  keepShownActions,
  listParticipants,
  listSavers,
  listSavings,
  type ActionSaving,
  type Measure,
} from './saving-groups';

interface GroupQuestion {
  readonly quarter: Period;
  /** The start of the first of the quarters that are added up. */
  readonly startsAt: Instant;
  /** The reader's firms, whose figures the reader knows and could subtract. */
  readonly own: readonly string[];
}

/** What a joint action added to a measure in a quarter, and whether members may know that. */
export interface ActionSum {
  readonly actionId: string;
  readonly minor: number;
  readonly isShown: boolean;
}

/** Each sum covers at least three members. That is safe for any reader with one firm, so these share a cached answer. */
const unlessSingle = (own: readonly string[]): readonly string[] => (own.length > 1 ? own : []);

/** Once an event follows the quarter, no further one can change it. A constant version then keeps a cached answer. */
async function findCacheVersion({ until }: Period, models: ReadModels) {
  const { asOf: lastEventAt } = await models.indicators.time();
  return lastEventAt > until ? 'past' : undefined;
}

async function findShownIds(
  savings: readonly ActionSaving[],
  quarter: Period,
  own: readonly string[],
  models: ReadModels,
) {
  const findCluster = await readClusterFinder(quarter.until, models);
  return new Set(keepShownActions(savings, findCluster, own).map(({ actionId }) => actionId));
}

export async function readActionSums(
  quarter: Period,
  measure: Measure,
  ownFirms: readonly string[],
  models: ReadModels,
) {
  const own = unlessSingle(ownFirms);
  async function calculate(): Promise<ActionSum[]> {
    const savings = await readRecordedSavings(quarter, models, measure);
    const shownIds = await findShownIds(savings, quarter, own, models);
    return [...groupBy(savings, ({ actionId }) => actionId)].map(([actionId, ofAction]) => ({
      actionId,
      minor: sumMinor(ofAction),
      isShown: shownIds.has(actionId),
    }));
  }
  const question = `actionSums ${measure} ${quarter.from} ${own.join()}`;
  return models.cache.answer(facts.name, question, calculate, await findCacheVersion(quarter, models));
}

/**
 * Without a hidden loss, the sum would be too high. With it, subtraction would reveal one member's default. So such a
 * sum is withheld, and looks like one that has nothing to show. So is a loss beside a hidden gain, since it may be only
 * the correction of that gain.
 */
export function addUpShown(sums: readonly ActionSum[], currency: Currency): Money | null {
  const [shown, leftOut] = partition(sums, ({ isShown }) => isShown);
  const minor = sumMinor(shown);
  const hidden = sumMinor(leftOut);
  const isMisleading = hidden < 0 || (hidden > 0 && minor < 0);
  return minor === 0 || isMisleading ? null : money(minor, currency);
}

/**
 * Returns the proven savings (`saved`), the estimated ones (`softSaved`), the members that did something, and the share
 * of due commitments that were `kept`. Amounts are in minor units.
 */
async function calculateQuarter({ quarter, startsAt, own }: GroupQuestion, models: ReadModels) {
  const { currency } = await requireAssociation(models);
  async function readMeasure(measure: Measure) {
    const sums = await readActionSums(quarter, measure, own, models);
    const shownIds = new Set(sums.filter(({ isShown }) => isShown).map(({ actionId }) => actionId));
    const earlier = await readRecordedSavings(quarter, models, measure, startsAt);
    return { sums, hasEarlierActions: listSavers(earlier.filter(({ actionId }) => shownIds.has(actionId))).length > 0 };
  }
  const lines = await models.results.lines({}, { period: quarter, asOf: quarter.until, judgedAt: quarter.until });
  const idsWithCommitments = await findShownIds(listSavings(lines, currency, 'due'), quarter, own, models);
  const shownLines = lines.filter(({ action }) => idsWithCommitments.has(action.id));
  return {
    saved: await readMeasure('saved'),
    softSaved: await readMeasure('softSaved'),
    participants: uniq(listParticipants(await readRecordedSavings(quarter, models, 'deeds'))),
    kept: addUpResults(shownLines, currency).kept,
  };
}

export async function readGroupQuarter({ quarter, startsAt, own: ownFirms }: GroupQuestion, models: ReadModels) {
  const own = unlessSingle(ownFirms);
  const version = await findCacheVersion(quarter, models);
  const question = `groupQuarter ${quarter.from} ${startsAt} ${own.join()}`;
  return models.cache.answer(facts.name, question, () => calculateQuarter({ quarter, startsAt, own }, models), version);
}
