import { daysAfter, money, systemActor } from '@jointly/kernel';
import { delegateOf, Disputes, idIn, morning, receipt, Story } from '../testing';
import { makeMemberReference, makePaymentReference, PostObligation } from '.';
import { lenderFiguresIn, member, passDays, trustIn } from './trust.fixture';

const action = { kind: 'orderRound', id: 'round_1' } as const;
const reference = `Transfer ${makeMemberReference(member)}`;
const onFirstDay = { reference, paidAt: morning, evidence: receipt };

function owes(story: Story, itemId: string, minor: number, dueDay: number, more: object = {}): void {
  const bill = { itemId, action, amount: money(minor, story.currency), dueAt: daysAfter(morning, dueDay), ...more };
  story.does(PostObligation, { party: { kind: 'MEMBER', id: member }, ...bill }, systemActor);
}

const earns = (story: Story, minor: number) =>
  owes(story, 'rent', -minor, 60, { action: { kind: 'sharedAsset', id: 'asset_1' } });

const readAccount = (story: Story) => ({ ...story.openOn(member), loss: story.balance('loss') });

describe('A member whose bill of 800 was written off, and who owes 100 more,', () => {
  function begin() {
    const story = new Story();
    owes(story, 'lost', 800, 1);
    owes(story, 'open', 100, 30);
    passDays(story, 5);
    story.writeOff(member, 'lost');
    passDays(story, 5);
    return story;
  }

  it.each([
    [60, { open: 40, loss: 800 }, 40],
    [500, { loss: 400 }, 0],
    [900, { loss: 0 }, 0],
    [950, { loss: 0 }, -50],
  ])('pays the open bill first with %i, and then the loss', (minor, expected, balance) => {
    const story = begin();
    story.pay(member, minor, { reference });
    expect(readAccount(story)).toMatchObject(expected);
    expect(story.owes(member)).toBe(balance);
  });

  it.each([{}, { obligationId: 'open' }])('recovers the loss with a typed payment that has %j', (naming) => {
    const story = begin();
    story.pay(member, 900, naming);
    expect(readAccount(story)).toEqual({ loss: 0 });
  });

  it('pays first the bill whose reference it adds', () => {
    const story = begin();
    owes(story, 'last', 300, 40);
    story.pay(member, 1100, { reference: `${reference}, ${makePaymentReference('last')}` });
    expect(readAccount(story)).toEqual({ loss: 100 });
    const other = begin();
    owes(other, 'last', 300, 40);
    other.pay(member, 300, { reference: `${reference}, ${makePaymentReference('last')}` });
    expect(readAccount(other)).toEqual({ open: 100, loss: 800 });
  });

  it('recovers the loss before it pays a bill that came after the payment', () => {
    const story = begin();
    const paidAt = story.world.now;
    passDays(story, 5);
    owes(story, 'later', 300, 20);
    story.pay(member, 950, { reference, paidAt, evidence: receipt });
    expect(readAccount(story)).toEqual({ later: 250, loss: 0 });
  });

  it('pays no disputed bill, even with its reference in the text', () => {
    const story = begin();
    new Disputes(story).opens({ enterpriseId: member, lineId: 'open', action });
    story.pay(member, 800, { reference: `${reference}, ${makePaymentReference('open')}` });
    expect(readAccount(story)).toEqual({ open: 100, loss: 0 });
  });

  it('recovers nothing with rent that it earns', () => {
    const story = begin();
    earns(story, 400);
    expect(story.balance('loss')).toBe(800);
  });

  it('recovers the sum of two payments that are entered in the wrong order', () => {
    const story = begin();
    const paidAt = story.world.now;
    passDays(story, 5);
    story.pay(member, 130, { reference });
    story.pay(member, 150, { reference, paidAt, evidence: receipt });
    expect(readAccount(story)).toEqual({ loss: 620 });
  });

  it('has the loss again if the payment is reversed', () => {
    const story = begin();
    story.reverse(member, idIn(story.pay(member, 950, { reference }), 'itemId'));
    expect(readAccount(story)).toEqual({ open: 100, loss: 800 });
  });
});

describe.each<[string, (story: Story) => unknown]>([
  ['rent', (story) => earns(story, 500)],
  ['rent for a part of it', (story) => earns(story, 200)],
  ['a second payment that names it', (story) => story.pay(member, 500, { obligationId: 'bill' })],
  ['a write-off', (story) => story.writeOff(member, 'bill')],
  ['rent and a write-off', (story) => [earns(story, 200), story.writeOff(member, 'bill')]],
])('A bill that was paid two days early, and ten days later is settled by %s,', (_credit, settle) => {
  function begin() {
    const story = new Story();
    owes(story, 'bill', 500, 2);
    return story;
  }

  function expectKept(story: Story): void {
    expect(lenderFiguresIn(story).bills).toMatchObject([{ daysPastDue: 0, isWrittenOff: false }]);
    expect(trustIn(story).byAccount).toEqual(trustIn(paidAtOnce(story)).byAccount);
    expect(story.balance('loss')).toBe(0);
  }

  function paidAtOnce({ world }: Story): Story {
    const story = begin();
    story.pay(member, 500, { obligationId: 'bill' });
    story.world.now = world.now;
    return story;
  }

  function settleLater(story: Story): Story {
    passDays(story, 10);
    settle(story);
    passDays(story, 10);
    return story;
  }

  it('is kept once the payment is imported', () => {
    const story = settleLater(begin());
    story.pay(member, 500, onFirstDay);
    expectKept(story);
  });

  it('is kept if the payment had no evidence, and waited for the second person', () => {
    const story = begin();
    const entered = story.enter(member, 500);
    settleLater(story).confirm(entered);
    expectKept(story);
  });

  it('is still late if the payment is dated back without evidence', () => {
    const story = settleLater(begin());
    story.pay(member, 500, { reference, paidAt: morning });
    expect(lenderFiguresIn(story).bills[0]!.daysPastDue).toBeGreaterThanOrEqual(8);
  });

  it('is settled as before if the payment is reversed', () => {
    const story = settleLater(begin());
    const before = readAccount(story);
    const entered = story.enter(member, 500, onFirstDay);
    story.confirm(entered);
    story.reverse(member, idIn(entered, 'itemId'));
    expect(readAccount(story)).toEqual(before);
  });
});

describe.each([{}, { obligationId: 'bill' }])('A payment with %j is made while its bill is disputed', (naming) => {
  /** The member pays on day 10, and withdraws its dispute on day 20. */
  function play(rentDay: number, rent: number, entryDay: number) {
    const story = new Story();
    owes(story, 'bill', 500, 2);
    const disputes = new Disputes(story);
    const opened = disputes.opens({ enterpriseId: member, lineId: 'bill', action });
    for (let day = 1; day <= 25; day++) {
      passDays(story, 1);
      if (day === rentDay) earns(story, rent);
      if (day === entryDay) story.pay(member, 500, { ...onFirstDay, ...naming, paidAt: daysAfter(morning, 10) });
      if (day === 20) disputes.withdraws(opened, delegateOf(member));
    }
    const bills = lenderFiguresIn(story).bills.map(({ daysPastDue, payments }) => ({
      daysPastDue,
      paid: payments.map(({ amount }) => amount),
    }));
    return { bills, trust: trustIn(story).byAccount };
  }

  it.each([
    [5, 500],
    [5, 200],
    [15, 500],
    [15, 200],
  ])('and does the same if it is entered after the dispute, with rent on day %i of %i', (rentDay, rent) => {
    expect(play(rentDay, rent, 25)).toEqual(play(rentDay, rent, 10));
  });
});
