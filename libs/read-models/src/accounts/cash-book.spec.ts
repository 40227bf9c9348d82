import { EnterTransfer } from '@jointly/domain';
import { etb, memberId, PurchaseStory, treasurer } from '@jointly/domain/testing';
import { days, later, money, type Instant } from '@jointly/kernel';
import { lookAt } from '../testing/look-at';
import { agedDebts, type CashBookLine, type ItemDocument } from '.';
import { dueClockAt } from './overdue';

describe('The cash book', () => {
  it('lists confirmed payments and transfers by date, with running balances across pages', async () => {
    const story = new PurchaseStory().charge();
    const start = story.world.now;
    story.wait(10).pay(memberId(1), 500_00, { through: 'CASH', paidAt: later(start, days(5)) });
    const transfer = { from: 'CASH', to: 'BANK', amount: etb(200), reason: 'Slip 1' } as const;
    story.confirm(story.world.ask(EnterTransfer, transfer, treasurer));
    story.pay(memberId(2), 70_00, { paidAt: later(start, days(2)) });
    story.enter(memberId(2), 9_00);
    const said = ({ movements }: CashBookLine) =>
      movements.map(({ account, amount, balance }) => `${account} ${amount.minor / 100} ${balance.minor / 100}`).join();
    await lookAt(story, async ({ accounts }) => {
      const one = await accounts.cashBook({ first: 2 });
      const rest = await accounts.cashBook({ first: 1, after: one.entries[1]!.since });
      const lines = [...one.entries, ...rest.entries].map(said);
      expect(lines).toEqual(['BANK 70 70', 'CASH 500 500', 'CASH -200 300,BANK 200 270']);
      expect([one.hasNextPage, rest.hasNextPage]).toEqual([true, false]);
      const ofBank = { account: 'BANK', datedFrom: later(start, days(3)) } as const;
      expect((await accounts.cashBook({ first: 9 }, ofBank)).entries.map(said)).toEqual(['BANK 200 270']);
    });
  });
});

it('The ageing report groups debts by how many days they are overdue', () => {
  const now = '2026-06-01T08:00:00.000Z' as Instant;
  const debt = (overdue: number, minor: number, disputeId: string | null = null) => {
    const item = { partyId: 'mill', inFavourOf: 'ASSOCIATION', open: money(minor, 'ETB'), since: 1, disputeId };
    return { ...item, dueAt: later(now, -days(overdue)) } as ItemDocument;
  };
  const items = [0, 0.5, 30, 30.5, 60, 61, 90, 91, 400].map((overdue, place) => debt(overdue, 10 ** place));
  const [aged] = agedDebts([...items, debt(400, 2, 'dispute_1')], dueClockAt(now, 'UTC'));
  const { notDue, upTo30Days, upTo60Days, upTo90Days, over90Days, total } = aged!;
  expect([notDue, upTo30Days, upTo60Days, upTo90Days, over90Days, total].map(({ minor }) => minor)).toEqual([
    3, 110, 11_000, 1_100_000, 110_000_000, 111_111_113,
  ]);
});
