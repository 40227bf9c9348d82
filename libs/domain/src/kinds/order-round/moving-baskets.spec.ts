import { indexBy } from '@jointly/kernel';
import { allItems } from '../../accounts/state/items';
import { requireExisting } from '../../framework/existing';
import { getOrThrow } from '../../framework/get-or-throw';
import { approvalsIn, etb, idIn, memberId, paper, price, RoundStory, honey, treasurer, article } from '../../testing';
import { orderRound } from './aggregate';
import { BillRound, MoveRoundBasket, RecordRoundEmpties, RecordRoundExtra } from './commands';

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

const listCommitments = (story: RoundStory) =>
  allItems(requireExisting(story.account(wrong)).items).filter(({ observed, left }) => observed && left > 0);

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

describe('A moved basket of 130, with 30 of deposits', () => {
  const agreed = () => new RoundStory().agreed([article('JUICE', '10', { deposit: price('3') })]);
  const delivered = (story = agreed()) => invoiced(story.opened().closedWith({ JUICE: 1 }, { JUICE: 10 }));
  const byArticle = (count: number) => ({ lines: [{ article: 'JUICE', quantity: String(count) }] });
  const byDeposit = (quantity: number) => ({ byDeposit: { deposit: price('3'), quantity }, heldElsewhere: etb(30) });

  function returns(story: RoundStory, empties: object, enterpriseId = wrong): RoundStory {
    story.does(RecordRoundEmpties, { enterpriseId, isFromEarlierRounds: true, ...empties });
    return story;
  }

  describe.each([
    ['by their article', byArticle],
    ['by their deposit', byDeposit],
  ])('whose crates came back %s', (_title, crates) => {
    it.each<[string, (story: RoundStory) => RoundStory]>([
      ['before the billing', (story) => bills(moves(returns(story, crates(4))))],
      ['if the bill had them', (story) => moves(bills(returns(story, crates(4))))],
      ['after their refund', (story) => moves(bills(returns(bills(story), crates(4))))],
    ])('takes them along %s, and back', (_when, play) => {
      const story = play(delivered());
      expect(debts(story)).toEqual([13, 0, 118]);
      expect(debts(moves(story, right, wrong))).toEqual([13, 118, 0]);
    });

    it('leaves both members the crates of their earlier baskets', () => {
      const story = delivered(bills(invoiced(agreed().opened().closedWith({ JUICE: 1 }, { JUICE: 2 }, { JUICE: 2 }))));
      moves(bills(returns(returns(story, crates(12)), crates(1), right)));
      expect(debts(story)).toEqual([26, 20, 123]);
      expect(debts(moves(story, right, wrong))).toEqual([26, 120, 23]);
    });
  });

  it.each([[[4]], [[2, 4]], [[6, 4]]])(
    'leaves the wrong member no bill to keep after refunds for %j crates',
    (counts) => {
      const story = bills(delivered());
      for (const count of counts) bills(returns(story, byArticle(count)));
      expect(listCommitments(moves(story))).toEqual([]);
      expect(debts(story)).toEqual([13, 0, 118]);
    },
  );

  it.each([
    [0, [12]],
    [0, [1, 12]],
    [0, [11, 12]],
    [4, [12]],
    [11, [12]],
  ])(
    'leaves the wrong member only its older crates, if the bill had %d and refunds followed for %j',
    (onBill, counts) => {
      const story = delivered(bills(invoiced(agreed().opened().closedWith({ JUICE: 1 }, { JUICE: 2 }))));
      bills(onBill > 0 ? returns(story, byArticle(onBill)) : story);
      for (const count of counts) bills(returns(story, byArticle(count)));
      expect(listCommitments(moves(story))).toMatchObject([{ left: 26_00 }]);
      expect(debts(story)).toEqual([26, 20, 100]);
      expect(debts(moves(story, right, wrong))).toEqual([26, 120, 0]);
      expect(listCommitments(moves(story))).toMatchObject([{ left: 26_00 }]);
    },
  );

  it('does not take the right member’s own crates back to the other', () => {
    const story = bills(returns(returns(delivered(), byDeposit(4)), byDeposit(2), right));
    expect(debts(moves(moves(story), right, wrong))).toEqual([13, 118, -6]);
  });

  it('takes along the goods that wait for the member’s answer', () => {
    const story = delivered();
    story.does(RecordRoundExtra, { ...honey, enterpriseId: wrong, quantity: '1', asksMember: true });
    expect([...moves(story).round.asked!.keys()]).toEqual([right]);
  });
});
