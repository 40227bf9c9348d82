import { accountStream, CancelBulkPurchase, PostObligation, RecordAssetCost, WithdrawUse } from '@jointly/domain';
import {
  AssetStory,
  custodian,
  etb,
  idIn,
  january,
  memberId,
  monday,
  PurchaseStory,
  testAssociation,
  secondTreasurer,
  supplierId,
  filterPressId,
  tomorrow,
  treasurer,
} from '@jointly/domain/testing';
import { days, later, systemActor, type Instant } from '@jointly/kernel';
import type { ReadModels } from '../read-models';
import { sealed, lookAt } from '../testing/look-at';
import { buildBalanceSheet, sumResultsByAction } from './balance-sheet';
import { dueClockAt, standingAt } from './overdue';
import type { ItemFilter } from './conditions';

const first = memberId(1);
const second = memberId(2);

/** The first owes 9 500 and the second 19 000, in thirty days. */
const charged = () => new PurchaseStory({ wants: ['100', '200'] }).charge();

const statementOf = (story: PurchaseStory, party = first, page = { first: 10 }) =>
  lookAt(story, ({ accounts }) => accounts.statement(party, page));

const itemsOf = async (story: PurchaseStory, filter: ItemFilter) =>
  (await lookAt(story, ({ accounts }) => accounts.items({ first: 10 }, filter))).entries;

it('The bill for the use of an asset names the booking', async () => {
  const story = new AssetStory();
  const uses = ['10', '12'].map((hour) => story.uses(1, monday(`${hour}:00`), monday(`${Number(hour) + 1}:00`)));
  const { entries } = await lookAt(story, ({ accounts }) => accounts.items({ first: 10 }, { party: first }));
  expect(entries.map(({ bookingId }) => bookingId)).toEqual(uses);
});

describe('A member’s statement', () => {
  it('lists charges, payments and reversals, with the balance after each line', async () => {
    const story = charged();
    const paid = idIn(story.pay(first, 9_600_00), 'itemId');
    story.pay(first, 100_00, { direction: 'OUT' });
    story.reverse(first, paid);
    const { entries } = await statementOf(story);
    expect(entries.map(({ kind, amount, balance }) => [kind, amount.minor / 100, balance.minor / 100])).toEqual([
      ['CHARGE', 9_500, 9_500],
      ['PAYMENT_IN', -9_600, -100],
      ['PAYMENT_OUT', 100, 0],
      ['REVERSAL', 9_600, 9_600],
    ]);
    expect(entries[0]!.actionId).toBe(story.id);
  });

  it('lists the withdrawal of a bill that was written off, which leaves the balance as it was', async () => {
    const story = new AssetStory();
    const bookingId = story.uses(1, tomorrow(8), tomorrow(10));
    story.wait(100 * 24).writeOff(first, Object.keys(story.openOn(first))[0]!);
    story.does(WithdrawUse, { ...story.naming(bookingId), reason: 'It never happened.' }, custodian);
    const { entries } = await lookAt(story, ({ accounts }) =>
      accounts.statement(first, { first: 9 }, { withRecoveries: true }),
    );
    expect(entries.map(({ kind, amount, recovered }) => [kind, amount.minor, recovered?.minor])).toEqual([
      ['CHARGE', 400_00, undefined],
      ['WRITE_OFF', -400_00, undefined],
      ['CORRECTION', 0, 400_00],
    ]);
  });

  it('comes in pages and holds nobody else’s lines', async () => {
    const story = charged();
    story.pay(first, 9_500_00);
    const page = await statementOf(story, first, { first: 1 });
    const after = { first: 1, after: page.entries[0]!.since };
    const rest = await statementOf(story, first, after);
    expect([page.hasNextPage, rest.hasNextPage]).toEqual([true, false]);
    expect(rest.entries.map(({ kind }) => kind)).toEqual(['PAYMENT_IN']);
    expect((await statementOf(story, second)).entries).toMatchObject([{ kind: 'CHARGE', balance: etb(19_000) }]);
  });

  it('can begin with the latest line, whose balance includes all earlier ones', async () => {
    const story = charged();
    story.pay(first, 500_00);
    story.pay(first, 9_000_00);
    const balances = await lookAt(story, async ({ accounts }) => {
      const pageAfter = (after?: number) =>
        accounts.statement(first, { first: 2, ...(after && { after }) }, { latestFirst: true });
      const page = await pageAfter();
      const rest = await pageAfter(page.entries.at(-1)!.since);
      return [page, rest].map(({ entries, hasNextPage }) => [hasNextPage, ...entries.map(({ balance }) => balance)]);
    });
    expect(balances).toEqual([
      [true, etb(0), etb(9_000)],
      [false, etb(9_500)],
    ]);
  });
});

