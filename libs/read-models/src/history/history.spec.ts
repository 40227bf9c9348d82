import { memberId, PurchaseStory } from '@jointly/domain/testing';
import { lookAt } from '../testing/look-at';

const [first, second] = [memberId(1), memberId(2)];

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

it('an event is found by its id', async () => {
  const story = new PurchaseStory().open();
  const { eventId } = story.events.at(-1)!;
  const found = await lookAt(story, ({ history }) => history.mentions('EVENT', [eventId]));
  expect(found).toEqual([{ id: eventId, sequence: story.world.log.length }]);
});
