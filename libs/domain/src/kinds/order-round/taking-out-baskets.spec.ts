import { indexBy } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import { article, coordinator, delegateOf, etb, idIn, memberId, paper, RoundStory, treasurer } from '../../testing';
import { orderRound } from './aggregate';
import { RecordRoundHandOut, SetBasket } from './commands';
import { describeEmptiedBasket } from './rules/emptied-basket';

const first = memberId(1);
const wrong = memberId(2);
const confirmPaper = getOrThrow(indexBy(orderRound.commands, 'type'), 'ConfirmOrderRoundWord');
const emptied = { enterpriseId: wrong, lines: [], evidence: paper };

const ordered = () =>
  new RoundStory()
    .agreed([article('MILK', '10')])
    .opened()
    .closedWith({ MILK: 4 }, { MILK: 8 })
    .ordered();

const proposes = (story: RoundStory) => ({
  wordId: idIn(story.does(SetBasket, emptied), 'wordId'),
  enterpriseId: wrong,
});

function takesOut(story: RoundStory): RoundStory {
  story.does(confirmPaper, proposes(story), treasurer);
  return story;
}

const debts = (story: RoundStory) => [first, wrong].map((id) => story.balance(`party:${id}`) / 100);

describe('A basket that its member never ordered', () => {
  it('is not billed once it is taken out, and its goods stay ordered', () => {
    const story = takesOut(ordered()).received().billed();
    expect([debts(story), story.round.billing?.borne.minor]).toEqual([[40, 0], 80_00]);
  });

  it('has its goods shared among the other members if it is taken out and the delivery is short', () => {
    expect(debts(takesOut(ordered()).received({ MILK: 6 }).billed())).toEqual([40, 0]);
  });

  it('turns into leftovers that any member can take once it is taken out', () => {
    const story = takesOut(ordered()).received();
    const members = [first, wrong].map((enterpriseId) => ({
      enterpriseId,
      lines: [{ article: 'MILK', quantity: '1' }],
    }));
    story.does(RecordRoundHandOut, { members, isAdded: true, evidence: paper });
    expect(debts(story.billed())).toEqual([50, 10]);
  });

  it('shows the person who confirms its removal who will pay for its goods and for the freight', () => {
    const story = new RoundStory().agreed([article('MILK', '10')], { freight: etb(12) }).opened();
    expect(describeEmptiedBasket(story.round, wrong)).toEqual({ command: 'ORDERS_NOTHING' });
    story.closedWith({ MILK: 4 }, { MILK: 8 }).ordered();
    const shown = describeEmptiedBasket(story.round, wrong);
    expect(shown).toMatchObject({ leftoverValue: etb(80), freightOfOrder: 'SHARED_BY_OTHERS' });
    expect(debts(takesOut(story).received().billed())).toEqual([52, 0]);
  });

  it('shows, if it is taken out after the billing, that the association pays its part of the freight', () => {
    const story = new RoundStory().agreed([article('MILK', '10')], { freight: etb(12) }).opened();
    story.closedWith({ MILK: 4 }, { MILK: 8 }).ordered().received().billed().handedOut(wrong, { MILK: 0 });
    expect(describeEmptiedBasket(story.round, wrong)).toMatchObject({ freightOfOrder: 'PART_BORNE_BY_ASSOCIATION' });
    expect(debts(takesOut(story).billed())).toEqual([44, 0]);
  });

  it('stays in the round until a second person confirms its removal', () => {
    const story = ordered();
    expect(story.tries(confirmPaper, proposes(story), coordinator).refusal?.code).toBe('SAME_PERSON');
    expect(story.round.baskets.get(wrong)?.lines).toHaveLength(1);
  });

  it('can’t be emptied by the member itself, or merely reduced, once the round is ordered', () => {
    const story = ordered();
    const smaller = { ...emptied, lines: [{ article: 'MILK', quantity: '1' }] };
    const answers = [story.tries(SetBasket, emptied, delegateOf(wrong)), story.tries(SetBasket, smaller)];
    expect(answers.map(({ refusal }) => refusal?.code)).toEqual(['BASKETS_CLOSED', 'BASKETS_CLOSED']);
  });

  it('can be taken out after the delivery only once it is recorded that the member took nothing', () => {
    const story = ordered().received().billed();
    expect(story.tries(SetBasket, emptied).refusal?.code).toBe('BASKET_HAS_GOODS');
    takesOut(story.handedOut(wrong, { MILK: 0 })).billed();
    expect([debts(story), story.round.baskets.get(wrong)?.lines]).toEqual([[40, 0], []]);
  });
});
