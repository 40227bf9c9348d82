import { openDatabase } from '@jointly/sqlite';
import { PurchaseStory, type World } from '@jointly/domain/testing';
import { projectionPath, rebuildProjections, runProjections } from '@jointly/projections';
import { readModels } from './read-models';
import { assetLife } from './testing/asset-life';
import { logOf, registry, temporaryDirectory } from './testing/look-at';

/** A purchase that is paid, the life of an asset, and a purchase that is not paid yet. */
function storyWorld(): World {
  const paid = new PurchaseStory().charge();
  for (const { enterpriseId, amount } of paid.purchase.charges.values()) paid.pay(enterpriseId, amount.minor);
  const { world } = assetLife(paid.world);
  new PurchaseStory({}, world).charge();
  return world;
}

async function follow(feed: Awaited<ReturnType<typeof logOf>>, directory: string, batchSize: number): Promise<void> {
  const head = await feed.head();
  const stop = new AbortController();
  const faults: string[] = [];
  await runProjections({
    feed,
    registry,
    directory,
    projections: readModels,
    batchSize,
    signal: stop.signal,
    onProgress({ projections }) {
      for (const { error } of projections) if (error !== undefined) faults.push(error);
      if (faults.length > 0 || projections.every(({ position }) => position >= head)) stop.abort();
    },
  });
  expect(faults).toEqual([]);
}

function contents(directory: string): unknown {
  return readModels.map((projection) => {
    const database = openDatabase(projectionPath(directory, projection), { readonly: true });
    const tables = Object.keys(projection.tables);
    const found = tables.map((table) => database.prepare(`SELECT * FROM "${table}" ORDER BY 1, 2, 3`).all());
    database.close();
    return [projection.name, found];
  });
}

describe('The read models', () => {
  it.each([1, 7, 1000])('are the same when updated in batches of %i and when rebuilt', async (batchSize) => {
    const feed = await logOf(storyWorld());
    const along = temporaryDirectory();
    const rebuilt = temporaryDirectory();
    await follow(feed, along, batchSize);
    await rebuildProjections({
      feed,
      registry,
      directory: rebuilt,
      projections: readModels,
      batchSize: 50,
    });
    expect(contents(along)).toEqual(contents(rebuilt));
  });

  it('each have a name of their own', () => {
    expect(new Set(readModels.map(({ name }) => name)).size).toBe(readModels.length);
  });
});
