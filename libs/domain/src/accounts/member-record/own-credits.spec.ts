// What a joint action credits to a member belongs to the member's bill for that joint action.
import { daysAfter, daysBefore, systemActor, type ActionRefKind } from '@jointly/kernel';
import { KnownBuyerStory } from '../../kinds/joint-sale/known-buyer.fixture';
import { RecordRoundEmpties, RecordRoundReceipt } from '../../kinds/order-round';
import { article, etb, exporter, price, RoundStory } from '../../testing';
import { duesKind } from '../chart';
import { PostObligation } from '../commands/post-obligation';
import { memberParty } from '../settlement/postings';
import { openItems } from '../state/balances';
import { allItems } from '../state/items';
import { lenderFiguresIn, member, passDays, trustIn } from '../trust.fixture';

/** The member owes 100 for something older, and 300 for a round. It returns crates for 60, which are refunded on day 70. */
function returnCrates(olderKind: ActionRefKind, paid: number): RoundStory {
  const story = new RoundStory();
  const olderBill = { itemId: 'older', action: { kind: olderKind, id: 'older_1' }, amount: etb(100) };
  story.does(PostObligation, { party: memberParty(member), ...olderBill }, systemActor);
  const milk = article('MILK', '20', { deposit: price('5') });
  story.agreed([milk]).opened().closedWith({ MILK: 12 }).ordered().received().billed();
  passDays(story, 10);
  story.does(RecordRoundEmpties, { enterpriseId: member, lines: [{ article: 'MILK', quantity: '12' }] });
  story.pay(member, paid * 100, { obligationId: openItems(story.account(member)).at(-1)!.itemId });
  passDays(story, 60);
  return story.billed();
}

const listOpen = (story: RoundStory) => openItems(story.account(member)).map(({ open }) => open / 100);

describe('A refund for crates', () => {
  it.each([duesKind, 'recordedAction', 'sharedAsset', 'orderRound'] as const)(
    'settles the rest of its own bill before an older bill of the kind %s',
    (olderKind) => {
      const story = returnCrates(olderKind, 240);
      expect([listOpen(story), trustIn(story).commitments.k]).toEqual([[100], 1]);
    },
  );

  it.each([
    [duesKind, [100, 140]],
    ['orderRound', [40, 200]],
  ] as const)(
    'that does not cover its bill goes to an older one only if that is for a round: %s',
    (olderKind, open) => {
      expect(listOpen(returnCrates(olderKind, 100))).toEqual(open);
    },
  );
});

it('A refund that settled an older bill in time stays in time if its round gets a later day', () => {
  const story = new RoundStory();
  const olderBill = { itemId: 'older', action: { kind: 'orderRound', id: 'older_1' } as const, amount: etb(60) };
  const dueAt = daysAfter(story.world.now, 20);
  story.does(PostObligation, { party: memberParty(member), ...olderBill, dueAt }, systemActor);
  const milk = article('MILK', '20', { deposit: price('5') });
  story.agreed([milk]).opened().closedWith({ MILK: 12 }).ordered().received().billed();
  story.does(RecordRoundEmpties, { enterpriseId: member, lines: [{ article: 'MILK', quantity: '12' }] });
  story.billed().pay(member, story.owes(member));
  passDays(story, 60);
  story.does(RecordRoundReceipt, { lines: [], arrivedAt: daysBefore(story.world.now, 1) });
  const listDaysLate = (version?: number) => lenderFiguresIn(story, version).bills.map((bill) => bill.daysPastDue);
  expect(listDaysLate()).toEqual([0, 0]);
  // An audit repeats a record of release 0.7 as it was issued.
  expect(listDaysLate(6)).not.toEqual([0, 0]);
});

it('Proceeds that are taken back are no paid bill on the record for a lender', () => {
  const story = new KnownBuyerStory().contracted().sells();
  const payment = allItems(story.account(exporter).items).find(({ kind }) => kind === 'PAYMENT')!;
  story.reverse(exporter, payment.itemId);
  expect(story.owes(member)).toBe(0);
  expect(lenderFiguresIn(story)).toMatchObject({ billed: '0.00', bills: [] });
  expect(lenderFiguresIn(story, 5).billed).toBe('260.00');
});
