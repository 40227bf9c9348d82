// A bill that is issued again stays as overdue as it was.
import { daysAfter, systemActor } from '@jointly/kernel';
import { etb, idIn, PurchaseStory } from '../../testing';
import { goods, voids } from '../billing-again.fixture';
import { PostObligation } from '../commands/post-obligation';
import { memberParty } from '../settlement/postings';
import { lenderFiguresIn, member } from '../trust.fixture';

function billTwice() {
  const story = new PurchaseStory().order().deliver('600');
  const wrongId = story.invoice(goods(), 'A');
  story.wait(2).invoice(goods(60_000_00), 'B');
  return { story, wrongId };
}

describe('If the wrong bill is voided on day 50, the increase in the right one', () => {
  it('stays overdue', () => {
    const { story, wrongId } = billTwice();
    voids(story.wait(48), wrongId);
    expect(lenderFiguresIn(story)).toMatchObject({ owed: '10000.00', arrearsTo30: '10000.00' });
  });

  it('gets a week if a slip had hidden it', () => {
    const { story, wrongId } = billTwice();
    const slipId = idIn(story.wait(1).pay(member, story.owes(member)), 'itemId');
    story.wait(47).reverse(member, slipId);
    voids(story, wrongId);
    expect(lenderFiguresIn(story)).toMatchObject({ owed: '10000.00', arrearsTo30: '0.00' });
  });
});

it('An overdue bill that was set off and issued again stays overdue when that credit is lowered', () => {
  const story = new PurchaseStory();
  function post(itemId: string, assetId: string, birr: number, more: object = {}): void {
    const item = { itemId, action: { kind: 'sharedAsset', id: assetId } as const, amount: etb(birr), ...more };
    story.wait(1).does(PostObligation, { party: memberParty(member), ...item }, systemActor);
  }
  post('bill', 'asset_1', 100, { dueAt: daysAfter(story.world.now, 30) });
  story.wait(40);
  post('rent', 'asset_2', -400);
  story.pay(member, 300_00, { direction: 'OUT' });
  post('voided', 'asset_1', -100, { corrects: true });
  post('again', 'asset_1', 100, { corrects: true, dueAt: daysAfter(story.world.now, 30) });
  post('lessRent', 'asset_2', 100, { undoes: 'rent' });
  expect(lenderFiguresIn(story)).toMatchObject({ owed: '100.00', arrearsTo30: '100.00' });
});
