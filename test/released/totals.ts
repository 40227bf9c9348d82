import { join } from 'node:path';
import { openSqliteFeed } from '@jointly/event-store';
import { foldFacts, folds, participation, savings } from '@jointly/indicators';
import { allEvents } from '@jointly/domain';
import { EventRegistry, platform, type AssociationId, type Fact, type Instant } from '@jointly/kernel';
import { openReadModel, rebuildProjections } from '@jointly/projections';
import { facts, IndicatorQueries, Reader } from '@jointly/read-models';
import { freshDirectory } from '../support/harness/spawned-server';

/**
 * Calculates participation and savings in two ways that have to agree: from the running totals, and from every single
 * fact. It does so for the present, and for 25 past moments that are spread evenly over the facts.
 */
export async function figuresOfAll(dataDirectory: string): Promise<{ byTotals: unknown[]; byFacts: unknown[] }> {
  const feed = openSqliteFeed(join(dataDirectory, 'log'));
  const directory = freshDirectory();
  const registry = new EventRegistry(allEvents);
  // Written often, as a server does it: the totals change step by step.
  await rebuildProjections({ feed, registry, directory, projections: [facts], batchSize: 5, heldDocuments: 0 });
  await feed.close();
  const database = openReadModel(directory, facts);

  const comparisons: { byTotals: unknown; byFacts: unknown }[] = [];
  for (const { key } of await database.selectFrom('times').select('key').where('key', '!=', platform).execute()) {
    const association = key as AssociationId;
    const indicators = new IndicatorQueries(new Reader(facts, database, association));
    comparisons.push({
      byTotals: [(await indicators.participation()).figure, (await indicators.savings()).figure],
      byFacts: await calculateFromStoredParts(indicators),
    });
    comparisons.push(...(await compareAtPastMoments(indicators)));
  }
  await database.destroy();
  return { byTotals: comparisons.map(({ byTotals }) => byTotals), byFacts: comparisons.map(({ byFacts }) => byFacts) };
}

export async function expectSoundTotals(dataDirectory: string): Promise<void> {
  const { byTotals, byFacts } = await figuresOfAll(dataDirectory);
  expect(byTotals.length).toBeGreaterThan(moments);
  expect(byTotals).toEqual(byFacts);
}

async function calculateFromStoredParts(indicators: IndicatorQueries) {
  const { asOf } = await indicators.time();
  return [
    participation.view(await indicators.state('participation', {}), asOf),
    savings.view(await indicators.state('savings', {}), asOf),
  ];
}

const moments = 25;

async function compareAtPastMoments(indicators: IndicatorQueries) {
  const recordedFacts: (Fact & { readonly recordedAt: Instant })[] = [];
  for await (const page of indicators.facts()) recordedFacts.push(...page);
  const times = Array.from(
    { length: moments },
    (_, n) => recordedFacts[Math.floor((recordedFacts.length * n) / moments)]?.recordedAt,
  );
  const existingTimes = times.filter((time) => time !== undefined);
  const figures = await indicators.overTime({}, existingTimes);
  return figures.map(({ asOf, participation: taking, savings: saved }) => {
    const known = recordedFacts.filter(({ recordedAt }) => recordedAt <= asOf);
    return {
      byTotals: [inOrderOfReasons(taking), saved],
      byFacts: [
        inOrderOfReasons(participation.view(foldFacts(folds.participation, known), asOf)),
        savings.view(foldFacts(folds.savings, known), asOf),
      ],
    };
  });
}

/** Facts that are folded in the order of recording give the reasons in another order than the product lists them. */
const inOrderOfReasons = <Figure extends { readonly declined: readonly { readonly reason: string }[] }>(
  figure: Figure,
): Figure => ({
  ...figure,
  declined: [...figure.declined].sort((a, b) => (a.reason < b.reason ? -1 : 1)),
});
