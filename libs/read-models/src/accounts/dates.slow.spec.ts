import { EnterTransfer, RecordInvoice, ReverseItem, startOfDate, VoidInvoice, WriteOff } from '@jointly/domain';
import { etb, idIn, memberId, paper, PurchaseStory, supplierId, treasurer } from '@jointly/domain/testing';
import { days, later, localDay, type Instant } from '@jointly/kernel';
import * as fc from 'fast-check';
import { lookAt } from '../testing/look-at';
import type { AccountQueries } from './queries';

const member = memberId(1);
const party = { kind: 'MEMBER', id: member } as const;

/** The member is billed 9,500.00 on day 10. */
function billed() {
  const story = new PurchaseStory({ wants: ['100', '200'] }).order();
  const start = story.world.now;
  story.wait(10).charge();
  const read = <Result>(query: (accounts: AccountQueries) => Promise<Result>) =>
    lookAt(story, ({ accounts }) => query(accounts));
  return { story, read, day: (count: number): Instant => later(start, days(count)) };
}

const balanceOf = async (accounts: AccountQueries, name: string, period: object) =>
  (await accounts.balances(period)).find(({ account }) => account === name)?.balance.minor ?? 0;

const openOf = async (accounts: AccountQueries, datedUntil: Instant) =>
  (await accounts.yearsOfBook().openBefore(datedUntil, 100)).filter(({ partyId }) => partyId === member);

