import { CloseYear, ConfirmYearChange, RecordAssetCost, ReopenYear, type RecordedAccountEvent } from '@jointly/domain';
import { coordinator, etb, idIn, memberId, treasurer, supplierId, type AssetStory } from '@jointly/domain/testing';
import { daysAfter, instant, type Instant } from '@jointly/kernel';
import { AccountQueries, accounts, wholeList } from '@jointly/read-models';
import { withReadModels } from '../simulation/figures';
import { exportYears, requireRecomputed } from '../simulation/laws/signed-year';
import { december, january, trades, type Trade } from './trades';
import { Dice } from '../simulation/dice';

const yearEnds = [instant('2026-12-31T21:00:00Z'), instant('2027-12-31T21:00:00Z')] as const;

/** The balances and the debts of both annual statements. */
const readYears = ({ story: { world } }: Trade) =>
  withReadModels(world, [accounts], (open) => {
    const book = new AccountQueries(open(accounts)).yearsOfBook();
    const years = yearEnds.map(async (until) => ({
      balances: await book.balancesCounting(until),
      debts: await book.totalDebts({ datedUntil: until }),
    }));
    return Promise.all(years);
  });

function closeYear({ story: { world } }: Trade, yearEndsAt: Instant): void {
  world.now = daysAfter(yearEndsAt, 10);
  const closing = world.ask(CloseYear, { yearEndsAt, cashCounted: etb(0), isBankCompared: true }, treasurer);
  expect(
    world.ask(ConfirmYearChange, { yearChangeId: idIn(closing, 'yearChangeId') }, coordinator).refusal,
  ).toBeUndefined();
}

const findLastPayment = ({ story: { world } }: Trade) =>
  world.log.findLast(({ type, data }) => type === 'ItemPosted' && data['kind'] === 'PAYMENT')!
    .data as unknown as Payment;

type Payment = RecordedAccountEvent<'ItemPosted'>['data'];

function undoLastPayment(trade: Trade): void {
  const { party, itemId } = findLastPayment(trade);
  expect(trade.story.reverse(party.id, itemId).refusal).toBeUndefined();
}

function correctPaymentDay(trade: Trade, paidAt: Instant): void {
  const { party, itemId: replaces, amount } = findLastPayment(trade);
  const direction = amount.minor < 0 ? 'IN' : 'OUT';
  expect(trade.story.pay(party.id, Math.abs(amount.minor), { direction, paidAt, replaces }).refusal).toBeUndefined();
}

const ways = [
  ['into the old year', january, [december]],
  ['into the new year, back, and there again', december, [january, december, january]],
] as const;

