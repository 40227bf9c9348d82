// A query that gives nobody anything can't show a leak. So each query has to give data in the scene of some search.
import { queries } from './questions';
import type { Reading } from './reading';

type Scene = 'secrets' | 'lone buyer' | 'agency';

/** The queries that give data only in another scene than that of secrets.slow.spec.ts. */
const otherScenes: Readonly<Record<string, Scene>> = {
  consortia: 'lone buyer',
  consortium: 'lone buyer',
  expiredSignInCodes: 'lone buyer',
  hasIncompleteSums: 'lone buyer',
  jointSale: 'lone buyer',
  jointSales: 'lone buyer',
  groupResults: 'agency',
  programmeStrategy: 'agency',
  quarterTotals: 'agency',
};

const needsPushService =
  'It needs a session or a push service. test/api/push/subscribing.slow.spec.ts checks who gets what.';

const reasonsForNoData: Readonly<Record<string, string>> = {
  notifiedPersonIds: needsPushService,
  partyNames: 'It answers only a program’s key, and no person. test/api/live/keys-and-feed.slow.spec.ts asks it.',
  projections: 'It answers only the operator of the server, who is no reader of an association.',
  pushOffer: needsPushService,
  pushSubscriptions: needsPushService,
};

/** Says which queries lack the data that this scene has to give them, and which entries above are no longer needed. */
export function listFaultsInData(scene: Scene, { queriesWithData }: Reading): string[] {
  return queries.flatMap(({ name }) => {
    const hasData = queriesWithData.has(name);
    if (name in reasonsForNoData) return hasData ? `${name} gives data now. Remove it from reasonsForNoData.` : [];
    const isNeededHere = (otherScenes[name] ?? 'secrets') === scene;
    if (isNeededHere && !hasData) return `${name} gives nobody data. Add what it reads to the scene, or a call of it.`;
    if (!isNeededHere && hasData && scene === 'secrets') return `${name} gives data now. Remove it from otherScenes.`;
    return [];
  });
}