describe('Accounting dates', () => {
  it('put a payment into the balance on the day it was made, not the day it was recorded', async () => {
    const { story, read, day } = billed();
    story.wait(5).pay(member, 9_500_00, { paidAt: day(12) });
    await read(async (accounts) => {
      expect(await balanceOf(accounts, 'bank', { datedUntil: day(13) })).toBe(9_500_00);
      expect(await balanceOf(accounts, 'bank', { until: day(13) })).toBe(0);
      expect(await balanceOf(accounts, 'bank', { datedFrom: day(13) })).toBe(0);
      const { entries } = await accounts.items({ first: 10 }, { party: member });
      expect(entries.at(-1)).toMatchObject({ datedAt: day(12), recordedAt: day(15) });
    });
  });

  it('put a supplier’s invoice into the balance on its invoice date, unless it was voided', async () => {
    const { story, read, day } = billed();
    const invoice = { supplierId, lines: [{ kind: 'FREIGHT' as const, amount: etb(5) }], evidence: paper };
    const record = (number: string, on: number) =>
      story.tries(RecordInvoice, { ...invoice, number, invoicedAt: day(on) }, treasurer);
    record('B-1', 2);
    story.does(VoidInvoice, { invoiceId: idIn(record('B-2', 2), 'invoiceId'), reason: 'Twice.' }, treasurer);
    expect(record('B-3', 11).refusal).toMatchObject({ code: 'OCCURRED_IN_THE_FUTURE', field: 'invoicedAt' });
    expect(await read((accounts) => balanceOf(accounts, `party:${supplierId}`, { datedUntil: day(3) }))).toBe(-5_00);
  });

  it('determine the order of a statement’s lines and running balances, across pages', async () => {
    const { story, read, day } = billed();
    story.wait(5).pay(member, 1_000_00, { paidAt: day(12) });
    story.pay(member, 500_00, { paidAt: day(3) });
    await read(async (accounts) => {
      const balances = async (request: object): Promise<number[]> => {
        const firstPage = await accounts.statement(member, { first: 1 }, request);
        const after = firstPage.entries[0]!.since;
        const rest = await accounts.statement(member, { first: 9, after }, request);
        return [...firstPage.entries, ...rest.entries].map(({ balance }) => balance.minor / 100);
      };
      expect(await balances({})).toEqual([9_500, 8_500, 8_000]);
      expect(await balances({ byDate: true })).toEqual([-500, 9_000, 8_000]);
      expect(await balances({ byDate: true, latestFirst: true })).toEqual([8_000, 9_000, -500]);
      expect(await balances({ datedFrom: day(4) })).toEqual([9_000, 8_000]);
    });
  });

  it('keep the lines of one day in the order of recording', async () => {
    const { story, read, day } = billed();
    story.pay(member, 9_500_00, { paidAt: later(day(10), -3_600_000) });
    const { entries } = await read((accounts) => accounts.statement(member, { first: 9 }, { byDate: true }));
    expect(entries.map(({ kind }) => kind)).toEqual(['CHARGE', 'PAYMENT_IN']);
  });

  it('show a payment as credit until the date of the bill that it settles', async () => {
    const { story, read, day } = billed();
    story.wait(5).pay(member, 500_00, { paidAt: day(3) });
    await read(async (accounts) => {
      expect(await openOf(accounts, day(4))).toMatchObject([{ kind: 'PAYMENT_IN', open: etb(500) }]);
      expect(await openOf(accounts, day(11))).toMatchObject([{ kind: 'CHARGE', open: etb(9_000) }]);
    });
  });

  it('of a transfer are the day it was entered or the day the treasurer gives, not the day it is confirmed', async () => {
    const { story, read, day } = billed();
    const transfer = { amount: etb(1), from: 'BANK', to: 'CASH', reason: 'For the market.' } as const;
    const entries = [transfer, { ...transfer, datedAt: day(2) }].map((entry) =>
      story.does(EnterTransfer, entry, treasurer),
    );
    story.wait(5);
    for (const entry of entries) story.confirm(entry);
    await read(async (accounts) => {
      expect(await balanceOf(accounts, 'cash', { datedUntil: day(3) })).toBe(100);
      expect(await balanceOf(accounts, 'cash', { datedUntil: day(11) })).toBe(200);
    });
  });

  it('of a reversal, write-off or transfer are refused if they are in the future or precede the original item', () => {
    const { story, day } = billed();
    const [bill] = Object.keys(story.openOn(member));
    const payment = idIn(story.wait(60).pay(member, 1_00, { paidAt: day(12) }), 'itemId');
    const entry = (itemId: string, on: number) => ({ party, itemId, reason: 'A mistake.', datedAt: day(on) });
    const transfer = { amount: etb(1), from: 'BANK', to: 'CASH', reason: 'Change.', datedAt: day(71) } as const;
    const answers = [
      story.tries(ReverseItem, entry(payment, 11), treasurer),
      story.tries(WriteOff, entry(bill!, 9), treasurer),
      story.tries(ReverseItem, entry(payment, 71), treasurer),
      story.tries(EnterTransfer, transfer, treasurer),
      story.tries(ReverseItem, entry(payment, 12), treasurer),
    ];
    expect(answers.map(({ refusal }) => refusal && `${refusal.code} ${refusal.field}`)).toEqual([
      'TOLD_OUT_OF_ORDER datedAt',
      'TOLD_OUT_OF_ORDER datedAt',
      'OCCURRED_IN_THE_FUTURE datedAt',
      'OCCURRED_IN_THE_FUTURE datedAt',
      undefined,
    ]);
  });

  it('of a reversal or write-off are the time of the original item if they name its day', () => {
    const { story, day } = billed();
    const [bill] = Object.keys(story.openOn(member));
    const payment = idIn(story.pay(member, 1_00, { paidAt: day(10) }), 'itemId');
    const zone = 'Africa/Addis_Ababa';
    const entry = { party, reason: 'A mistake.', datedAt: startOfDate(localDay(day(10), zone), zone) };
    const answers = [
      story.tries(WriteOff, { ...entry, itemId: bill!, beforeDue: true }, treasurer),
      story.tries(ReverseItem, { ...entry, itemId: payment }, treasurer),
    ];
    for (const answer of answers) expect(answer).toMatchObject({ events: [{ data: { datedAt: day(10) } }] });
  });

  it('give open items that add up to the member’s balance on every day, whatever is paid and bounces', async () => {
    const payment = fc.record({
      minor: fc.integer({ min: 1, max: 7_000_00 }),
      on: fc.integer({ min: 0, max: 20 }),
      bouncesAfter: fc.option(fc.integer({ min: 0, max: 9 })),
    });
    const holds = fc.property(fc.array(payment, { minLength: 3, maxLength: 7 }), async (payments) => {
      const { story, read, day } = billed();
      story.wait(20);
      const ids = payments.map(({ minor, on }) => idIn(story.pay(member, minor, { paidAt: day(on) }), 'itemId'));
      for (const [index, { on, bouncesAfter }] of payments.entries()) {
        const bounce = { party, itemId: ids[index]!, reason: 'Bounced.', datedAt: day(on + (bouncesAfter ?? 0)) };
        if (bouncesAfter !== null) story.confirm(story.does(ReverseItem, bounce, treasurer));
      }
      await read(async (accounts) => {
        for (let count = 0; count <= 31; count++) {
          const items = await openOf(accounts, day(count));
          const open = items.map((item) => (item.inFavourOf === 'PARTY' ? -1 : 1) * item.open.minor);
          const balance = await balanceOf(accounts, `party:${member}`, { datedUntil: day(count) });
          expect(open.reduce((sum, minor) => sum + minor, 0)).toBe(balance);
        }
      });
    });
    await fc.assert(holds, { seed: 52, numRuns: 12, endOnFailure: true });
  }, 120_000);
});
