import * as fc from 'fast-check';
import { sumBy } from 'es-toolkit';
import { daysAfter, money, sumMinor, systemActor, type RecordedEvent } from '@jointly/kernel';
import { idIn, morning, receipt, Story, supplierId, treasurer } from '../testing';
import { getAccountingDate, PostObligation, type Posting } from '.';
import { ReverseItem, WriteOff } from './commands/correcting';
import { EnterIncomeOrExpense } from './commands/own-entries';
import { member } from './trust.fixture';

const day = (count: number) => daysAfter(morning, count);
const readingDays = [5, 15, 25, 35, 45];

const listLosses = (story: Story) =>
  readingDays.map((until) => {
    const events = story.of(/^account-/) as RecordedEvent<{ type: string; data: Posting }>[];
    const early = events.filter((event) => getAccountingDate(event) < day(until));
    return sumMinor(early.flatMap(({ data }) => data.lines ?? []).filter(({ account }) => account === 'loss'));
  });

/** A bill of 500 is written off as of day 10. Everything is entered on day 50, with its own earlier day. */
function begin(kind: 'MEMBER' | 'SUPPLIER' = 'MEMBER', writtenOff = 500) {
  const story = new Story();
  const party = { kind, id: kind === 'MEMBER' ? member : supplierId };
  const bill = { itemId: 'bill', action: { kind: 'orderRound', id: 'round_1' } as const, dueAt: day(2) };
  story.does(PostObligation, { party, ...bill, amount: money(500, story.currency) }, systemActor);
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
  const lower = (minor: number, on: number) => {
    const note = {
      itemId: 'note',
      action: bill.action,
      corrects: true as const,
      amount: money(-minor, story.currency),
    };
    story.does(PostObligation, { party, ...note, datedAt: day(on) }, systemActor);
  };
  const writeOffId = writeOff(writtenOff, 10);
  const readLosses = () => listLosses(story);
  const readOpen = () => story.owes(party.id);
  return { pay, reverse, lower, writeOff, writeOffId, readLosses, readOpen };
}

const anyKind = fc.constantFrom('MEMBER', 'SUPPLIER' as const);
const anyStep = fc.record({
  type: fc.constantFrom('payment', 'payment', 'write-off', 'withdrawal'),
  minor: fc.constantFrom(100, 200),
  on: fc.constantFrom(3, 12, 20, 30),
  undoneAfter: fc.constantFrom(undefined, 0, 10),
});
const anySteps = fc.array(anyStep, { maxLength: 4 });
type Step = typeof anyStep extends fc.Arbitrary<infer Value> ? Value : never;

/** Plays the steps that the account allows, and compares the books with a calculation by hand. */
function requireDailyLoss(kind: 'MEMBER' | 'SUPPLIER', first: number, steps: readonly Step[]): void {
  const { pay, reverse, writeOff, writeOffId, readLosses } = begin(kind, first);
  const paid: { on: number; minor: number }[] = [];
  const writtenOff = [{ on: 10, minor: first }];
  const sumAt = (changes: typeof paid, at = Infinity) => sumBy(changes, ({ on, minor }) => (on < at ? minor : 0));
  for (const { type, minor, on, undoneAfter } of steps) {
    const isPossible = {
      payment: sumAt(paid) + minor <= 500,
      'write-off': sumAt(paid) + sumAt(writtenOff) + minor <= 500,
      withdrawal: on > 10 && writtenOff.every((change) => change.minor > 0),
    }[type];
    if (!isPossible) continue;
    const enter = { payment: pay, 'write-off': writeOff, withdrawal: () => reverse(writeOffId, on) }[type];
    const itemId = enter(minor, on);
    const changes = type === 'payment' ? paid : writtenOff;
    const added = type === 'withdrawal' ? -first : minor;
    changes.push({ on, minor: added });
    if (undoneAfter === undefined) continue;
    reverse(itemId, on + undoneAfter);
    changes.push({ on: on + undoneAfter, minor: -added });
  }
  const expected = readingDays.map((at) => Math.min(sumAt(writtenOff, at), Math.max(0, 500 - sumAt(paid, at))));
  expect(readLosses()).toEqual(expected);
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
    [
      'a payment is returned, and the bill is lowered',
      ({ pay, reverse, lower }) => [reverse(pay(500, 20), 30), lower(100, 10)],
      [0, 400, 0, 400, 400],
    ],
    [
      'a part is paid, and the bill is lowered later',
      ({ pay, lower }) => [pay(400, 20), lower(200, 30)],
      [0, 500, 100, 0, 0],
    ],
  ])('if %s', (_title, act, losses) => {
    const book = begin();
    act(book);
    expect(book.readLosses()).toEqual(losses);
  });

  it('is the smaller of what is written off and what is unpaid on each day, whatever the order of entry', async () => {
    await fc.assert(fc.property(anyKind, fc.constantFrom(500, 300), anySteps, requireDailyLoss), {
      seed: 1,
      numRuns: 400,
    });
  });
});

it('An earlier payment of a written-off claim outside of any joint action is no gain', () => {
  const story = new Story();
  story.world.now = day(10);
  const claim = {
    account: 'revenue:donations',
    amount: money(500, story.currency),
    isUnpaid: true,
    supplierId,
  } as const;
  const dates = { paidAt: day(0), dueAt: day(2) };
  const entered = story.does(EnterIncomeOrExpense, { ...claim, ...dates, reason: 'Due.', reference: 'V-1' }, treasurer);
  story.confirm(entered);
  const obligationId = idIn(entered, 'itemId');
  story.writeOff(supplierId, obligationId);
  story.confirm(story.enter(supplierId, 200, { direction: 'IN', obligationId, paidAt: day(3), evidence: receipt }));
  expect(listLosses(story)).toEqual([0, 300, 300, 300, 300]);
});

describe.each(['MEMBER', 'SUPPLIER'] as const)('A wrong payment of a %s has recovered a loss', (kind) => {
  it.each([
    [500, 200, [0, 500, 500, 300, 300], 0],
    [400, 200, [0, 500, 500, 300, 300], 0],
    [500, 500, [0, 500, 500, 0, 0], 0],
    [500, 600, [0, 500, 500, 0, 0], -100],
  ])('of %i, and is reversed only after the right one of %i was entered', (wrong, right, losses, balance) => {
    const { pay, reverse, readLosses, readOpen } = begin(kind);
    const wrongId = pay(wrong, 20);
    pay(right, 30);
    const reversalId = reverse(wrongId, 20);
    expect([readLosses(), readOpen()]).toEqual([losses, balance]);
    reverse(reversalId, 20);
    expect([readLosses().at(-1), readOpen()]).toEqual([0, 500 - wrong - right]);
  });
});