describe.each(Object.entries(trades))('A %s whose day is corrected after the billing', (_kind, enter) => {
  describe.each([
    ['paid', true],
    ['unpaid', false],
  ])('and that is %s', (_title, isPaid) => {
    it.each(ways)('has the statements of a right one, if it moves %s', async (_way, wrongDay, days) => {
      const corrected = enter(wrongDay, isPaid);
      const right = enter(days.at(-1)!, isPaid);
      for (const trade of [corrected, right]) trade.amend();
      for (const day of days) corrected.correctDay(day);
      expect(await readYears(corrected)).toEqual(await readYears(right));
      for (const trade of [corrected, right]) trade.amend();
      expect(await readYears(corrected)).toEqual(await readYears(right));
      expect(corrected.story.world.startOver()).toEqual([]);
      expect(right.story.world.log.filter(({ data }) => 'movedDays' in data)).toEqual([]);
    });
  });

  it('has the statements of a right one, if its payment’s day is corrected too', async () => {
    const trade = enter(january, true);
    const { paidAt } = findLastPayment(trade);
    correctPaymentDay(trade, january);
    trade.correctDay(december);
    correctPaymentDay(trade, paidAt!);
    expect(await readYears(trade)).toEqual(await readYears(enter(december, true)));
    trade.correctDay(january);
    expect(await readYears(trade)).toEqual(await readYears(enter(january, true)));
  });

  it.each([1, 2])('has the statements of a right one after any corrections, with seed %i', async (seed) => {
    const dice = new Dice(seed);
    const steps = Array.from({ length: 7 }, () => dice.pick(['day', 'payment', 'amount']));
    const days = dice.oneIn(2) ? [december, january] : [january, december];
    const trade = enter(days[0]!, true);
    const paymentDays = [findLastPayment(trade).paidAt!, daysAfter(january, 2)];
    const amendments = steps.flatMap((step, index) => (step === 'amount' ? index : [])).slice(0, 3);
    for (const [index, step] of steps.entries()) {
      if (step === 'day') trade.correctDay(days.reverse()[0]!);
      if (step === 'payment') correctPaymentDay(trade, paymentDays.reverse()[0]!);
      if (amendments.includes(index)) trade.amend();
    }
    if (paymentDays[0]! > january) correctPaymentDay(trade, paymentDays[1]!);
    const right = enter(days[0]!, true);
    for (const _ of amendments) right.amend();
    expect(await readYears(trade)).toEqual(await readYears(right));
  });

  it.each([
    ['December', january, december],
    ['January', december, january],
  ])('stays in a closed year’s statement as of %s, which an auditor recomputes', async (_month, wrongDay, day) => {
    const trade = enter(wrongDay, true);
    trade.correctDay(day);
    closeYear(trade, yearEnds[0]);
    const closed = await readYears(trade);
    trade.correctDay(wrongDay);
    expect((await readYears(trade))[0]).toEqual(closed[0]);
    closeYear(trade, yearEnds[1]);
    for (const exported of await exportYears(trade.story.world, yearEnds)) requireRecomputed(exported);
  });
});

describe.each(Object.entries(trades))('A %s with a corrected day', (_kind, enter) => {
  it.each(ways)(
    'has the debts of a right one after a payment bounced, if it moves %s',
    async (_way, wrongDay, days) => {
      const corrected = enter(wrongDay, true);
      const right = enter(days.at(-1)!, true);
      for (const trade of [corrected, right]) undoLastPayment(trade);
      for (const day of days) corrected.correctDay(day);
      expect(await readYears(corrected)).toEqual(await readYears(right));
      corrected.correctDay(wrongDay);
      const unchanged = enter(wrongDay, true);
      undoLastPayment(unchanged);
      expect(await readYears(corrected)).toEqual(await readYears(unchanged));
    },
  );
});

it('A payment settles another cost until it bounced, if its own cost moves into the new year', async () => {
  const enter = () => trades['machine’s cost']!(december, true);
  const moved = enter();
  const right = enter();
  const cost = { category: 'MAINTENANCE', variable: false, amount: etb(90), supplierId } as const;
  (moved.story as AssetStory).does(RecordAssetCost, cost, treasurer, december);
  for (const trade of [moved, right]) undoLastPayment(trade);
  moved.correctDay(january);
  expect((await readYears(moved))[0]).toEqual((await readYears(right))[0]);
});

it('A bill keeps its date in a closed year, and gets the corrected one when that year is reopened', async () => {
  const trade = trades['purchase']!(december, false);
  const { world } = trade.story;
  const readDates = () =>
    withReadModels(world, [accounts], async (open) => {
      const { entries } = await new AccountQueries(open(accounts)).items(wholeList, { party: memberId(1) });
      return entries.map(({ datedAt }) => datedAt);
    });
  closeYear(trade, yearEnds[0]);
  trade.correctDay(january);
  expect(await readDates()).toEqual([december]);
  const reopening = world.ask(ReopenYear, { yearEndsAt: yearEnds[0], reason: 'A day was wrong.' }, treasurer);
  world.ask(ConfirmYearChange, { yearChangeId: idIn(reopening, 'yearChangeId') }, coordinator);
  expect(await readDates()).toEqual([january]);
  expect(await readYears(trade)).toEqual(await readYears(trades['purchase']!(january, false)));
});
