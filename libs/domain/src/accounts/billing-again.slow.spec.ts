import { daysAfter } from '@jointly/kernel';
import { Disputes, etb, isLongRun, morning, PurchaseStory, type Story } from '../testing';
import { bills } from '../testing/good-record';
import { goods, mistakes, voids } from './billing-again.fixture';
import { currentDueDate } from './state/account';
import { openItems } from './state/balances';
import { member, passDays, trustIn } from './trust.fixture';

const openBill = (story: Story): string => Object.keys(story.openOn(member))[0] ?? '';
const paysAll = (story: Story) => story.pay(member, story.owes(member));

function excuses(story: Story): void {
  const disputes = new Disputes(story);
  for (const { itemId: lineId, action } of openItems(story.account(member)))
    if (action) disputes.decides(disputes.opens({ enterpriseId: member, lineId, action }), { excused: true });
}

const conduct: Record<string, (story: Story, daysToPay: number) => unknown> = {
  unpaid: () => undefined,
  'paid on time': paysAll,
  'paid late': (story, daysToPay) => [passDays(story, daysToPay + 2), paysAll(story)],
  'paid in part': (story) => story.pay(member, story.owes(member) * 0.8),
  'written off': (story, daysToPay) => [passDays(story, 2 * daysToPay + 1), story.writeOff(member, openBill(story))],
  excused: excuses,
  'paid beside an unpaid one': (story) => [paysAll(story), bills(story, member, 500_00, 5)],
};

/** CI plays each mistake with every third conduct, and the next mistake with others. The long run plays all pairs. */
const chooseConduct = (turn: number) => Object.entries(conduct).filter((_, nth) => isLongRun || (turn + nth) % 3 === 0);

describe.each(mistakes.map((mistake, turn) => [...mistake, turn] as const))('if %s,', (_mistake, begin, turn) => {
  it.each(chooseConduct(turn))(
    'a bill that was %s counts for reliability as it would without the mistake',
    (_conduct, behave) => {
      const play = (isLate: boolean, hasMistake: boolean) => {
        const { story, errAndMend, daysToPay = 30 } = begin();
        behave(story, daysToPay);
        passDays(story, isLate ? 4 * daysToPay : 2);
        if (hasMistake) errAndMend();
        const atOnce = trustIn(story);
        passDays(story, 100);
        return { atOnce, later: trustIn(story), owed: story.owes(member) };
      };
      for (const isLate of [false, true]) expect(play(isLate, true)).toEqual(play(isLate, false));
    },
  );
});

describe('a bill of 9,000.00 that is voided and issued again', () => {
  function voidedOn(day: number, isPaid = false): PurchaseStory {
    const story = new PurchaseStory().order().deliver('600');
    const invoiceId = story.invoice(goods(), 'A');
    if (isPaid) paysAll(story);
    voids(story.wait(day), invoiceId);
    return story;
  }
  const debts = (story: Story) =>
    openItems(story.account(member)).map((item) => [item.open, currentDueDate(story.account(member).items, item)]);
  const onDay = (day: number) => daysAfter(morning, day);

  it('gets a new due date only for the amount by which it rose, and is settled once both parts are paid', () => {
    const story = voidedOn(130);
    story.invoice(goods(60_000_00), 'A');
    expect(debts(story)).toEqual([
      [9_000_00, onDay(30)],
      [1_000_00, onDay(160)],
    ]);
    const obligationId = openBill(story);
    bills(story, member, 5_000_00, 1);
    story.pay(member, 9_000_00, { obligationId });
    expect(story.purchase.charges.get(obligationId)?.settled).toBe(false);
    story.pay(member, 1_000_00, { obligationId });
    expect(story.purchase.charges.get(obligationId)?.settled).toBe(true);
    expect(story.world.startOver()).toEqual([]);
  });

  it('gets a new due date if the old due date passed while the bill was void', () => {
    const story = voidedOn(2).wait(50);
    story.invoice(goods(), 'A');
    expect(debts(story)).toEqual([[9_000_00, onDay(82)]]);
  });

  it('gets a new due date for the unpaid part of the amount to which mediators had lowered it', () => {
    const story = new PurchaseStory().order().deliver('600');
    const invoiceId = story.invoice(goods(), 'A');
    const disputes = new Disputes(story);
    for (const { itemId: lineId, action } of openItems(story.account(member)))
      if (action) disputes.decides(disputes.opens({ enterpriseId: member, lineId, action }), { amount: etb(7000) });
    story.pay(member, 500_00);
    voids(story.wait(2), invoiceId);
    story.wait(50).invoice(goods(), 'A');
    expect(debts(story)).toEqual([[6_500_00, onDay(82)]]);
  });

  it('gets a new due date if the member had paid it and got the money back', () => {
    const story = voidedOn(130, true);
    story.pay(member, 9_000_00, { direction: 'OUT' });
    story.invoice(goods(), 'A');
    expect(debts(story)).toEqual([[9_000_00, onDay(160)]]);
  });

  it('is not owed again after a small credit note, if the member had paid it before the voiding', () => {
    const story = voidedOn(130, true);
    bills(story, member, 5_000_00, 1, 'other');
    story.invoice(goods(600_00), 'N', { credits: story.invoice(goods(), 'A') });
    expect(story.openOn(member)).toEqual({ other: 4_900_00 });
  });

  it('keeps its first due date if it is reissued with a higher amount within a day', () => {
    const story = voidedOn(0.5);
    story.invoice(goods(60_000_00), 'A');
    expect(debts(story)).toEqual([[10_000_00, onDay(30)]]);
  });

  it('does not make its member late when a credit note from before the due date is voided after it', () => {
    const story = new PurchaseStory().order().deliver('600');
    const noteId = story.invoice(goods(6_000_00), 'N', { credits: story.invoice(goods(), 'A') });
    paysAll(story);
    passDays(story, 130);
    const before = trustIn(story);
    voids(story, noteId);
    expect(debts(story)).toEqual([[1_000_00, onDay(160)]]);
    expect(trustIn(story)).toMatchObject({ kept: before.kept, broken: before.broken, overdue: 0 });
    paysAll(story);
    // A friend could have entered that credit note, so the bill counts neither way.
    expect(trustIn(story).commitments).toMatchObject({ k: 0, n: 0 });
  });

  it('does not pass its due date on to a separate invoice for freight', () => {
    const story = voidedOn(130);
    story.invoice([{ kind: 'FREIGHT', minor: 600_00 }], 'F');
    expect(debts(story)).toEqual([[100_00, onDay(160)]]);
  });
});
