import * as domain from '@jointly/domain';
import { article, idIn, memberId, paper, price, RoundStory, treasurer } from '@jointly/domain/testing';
import { lookAt } from '../testing/look-at';

const wrong = memberId(1);
const right = memberId(2);
const confirmPaper = domain.orderRound.commands.find(({ type }) => type === 'ConfirmOrderRoundWord')!;

const open = () => new RoundStory().agreed([article('JUICE', '10', { deposit: price('3') })]).opened();

function move(story: RoundStory): RoundStory {
  const proposal = story.does(domain.MoveRoundBasket, {
    fromEnterpriseId: wrong,
    enterpriseId: right,
    evidence: paper,
  });
  story.does(confirmPaper, { wordId: idIn(proposal, 'wordId'), enterpriseId: right }, treasurer);
  return story;
}

it.each([
  ['keeps its pick-up place', [wrong], 'Hall'],
  ['goes to the place that the right member chose', [wrong, right], 'School'],
])('A moved basket %s', async (_title, choosers, name) => {
  const story = open();
  story.does(domain.SetRoundPlaces, { places: [{ name: 'Hall' }, { name: 'School' }] });
  for (const [index, enterpriseId] of choosers.entries())
    story.does(domain.AssignRoundPlace, { enterpriseId, placeId: story.round.places![index]!.placeId });
  move(story.closedWith({ JUICE: 10 }));
  const choices = await lookAt(story, ({ orderRounds }) => orderRounds.placeChoices(story.round.roundId));
  expect(choices[right]).toMatchObject({ name });
});
