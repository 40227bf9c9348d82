import { indexBy } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import { approvalsIn, etb, idIn, memberId, paper, RoundStory, treasurer, article } from '../../testing';
import { orderRound } from './aggregate';
import { BillRound, MoveRoundBasket } from './commands';

const first = memberId(1);
const wrong = memberId(2);
const right = memberId(3);
const confirmPaper = getOrThrow(indexBy(orderRound.commands, 'type'), 'ConfirmOrderRoundWord');

function moves(story: RoundStory, fromEnterpriseId = wrong, enterpriseId = right): RoundStory {
  const wordId = idIn(story.does(MoveRoundBasket, { fromEnterpriseId, enterpriseId, evidence: paper }), 'wordId');
  story.does(confirmPaper, { wordId, enterpriseId }, treasurer);
  return story;
}

function invoiced(story: RoundStory): RoundStory {
  story.ordered().received().invoice();
  return story;
}

function bills(story: RoundStory): RoundStory {
  story.does(BillRound, {}, treasurer);
  return story;
}

const debts = (story: RoundStory) => [first, wrong, right].map((id) => story.balance(`party:${id}`) / 100);

/** Milk costs 10, and the freight 30. */
const closed = () =>
  new RoundStory()
    .agreed([article('MILK', '10')], { freight: etb(30), freightTaxRate: '0' })
    .opened()
    .closedWith({ MILK: 4 }, { MILK: 8 });

describe('A basket that was entered for the wrong member', () => {
  it('is ordered for the right member if it moves before the order', () => {
    expect(debts(bills(invoiced(moves(closed()))))).toEqual([50, 0, 100]);
  });

  it('is billed to the right member by the handed-out quantity if it is moved before the billing', () => {
    const story = invoiced(closed()).handedOut(wrong, { MILK: 6 });
    expect(debts(bills(moves(story)))).toEqual([52, 0, 78]);
  });

  it('is credited to the wrong member and billed to the right one if it is moved after the billing', () => {
    const story = bills(invoiced(closed()));
    expect(debts(moves(story))).toEqual([50, 0, 100]);
    expect(
      approvalsIn(story.world)
        .at(-1)
        ?.changes.map(({ field }) => field),
    ).toContain('total');
    expect(debts(moves(story, right, wrong))).toEqual([50, 100, 0]);
  });

  it('is billed to the right member only at the next billing if other changes wait to be billed', () => {
    const story = moves(bills(invoiced(closed())).handedOut(first, { MILK: 3 }));
    expect(debts(story)).toEqual([50, 100, 0]);
    expect(debts(bills(story))).toEqual([40, 0, 100]);
  });

  it('can’t be moved to a member that has a basket of its own', () => {
    const move = { fromEnterpriseId: wrong, enterpriseId: first, evidence: paper };
    expect(closed().tries(MoveRoundBasket, move).refusal?.code).toBe('HAS_OWN_BASKET');
  });
});