describe('A debt in the read model of accounts', () => {
  it('changes from due to overdue to settled, and is open again when its payment bounces', async () => {
    const story = charged();
    const dueAt = later(story.world.now, days(30));
    const [due] = await itemsOf(story, { party: first, open: true });
    expect(due).toMatchObject({ kind: 'CHARGE', open: etb(9_500), dueAt, settledAt: null, inFavourOf: 'ASSOCIATION' });
    expect([dueAt, later(dueAt, days(1))].map((at) => standingAt(due!, dueClockAt(at, 'UTC')))).toEqual([
      'DUE',
      'OVERDUE',
    ]);

    const paidAt = story.wait(33).world.now;
    const paid = idIn(story.pay(first, 9_500_00), 'itemId');
    expect(await itemsOf(story, { party: first, open: true })).toEqual([]);
    const [settled] = await itemsOf(story, { party: first });
    expect([settled!.settledAt, standingAt(settled!, dueClockAt(paidAt, 'UTC'))]).toEqual([paidAt, 'SETTLED']);

    story.reverse(first, paid);
    expect(await itemsOf(story, { open: true, party: first })).toMatchObject([
      { id: due!.id, open: etb(9_500), dueAt, settledAt: null },
    ]);
  });

  it('names the invoice that it is from, on the accounts of the supplier and of the members', async () => {
    const story = new PurchaseStory({ wants: ['100', '200'] }).order();
    story.deliver('300').invoice([{ kind: 'GOODS', minor: 300_00 }], 'A-12');
    const items = await itemsOf(story, { open: true });
    expect(items.map(({ kind, invoiceNumber }) => [kind, invoiceNumber])).toEqual([
      ['INVOICE', 'A-12'],
      ['CHARGE', 'A-12'],
      ['CHARGE', 'A-12'],
    ]);
  });

  it('is offset by a credit, and the rest of the credit is in the party’s favour', async () => {
    const story = charged();
    story.does(
      PostObligation,
      {
        party: { kind: 'MEMBER', id: first },
        itemId: 'surplus',
        action: { kind: 'campaign', id: 'f' },
        amount: etb(-9_600),
      },
      systemActor,
    );
    expect(await itemsOf(story, { party: first, open: true })).toMatchObject([
      { kind: 'CREDIT', amount: etb(9_600), open: etb(100), inFavourOf: 'PARTY' },
    ]);
    expect(await itemsOf(story, { party: supplierId })).toMatchObject([{ kind: 'INVOICE', amount: etb(28_500) }]);
  });

  it('is marked as lapsed after 60 unpaid days, and its whole amount stays open', async () => {
    const story = charged();
    const lapsedAt = story.wait(60).world.now;
    story.world.tick(accountStream(testAssociation, second));
    expect(await itemsOf(story, { party: second })).toMatchObject([{ lapsedAt, open: etb(19_000) }]);
  });
});

it('Account items can be filtered to the association’s own accounts, leaving out debts to a consortium', async () => {
  const story = charged();
  const action = { kind: 'consortium', id: 'consortium_press' } as const;
  const owed = { party: { kind: 'MEMBER' as const, id: first }, itemId: 'charge_there', action, amount: etb(5) };
  story.world.ask(PostObligation, { ...owed, book: 'consortium_press' }, systemActor);
  const inBooks = async (filter: ItemFilter) =>
    (await itemsOf(story, { party: first, ...filter })).map(({ bookId, amount }) => [bookId, amount.minor / 100]);
  expect(await inBooks({})).toEqual([
    [null, 9_500],
    ['consortium_press', 5],
  ]);
  expect(await inBooks({ book: null })).toEqual([[null, 9_500]]);
});

describe('An entered payment', () => {
  it('is listed with who entered it and, after its rejection, with who rejected it', async () => {
    const story = charged();
    const [obligationId] = Object.keys(story.openOn(second));
    const entered = story.enter(second, 5_00, { obligationId: obligationId! });
    expect(await itemsOf(story, { status: 'ENTERED' })).toMatchObject([
      { kind: 'PAYMENT_IN', enteredById: treasurer, decidedById: null, settlesId: obligationId, open: etb(0) },
    ]);
    story.reject(entered);
    expect(await itemsOf(story, { status: 'ENTERED' })).toEqual([]);
    expect(await itemsOf(story, { status: 'REJECTED' })).toMatchObject([
      { enteredById: treasurer, decidedById: secondTreasurer, reason: { field: sealed('Never came.') } },
    ]);
  });
});

it('A deposit for a bulk purchase is marked as reserved until the purchase is cancelled', async () => {
  const story = new PurchaseStory().order();
  story.pay(first, 3_000_00, { advanceFor: { kind: 'bulkPurchase', id: story.id } });
  story.pay(second, 1_000_00);
  const paid = async () => (await itemsOf(story, { inFavourOf: 'PARTY' })).map(({ isReserved }) => isReserved);
  expect(await paid()).toEqual([true, false]);
  story.does(CancelBulkPurchase, { reason: 'No seed is left.' });
  expect(await paid()).toEqual([false, false]);
});

