import { SkipRoundOrder } from '@jointly/domain';
import { article, memberId, price, RoundStory, takeExtra } from '@jointly/domain/testing';
import { lookAt } from '../testing/look-at';

test('The read model has the same extras as the round, in the same order', async () => {
  const story = new RoundStory()
    .agreed([article('MILK', '5')])
    .opened()
    .closedWith();
  story.does(SkipRoundOrder, {});
  for (const name of ['Honey', 'Flour']) takeExtra(story, memberId(1), { name, unit: 'jar', unitPrice: price('3') });
  const extras = await lookAt(story, ({ orderRounds }) => orderRounds.extras(story.round.roundId));
  expect(extras.size).toBe(2);
  expect([...extras]).toEqual([...(story.round.extras ?? [])]);
});
