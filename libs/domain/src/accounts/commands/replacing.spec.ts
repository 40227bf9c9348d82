import { days, later } from '@jointly/kernel';
import { withStandIn } from '../../authority';
import { enterpriseStream } from '../../framework/streams';
import {
  approvalsIn,
  coordinator,
  delegateAppointed,
  delegateOf,
  testAssociation,
  etb,
  idIn,
  memberId,
  paper,
  PurchaseStory,
  secondTreasurer,
  Story,
  treasurer,
} from '../../testing';
import { memberParty } from '../settlement/postings';
import { WriteOff } from './correcting';
import { ConfirmItem } from './deciding';
import { EnterTransfer } from './enter-transfer';

const first = memberId(1);
const second = memberId(2);

/** The old and the new value of a field in the latest approval. */
function shownToApprover({ world }: Pick<Story, 'world'>, name: string) {
  const change = approvalsIn(world)
    .at(-1)
    ?.changes.find(({ field }) => field === name);
  return [change?.before[0]?.value, change?.after[0]?.value];
}

describe('A payment that was entered for the wrong member', () => {
  function entered() {
    const story = new PurchaseStory().charge();
    const owed = [story.owes(first), story.owes(second)];
    const replaces = idIn(story.pay(first, 900_00), 'itemId');
    const move = () => story.enter(second, 900_00, { replaces, formerParty: memberParty(first) });
    return { story, owed, move };
  }

  it('moves to the right member with one approval, and the approver sees both members', () => {
    const { story, owed, move } = entered();
    story.confirm(move());
    story.world.startOver();
    expect([story.owes(first), story.owes(second) + 900_00, story.balance('bank')]).toEqual([...owed, 900_00]);
    expect(shownToApprover(story, 'party')).toEqual([first, second]);
  });

  it('can’t be moved again by a second correction once the first is approved', () => {
    const { story, move } = entered();
    const earlier = move();
    const latest = move();
    story.confirm(earlier);
    expect([story.confirm(latest).refusal?.code, move().refusal?.code]).toEqual([
      'ALREADY_REVERSED',
      'ALREADY_REVERSED',
    ]);
  });

  it('can’t have its correction approved by an officer who acts for the wrongly credited member', () => {
    const { story, move } = entered();
    const correction = move();
    story.world.tell(
      enterpriseStream(testAssociation, first),
      delegateAppointed(secondTreasurer, { enterpriseId: first }),
    );
    const withoutFormerParty = { party: memberParty(second), itemId: idIn(correction, 'itemId') };
    expect(story.confirm(correction).refusal?.code).toBe('OWN_PAYMENT');
    expect(story.tries(ConfirmItem, withoutFormerParty, secondTreasurer).refusal?.code).toBe('NOT_FOUND');
  });

  it('can have its correction approved by a delegate in place of the officers, unless that delegate acts for the wrongly credited member', () => {
    const { story, move } = entered();
    const correction = { party: memberParty(second), itemId: idIn(move(), 'itemId'), formerParty: memberParty(first) };
    for (const officer of [coordinator, secondTreasurer])
      story.world.tell(enterpriseStream(testAssociation, second), delegateAppointed(officer, { enterpriseId: second }));
    const standsIn = (firm: typeof first) =>
      story.world.ask(withStandIn(ConfirmItem), { ...correction, memberId: firm }, delegateOf(firm)).refusal?.code;
    expect([standsIn(first), standsIn(memberId(3))]).toEqual(['OWN_PAYMENT', undefined]);
  });
});

it('Correcting a payment that had evidence can’t make it count as paid before its original date', () => {
  const story = new PurchaseStory().charge();
  const paidAt = story.world.now;
  const replaces = idIn(story.wait(40).pay(first, 900_00, { paidAt, evidence: paper }), 'itemId');
  expect(story.enter(first, 90_00, { paidAt, replaces }).events[0]?.data).not.toHaveProperty('countsFrom');
  const earlier = story.enter(first, 90_00, { paidAt: later(paidAt, -days(5)), replaces });
  expect(earlier.events[0]?.data).toHaveProperty('countsFrom', paidAt);
});

it('The correction of a loan repayment may be as high as the whole loan, and is refused above it', () => {
  const story = new Story();
  story.confirm(story.does(EnterTransfer, { amount: etb(300), from: 'LOAN', to: 'BANK', reason: 'In' }, treasurer));
  const repayment = { amount: etb(200), from: 'BANK', to: 'LOAN', reason: 'Back' } as const;
  const replaces = idIn(story.confirm(story.does(EnterTransfer, repayment, treasurer)), 'itemId');
  const correct = (birr: number) =>
    story.tries(EnterTransfer, { ...repayment, from: 'CASH', amount: etb(birr), replaces }, treasurer);
  expect(correct(301).refusal?.code).toBe('ABOVE_OWED');
  story.confirm(correct(300));
  expect(['bank', 'cash', 'loan'].map((account) => story.balance(account))).toEqual([300_00, -300_00, 0]);
  expect([shownToApprover(story, 'amount'), shownToApprover(story, 'from')]).toEqual([
    [etb(200), etb(300)],
    ['BANK', 'CASH'],
  ]);
});

it('Correcting a write-off to a part of the bill leaves the rest of the bill owed', () => {
  const story = new PurchaseStory().charge().wait(40);
  const owed = story.owes(first);
  const writeOff = {
    party: memberParty(first),
    itemId: story.account(first).items.first()?.itemId ?? '',
    reason: 'Closed.',
  };
  const replaces = idIn(story.confirm(story.does(WriteOff, writeOff, treasurer)), 'itemId');
  const correct = (birr: number) => story.tries(WriteOff, { ...writeOff, amount: etb(birr), replaces }, treasurer);
  expect(correct(owed / 100 + 1).refusal?.code).toBe('ABOVE_OPEN');
  story.confirm(correct(500));
  expect([story.owes(first), story.balance('loss')]).toEqual([owed - 500_00, 500_00]);
});
