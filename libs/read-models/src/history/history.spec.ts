import { memberId, PurchaseStory } from '@jointly/domain/testing';
import { wholeList } from '../paging';
import { lookAt } from '../testing/look-at';
import type { EventFilter } from './event-queries';

const first = memberId(1);
const second = memberId(2);

it('The history of a purchase or a member lists all events about it and no others, page by page', async () => {
  const story = new PurchaseStory().charge();
  const { log } = story.world;
  await lookAt(story, async ({ history }) => {
    const purchase = await history.about(story.id, { first: 100 });
    const ofPurchase = log.flatMap(({ stream, data }, index) =>
      stream === story.stream || JSON.stringify(data).includes(`"${story.id}"`) ? [index + 1] : [],
    );
    expect(purchase.entries.map(({ since }) => since)).toEqual(ofPurchase);
    const { entries, hasNextPage } = await history.about(first, { first: 3, after: 5 });
    expect([entries.length, hasNextPage]).toEqual([3, true]);
    for (const { since } of entries) expect(JSON.stringify(log[since - 1])).toContain(first);
    for (const { since } of entries) expect(log[since - 1]!.data).not.toMatchObject({ enterpriseId: second });
  });
});

it('The counts of events and their actors agree with the events themselves', async () => {
  const story = new PurchaseStory().charge();
  const { actor } = story.events[0]!.metadata;
  const filters: EventFilter[] = [
    {},
    { withoutBookkeeping: true },
    { actor, withoutBookkeeping: true },
    { topic: ['BUYING'] },
    { topic: ['BUYING', 'MONEY'], type: ['CommitmentMade', 'ItemPosted'] },
  ];
  await lookAt(story, async ({ history: { events } }) => {
    for (const filter of filters) {
      const found = (await events.find(filter, wholeList)).entries.map((sequence) => story.world.log[sequence - 1]!);
      expect(found).not.toHaveLength(0);
      expect(await events.count(filter)).toBe(found.length);
      expect(new Set(await events.actors(filter))).toEqual(new Set(found.map(({ metadata }) => metadata.actor)));
    }
  });
});

it('A search of all events reads them in the order in which they are stored', async () => {
  const story = new PurchaseStory().open();
  const outlines = await lookAt(story, ({ history }) => history.events.outlines({}));
  expect(outlines.map(({ sequence }) => sequence)).toEqual(story.world.log.map((_, index) => index + 1));
});

it('An event is found by its id', async () => {
  const story = new PurchaseStory().open();
  const { eventId } = story.events.at(-1)!;
  const found = await lookAt(story, ({ history }) => history.mentions('EVENT', [eventId]));
  expect(found).toEqual([{ id: eventId, sequence: story.world.log.length }]);
});
