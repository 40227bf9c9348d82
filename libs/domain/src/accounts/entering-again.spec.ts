import { systemActor } from '@jointly/kernel';
import { bills, etb, PurchaseStory, supplierId } from '../testing';
import { goods, voids } from './billing-again.fixture';
import { PostObligation } from './commands';
import { member, passDays } from './trust.fixture';

/** A payment of 100,000 has settled an earlier bill, and 1,000 of it are left for the purchase's bill. */
function partlyPaid() {
  const story = new PurchaseStory().order().deliver('600');
  bills(story, member, 99_000_00, 30, 'earlier');
  story.pay(member, 100_000_00);
  let invoiceId = story.invoice(goods(), 'A');
  const enterAgain = () => {
    voids(story, invoiceId);
    invoiceId = story.invoice(goods(), 'A');
  };
  const action = { kind: 'orderRound', id: 'round_earlier' } as const;
  const cancellation = {
    itemId: 'cancellation',
    undoes: 'earlier',
    action,
    amount: etb(-99_000),
    dueAt: story.world.now,
  };
  const cancelEarlierBill = () =>
    story.world.ask(PostObligation, { party: { kind: 'MEMBER', id: member }, ...cancellation }, systemActor);
  return { story, enterAgain, cancelEarlierBill };
}

describe('An invoice that is voided and entered again', () => {
  it('gets back all of a payment that had settled its bill in two parts', () => {
    const { story, enterAgain, cancelEarlierBill } = partlyPaid();
    enterAgain();
    cancelEarlierBill();
    bills(story, member, 200_000_00, 60, 'later');
    passDays(story, 70);
    const openBefore = story.openOn(member);
    enterAgain();
    expect(story.openOn(member)).toEqual(openBefore);
  });

  it('leaves its write-off as it was, although the member has got credit since', () => {
    const { story, enterAgain, cancelEarlierBill } = partlyPaid();
    story.wait(100).writeOff(member, Object.keys(story.openOn(member))[0]!);
    cancelEarlierBill();
    const lossBefore = story.balance('loss');
    enterAgain();
    expect(story.balance('loss')).toBe(lossBefore);
  });
});

describe.each([
  ['invoice', -1, 'OUT'],
  ['credit note', 1, 'IN'],
] as const)('A supplier’s %s that is voided and entered again, twice,', (_paper, sign, direction) => {
  function begin() {
    const story = new PurchaseStory().saves(1000_00);
    const post = (itemId: string, fields: object, roundId = 'round_first') => {
      const paper = { itemId, action: { kind: 'orderRound', id: roundId } as const, dueAt: story.world.now, ...fields };
      story.does(PostObligation, { party: { kind: 'SUPPLIER', id: supplierId }, ...paper }, systemActor);
    };
    const paper = { document: 'A', amount: etb(sign * 100) };
    post('other', { document: 'B', amount: etb(sign * 70) }, 'round_second');
    post('paper0', paper);
    function enterAgainTwice() {
      for (const number of [0, 1]) {
        post(`voiding${number}`, { undoes: `paper${number}` });
        post(`paper${number + 1}`, paper);
      }
    }
    return { story, enterAgainTwice };
  }

  it.each([
    [100_00, { other: sign * 70_00 }],
    [40_00, { other: sign * 70_00, paper2: sign * 60_00 }],
  ])('gets its payment of %d back from another paper', (paid, open) => {
    const { story, enterAgainTwice } = begin();
    story.pay(supplierId, paid, { direction, obligationId: 'paper0' });
    enterAgainTwice();
    expect(story.openOn(supplierId)).toEqual(open);
  });

  it('stays written off', () => {
    const { story, enterAgainTwice } = begin();
    story.wait(100).writeOff(supplierId, 'paper0');
    enterAgainTwice();
    expect([story.owes(supplierId), story.balance('loss')]).toEqual([sign * 70_00, sign * 100_00]);
  });
});
