import { systemActor } from '@jointly/kernel';
import { bills, etb, PurchaseStory } from '../testing';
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
  const action = { kind: 'orderRound', id: 'round_earlier' };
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
