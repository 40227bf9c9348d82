import { daysAfter, money, sumMinor, systemActor, type RecordedEvent } from '@jointly/kernel';
import { Disputes, idIn, morning, receipt, Story, treasurer } from '../testing';
import { getAccountingDate, makeMemberReference, makePaymentReference, PostObligation, type Posting } from '.';
import { ReverseItem, WriteOff } from './commands/correcting';
import { lenderFiguresIn, member, passDays, trustIn } from './trust.fixture';

const action = { kind: 'orderRound', id: 'round_1' };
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

describe('The loss on a bill of 500', () => {
  function sumLossUntil(story: Story, day: number): number {
    const events = story.of(/^account-/) as RecordedEvent<{ type: string; data: Posting }>[];
    const early = events.filter((event) => getAccountingDate(event) < daysAfter(morning, day));
    return sumMinor(early.flatMap(({ data }) => data.lines ?? []).filter(({ account }) => account === 'loss'));
  }

  function writeOffOnDay10() {
    const story = new Story();
    owes(story, 'bill', 500, 2);
    passDays(story, 10);
    story.writeOff(member, 'bill');
    passDays(story, 20);
    return story;
  }

  function payAndCorrect(story: Story, day: number) {
    const readLosses = () => [5, 15, 25, 35].map((until) => sumLossUntil(story, until));
    const payment = { ...onFirstDay, paidAt: daysAfter(morning, day) };
    const entered = story.enter(member, 500, payment);
    story.confirm(entered);
    const afterPayment = readLosses();
    story.pay(member, 300, { ...payment, replaces: idIn(entered, 'itemId') });
    return { afterPayment, afterCorrection: readLosses() };
  }

  it.each([
    ['withdrawn', 0],
    ['corrected', 300],
  ])('is never below zero if a payment came and was returned, and the write-off is then %s', (_how, minor) => {
    const story = writeOffOnDay10();
    const itemId = story.world.log.findLast(({ data }) => data['kind'] === 'WRITE_OFF')!.data['itemId'] as string;
    const payment = story.pay(member, 500, { ...onFirstDay, paidAt: daysAfter(morning, 20) });
    story.reverse(member, idIn(payment, 'itemId'));
    const fields = {
      party: { kind: 'MEMBER', id: member },
      reason: 'Wrong.',
      datedAt: daysAfter(morning, 10),
    } as const;
    const amount = money(minor, story.currency);
    story.confirm(
      minor === 0
        ? story.does(ReverseItem, { ...fields, itemId }, treasurer)
        : story.does(WriteOff, { ...fields, itemId: 'bill', replaces: itemId, amount }, treasurer),
    );
    expect([15, 25, 35].map((until) => sumLossUntil(story, until))).toEqual([500, 0, minor]);
  });

  describe.each([500, 200])('if a payment of %i has recovered it,', (paid) => {
    const party = { kind: 'MEMBER', id: member } as const;
    const asMistake = { party, reason: 'Wrong.', datedAt: daysAfter(morning, 10) };
    const readLosses = (story: Story) => [15, 25].map((until) => sumLossUntil(story, until));
    const findLastWriteOff = (story: Story) =>
      story.world.log.findLast(({ data }) => data['kind'] === 'WRITE_OFF')!.data['itemId'] as string;
    const reverseLast = (story: Story, datedAt = asMistake.datedAt) =>
      story.confirm(story.does(ReverseItem, { ...asMistake, datedAt, itemId: findLastWriteOff(story) }, treasurer));

    function recoverOnDay20() {
      const story = writeOffOnDay10();
      story.pay(member, paid, { ...onFirstDay, paidAt: daysAfter(morning, 20) });
      return story;
    }

    it('leaves no trace if the write-off is withdrawn as a mistake, and comes back with the write-off', () => {
      const story = recoverOnDay20();
      const losses = [1, 2, 3].map(() => {
        reverseLast(story);
        return readLosses(story);
      });
      expect(losses).toEqual([
        [0, 0],
        [500, 500 - paid],
        [0, 0],
      ]);
    });

    it('stays in the past if the write-off is withdrawn from today', () => {
      const story = recoverOnDay20();
      reverseLast(story, story.world.now);
      expect([...readLosses(story), story.balance('loss')]).toEqual([500, 500 - paid, 0]);
    });
  });

  it('is never below zero if a payment from before the write-off is entered, and then lowered to 300', () => {
    expect(payAndCorrect(writeOffOnDay10(), 0)).toEqual({
      afterPayment: [0, 0, 0, 0],
      afterCorrection: [0, 200, 200, 200],
    });
  });

  it('ends on the day of the earlier payment, although a later one was entered first', () => {
    const story = writeOffOnDay10();
    story.pay(member, 500);
    expect(payAndCorrect(story, 20)).toEqual({ afterPayment: [0, 500, 0, 0], afterCorrection: [0, 500, 200, 0] });
  });
});
