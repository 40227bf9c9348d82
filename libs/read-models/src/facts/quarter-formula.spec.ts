import { PurchaseStory } from '@jointly/domain/testing';
import { buildFormulaNote, resultsFormulaVersion } from '@jointly/indicators';
import { daysAfter } from '@jointly/kernel';
import { mapAsync } from 'es-toolkit';
import { lookAt } from '../testing/look-at';

it('A quarter has the highest formula that the log noted before its end, and a running one has today’s', async () => {
  const story = new PurchaseStory();
  const { world } = story;
  const from = world.now;
  // These servers record events on the days 100, 200 and 300.
  for (const version of [60, 50, 70]) {
    const { length } = world.log;
    story.wait(100).saves(100);
    for (const { metadata } of world.log.slice(length)) Object.assign(metadata, { lookups: buildFormulaNote(version) });
  }
  const quarters = [90, 100, 101, 290, 380, 470].map((day) => ({ from, until: daysAfter(from, day) }));
  const versions = await lookAt(story, ({ results }) =>
    mapAsync(quarters, (quarter) => results.versionOfQuarter(quarter, daysAfter(from, 400))),
  );
  expect(versions).toEqual([5, 5, 60, 60, 70, resultsFormulaVersion]);
});

it('A quarter before the founding has the formula of the founding', async () => {
  const story = new PurchaseStory();
  const { log, now } = story.world;
  for (const { metadata } of log)
    Object.assign(metadata, { lookups: { ...metadata.lookups, ...buildFormulaNote(60) } });
  const quarter = { from: daysAfter(now, -2000), until: daysAfter(now, -1910) };
  expect(await lookAt(story, ({ results }) => results.versionOfQuarter(quarter, now))).toBe(60);
});