/** A bought press, capital paid for it, a use that is paid in part, and a cost: in January and in February. */
function booked(): AssetStory {
  const story = new AssetStory({ until: 'REGISTERED' }).funds(200_000);
  for (const member of story.members) story.pay(member, 200_000_00);
  story.acquire().commission();
  story.uses(1, tomorrow(8), tomorrow(18));
  story.at(january(31, '20:00')).pay(first, 1_500_00);
  story.does(RecordAssetCost, { category: 'ENERGY', variable: true, amount: etb(300), supplierId });
  return story;
}

describe('The accounts of an association', () => {
  const read = <Answer>(question: (accounts: ReadModels['accounts']) => Promise<Answer>, story = booked()) =>
    lookAt(story, ({ accounts }) => question(accounts));
  const february = january(31, '21:00');

  it('give a balanced balance sheet for any date', async () => {
    const sheet = async (until: Instant) =>
      read(async (accounts) => {
        const balances = await accounts.balances({ until });
        return buildBalanceSheet(balances, 'ETB', await accounts.yearsOfBook().totalDebts({ until }));
      });
    const nothing = etb(0);
    const others = { unshared: nothing, tax: nothing, grants: nothing, reserves: nothing, capital: etb(600_000) };
    expect(await sheet(tomorrow(20))).toEqual({
      money: etb(600_000),
      receivables: etb(2_000),
      assets: etb(600_000),
      payables: etb(600_000),
      ...others,
      result: etb(2_000),
    });
    expect(await sheet(february)).toEqual({
      money: etb(601_500),
      receivables: etb(500),
      assets: etb(600_000),
      payables: etb(600_300),
      ...others,
      result: etb(1_700),
    });
  });

  it('tell what each joint action earned and cost in a period', async () => {
    const inPeriod = async (from: Instant, until: Instant) =>
      sumResultsByAction(await read((accounts) => accounts.balances({ from, until })));
    const of = { actionId: filterPressId };
    expect(await inPeriod(tomorrow(0), tomorrow(20))).toEqual([{ ...of, income: etb(2_000), costs: etb(0) }]);
    expect(await inPeriod(tomorrow(20), february)).toEqual([{ ...of, income: etb(0), costs: etb(300) }]);
  });

  it('list the items that were open on a past date, in the order of their due dates', async () => {
    const openAt = async (asOf: Instant) =>
      (await read((accounts) => accounts.yearsOfBook().openAt(asOf, 10))).map((item) => [item.partyId, item.open]);
    const dealer = ['supplier_dealer', etb(600_000)];
    expect(await openAt(tomorrow(20))).toEqual([dealer, [first, etb(2_000)]]);
    expect(await openAt(february)).toEqual([dealer, [first, etb(500)], [supplierId, etb(300)]]);
  });

  it('give a statement for each party and period, with a running balance', async () => {
    const page = await read((accounts) => accounts.statement(first, { first: 10 }, { from: tomorrow(0) }));
    expect(page.entries.map(({ amount, balance }) => [amount, balance])).toEqual([
      [etb(2_000), etb(2_000)],
      [etb(-1_500), etb(500)],
    ]);
  });
});

it('A write-off leaves no open item if the debt is cancelled afterwards', async () => {
  const story = charged().wait(31);
  const charge = story.account(first).items.first()!;
  story.writeOff(first, charge.itemId);
  const party = { kind: 'MEMBER' as const, id: first };
  const corrected = { party, itemId: 'corrected', action: charge.action!, amount: etb(-9_500), undoes: charge.itemId };
  story.world.ask(PostObligation, corrected, systemActor);
  expect(await itemsOf(story, { party: first, open: true })).toEqual([]);
  const openAt = await lookAt(story, ({ accounts }) => accounts.yearsOfBook().openAt(story.world.now, 10));
  expect(openAt.filter(({ partyId }) => partyId === first)).toEqual([]);
  expect((await statementOf(story)).entries.at(-1)!.balance).toEqual(etb(0));
});

it('The trial balance is zero, whatever was charged, paid and written off', async () => {
  const story = charged().wait(31);
  story.pay(first, 9_000_00);
  story.writeOff(first, story.account(first).items.first()!.itemId);
  const balances = await lookAt(story, ({ accounts }) => accounts.balances());
  expect(Object.fromEntries(balances.map(({ account, balance }) => [account, balance.minor / 100]))).toEqual({
    [`action:bulkPurchase:${story.id}`]: 0,
    bank: 9_000,
    loss: 500,
    [`party:${first}`]: 0,
    [`party:${second}`]: 19_000,
    [`party:${supplierId}`]: -28_500,
  });
});
