import fc from 'fast-check';
import { sumBy } from 'es-toolkit';
import { daysAfter, money, sumMinor, systemActor, type RecordedEvent } from '@jointly/kernel';
import { idIn, morning, receipt, Story, supplierId, treasurer } from '../testing';
import { getAccountingDate, PostObligation, type Posting } from '.';
import { ReverseItem, WriteOff } from './commands/correcting';
import { member } from './trust.fixture';

const day = (count: number) => daysAfter(morning, count);
const readingDays = [5, 15, 25, 35, 45];

/** A bill of 500 is written off on day 10. All else is entered on day 50, with its own earlier day. */
function begin(kind: 'MEMBER' | 'SUPPLIER' = 'MEMBER') {
  const story = new Story();
  const party = { kind, id: kind === 'MEMBER' ? member : supplierId };
  const bill = { itemId: 'bill', action: { kind: 'orderRound', id: 'round_1' }, dueAt: day(2) };
  story.does(PostObligation, { party, ...bill, amount: money(500, story.currency) }, systemActor);
  story.world.now = day(10);
  const writeOffId = idIn(story.writeOff(party.id, 'bill'), 'itemId');
  story.world.now = day(50);
  function confirm(entered: Parameters<Story['confirm']>[0]): string {
    story.confirm(entered);
    return idIn(entered, 'itemId');
  }
  const payment = { direction: 'IN', obligationId: 'bill', evidence: receipt } as const;
  const pay = (minor: number, on: number, more = {}) =>
    confirm(story.enter(party.id, minor, { ...payment, paidAt: day(on), ...more }));
  const reverse = (itemId: string, on: number) =>
    confirm(story.does(ReverseItem, { party, itemId, reason: 'Wrong.', datedAt: day(on) }, treasurer));
  const writeOff = (minor: number, on: number, more = {}) => {
    const fields = { party, itemId: 'bill', reason: 'Lost.', amount: money(minor, story.currency), datedAt: day(on) };
    return confirm(story.does(WriteOff, { ...fields, ...more }, treasurer));
  };
  const readLosses = () =>
    readingDays.map((until) => {
      const events = story.of(/^account-/) as RecordedEvent<{ type: string; data: Posting }>[];
      const early = events.filter((event) => getAccountingDate(event) < day(until));
      return sumMinor(early.flatMap(({ data }) => data.lines ?? []).filter(({ account }) => account === 'loss'));
    });
  return { pay, reverse, writeOff, writeOffId, readLosses };
}

describe('The loss on days 5, 15, 25, 35 and 45, after a bill of 500 was written off on day 10,', () => {
  it.each<[string, (book: ReturnType<typeof begin>) => unknown, number[]]>([
    ['a payment of day 3 comes', ({ pay }) => pay(500, 3), [0, 0, 0, 0, 0]],
    ['that payment is lowered', ({ pay }) => pay(300, 3, { replaces: pay(500, 3) }), [0, 200, 200, 200, 200]],
    ['an earlier payment follows a later one', ({ pay }) => [pay(500, 30), pay(500, 20)], [0, 500, 0, 0, 0]],
    [
      'that earlier payment is lowered',
      ({ pay }) => [pay(500, 30), pay(300, 20, { replaces: pay(500, 20) })],
      [0, 500, 200, 0, 0],
    ],
    [
      'it is paid, and withdrawn as a mistake',
      ({ pay, reverse, writeOffId }) => [pay(200, 20), reverse(writeOffId, 10)],
      [0, 0, 0, 0, 0],
    ],
    [
      'it is paid, withdrawn and restored',
      ({ pay, reverse, writeOffId }) => [pay(200, 20), reverse(reverse(writeOffId, 10), 10)],
      [0, 500, 300, 300, 300],
    ],
    [
      'it is paid, and withdrawn from day 40',
      ({ pay, reverse, writeOffId }) => [pay(200, 20), reverse(writeOffId, 40)],
      [0, 500, 300, 300, 0],
    ],
    [
      'a payment is returned and comes again, and the write-off is withdrawn',
      ({ pay, reverse, writeOffId }) => [reverse(pay(500, 20), 30), pay(500, 40), reverse(writeOffId, 10)],
      [0, 0, 0, 0, 0],
    ],
    [
      'a payment is returned, and the write-off is corrected to 300',
      ({ pay, reverse, writeOff, writeOffId }) => [
        reverse(pay(500, 20), 30),
        writeOff(300, 10, { replaces: writeOffId }),
      ],
      [0, 300, 0, 300, 300],
    ],
    [
      'a payment is returned, and one of day 3 comes',
      ({ pay, reverse }) => [reverse(pay(500, 20), 30), pay(200, 3)],
      [0, 300, 0, 300, 300],
    ],
    [
      'it is withdrawn from day 30, and written off again as of day 20',
      ({ reverse, writeOff, writeOffId }) => [reverse(writeOffId, 30), writeOff(500, 20)],
      [0, 500, 500, 500, 500],
    ],
  ])('if %s', (_title, act, losses) => {
    const book = begin();
    act(book);
    expect(book.readLosses()).toEqual(losses);
  });

  it('if a buyer’s payment of day 3 comes', () => {
    const book = begin('SUPPLIER');
    book.pay(200, 3);
    expect(book.readLosses()).toEqual([0, 300, 300, 300, 300]);
  });

  it('is what is unpaid on each day, whatever the order of entry', () => {
    const anyPayment = fc.record({
      minor: fc.constantFrom(100, 200),
      on: fc.constantFrom(3, 12, 20, 30),
      returnedAfter: fc.constantFrom(undefined, 0, 10),
    });
    const anyKind = fc.constantFrom('MEMBER', 'SUPPLIER' as const);
    const anyCase = fc.tuple(anyKind, fc.array(anyPayment, { maxLength: 2 }), fc.nat(3), fc.boolean());
    const property = fc.property(anyCase, ([kind, payments, withdrawnAt, isRestored]) => {
      const { pay, reverse, writeOffId, readLosses } = begin(kind);
      for (const { minor, on, returnedAfter } of payments) {
        const itemId = pay(minor, on);
        if (returnedAfter !== undefined) reverse(itemId, on + returnedAfter);
      }
      const withdrawalId = withdrawnAt > 0 ? reverse(writeOffId, withdrawnAt * 10) : undefined;
      if (withdrawalId && isRestored) reverse(withdrawalId, withdrawnAt * 10);
      const endsAt = withdrawalId && !isRestored ? withdrawnAt * 10 : Infinity;
      const sumPaid = (at: number) =>
        sumBy(payments, ({ minor, on, returnedAfter = Infinity }) => (on < at && at < on + returnedAfter ? minor : 0));
      expect(readLosses()).toEqual(readingDays.map((at) => (at > 10 && at < endsAt ? 500 - sumPaid(at) : 0)));
    });
    fc.assert(property, { seed: 1, numRuns: 200 });
  });
});
