import { article, coordinator, memberId, price, RoundStory, verifier, type Answer } from '../../../testing';
import { allCommands } from '../../../catalogue/catalogue';
import { EndSupplyAgreement } from './commands';
import { CorrectPriceAlone } from './correct-price-alone';

const reason = 'The receipt says 25.';
const articles = ['FLOUR', 'SALT'].map((code) => article(code, '20', { priceAlone: price('52') }));
const received = () => new RoundStory().agreed(articles).opened().closedWith({ FLOUR: 10 }).ordered().received();
const savingIn = ({ round }: RoundStory) => round.bills.get(memberId(1))?.sums.saving;

function propose(story: RoundStory, wrong: string, right: string, more: object = {}): Answer {
  const prices = { article: 'FLOUR', wrongPrice: price(wrong), priceAlone: price(right) };
  const ids = { agreementId: story.named.agreementId, priceListId: story.round.priceListId };
  return story.world.ask(CorrectPriceAlone, { ...ids, ...prices, reason, ...more }, coordinator);
}

function approve({ world }: RoundStory, { events }: Answer, actor = verifier) {
  const { changeId, said } = events.at(-1)!.data;
  return world.ask(
    allCommands.find(({ type }) => type === 'ApproveCorrectPriceAlone')!,
    { changeId, said },
    actor,
  ).refusal?.code;
}

describe('A corrected price alone', () => {
  it('changes the saving once another person approves, also after the agreement has ended', () => {
    const story = received().billed();
    story.does(EndSupplyAgreement, { reason });
    const proposal = propose(story, '52', '25');
    expect([approve(story, proposal, coordinator), savingIn(story)]).toEqual(['SAME_PERSON', 320_00]);
    approve(story, proposal);
    expect([savingIn(story), story.round.billing?.sums.saving, story.owes(memberId(1))]).toEqual([
      50_00, 50_00, 200_00,
    ]);
  });

  it('counts for a round that is billed later', () => {
    const story = received();
    story.invoice();
    approve(story, propose(story, '52', '25'));
    expect(savingIn(story.billed())).toBe(50_00);
  });

  it('can be taken back, and stays so when the processes start over', () => {
    const story = received().billed();
    approve(story, propose(story, '52', '25'));
    approve(story, propose(story, '25', '52'));
    story.world.startOver();
    expect([savingIn(story), story.articles.get('FLOUR')?.priceAlone]).toEqual([320_00, price('52')]);
  });

  it('waits beside the correction of another article', () => {
    const story = received();
    const proposals = [propose(story, '52', '25'), propose(story, '52', '25', { article: 'SALT' })];
    expect(proposals.map((proposal) => approve(story, proposal))).toEqual([undefined, undefined]);
  });

  it.each([
    ['ARTICLE_NOT_LISTED', { article: 'OIL' }],
    ['NO_PRICE_TO_CORRECT', { wrongPrice: price('53') }],
    ['NO_PRICE_TO_CORRECT', { priceAlone: price('52') }],
    ['INVALID_INPUT', { priceAlone: price('0') }],
  ])('is refused with %s for %j', (code, input) => {
    expect(propose(received(), '52', '25', input).refusal?.code).toBe(code);
  });
});
