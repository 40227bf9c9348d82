import {
  buildSection,
  localTime,
  balancesOfYear,
  CloseYear,
  ConfirmYearChange,
  EnterTransfer,
  RejectYearChange,
  ReopenYear,
  SetAccountNumbers,
  type EntryLine,
} from '@jointly/domain';
import { etb, idIn, memberId, PurchaseStory, secondTreasurer, Story, treasurer } from '@jointly/domain/testing';
import { days, ifSet, instant, later, type Instant } from '@jointly/kernel';
import { sortBy } from 'es-toolkit';
import * as fc from 'fast-check';
import { lookAt } from '../../testing/look-at';
import type { AccountQueries } from '../queries';
import { standingClosings } from './closings';
import { cutsOfClosing, cutsOfYear } from './cuts';
import type { Posting } from './queries';

const member = memberId(1);
/** The first moment of a year in Addis Ababa. */
const startOf = (year: number): Instant => instant(`${year - 1}-12-31T21:00:00Z`);
const yearOf = (year: number) => ({ startsAt: startOf(year), endsAt: startOf(year + 1) });
const read = <Result>(story: Pick<Story, 'world'>, query: (accounts: AccountQueries) => Promise<Result>) =>
  lookAt(story, ({ accounts }) => query(accounts));

type Books = Pick<Story, 'world'>;

/** Proposes and approves, if the rules allow it. */
function change({ world }: Books, what: 'close' | 'reopen', year: number): boolean {
  const yearEndsAt = startOf(year + 1);
  const proposed =
    what === 'close'
      ? world.ask(CloseYear, { yearEndsAt, cashCounted: etb(0) }, treasurer)
      : world.ask(ReopenYear, { yearEndsAt, reason: 'An invoice came late.' }, treasurer);
  if (proposed.refusal) return false;
  return !world.ask(ConfirmYearChange, { yearChangeId: idIn(proposed, 'yearChangeId') }, secondTreasurer).refusal;
}

/** The member was billed 9,500.00 in January 2026, and it is 10 January 2027. */
function billed(rules = {}) {
  const story = new PurchaseStory({ wants: ['100', '200'], rules }).charge();
  story.world.now = instant('2027-01-10T08:00:00Z');
  return story;
}

const counted = async (accounts: AccountQueries, datedUntil: Instant) =>
  Object.fromEntries(
    (await accounts.balances({ datedUntil })).flatMap(({ account, balance }) =>
      balance.minor === 0 ? [] : [[account, balance.minor]],
    ),
  );

describe('A payment of December that is confirmed after the year was closed', () => {
  const paidAt = instant('2026-12-30T09:00:00Z');

  function paidLate() {
    const story = billed();
    const entered = story.enter(member, 500_00, { paidAt });
    change(story, 'close', 2026);
    return { story, itemId: idIn(story.confirm(entered), 'itemId') };
  }

  const stateOf = (story: Books, itemId: string) =>
    read(story, async (accounts) => {
      const [item] = await accounts.itemsById([itemId]);
      const open = await accounts.yearsOfBook().openBefore(startOf(2027), 10);
      const [line] = (await accounts.statement(member, { first: 1 }, { latestFirst: true })).entries;
      expect(line).toMatchObject({ datedAt: item!.datedAt, belongsAt: item!.belongsAt });
      const owed = open.find(({ partyId }) => partyId === member)!.open.minor;
      const { bank } = await counted(accounts, startOf(2027));
      return { datedAt: item!.datedAt, belongsAt: item!.belongsAt, owed, bank };
    });

  it('is posted on 1 January, and keeps its December date in the field belongsAt', async () => {
    const { story, itemId } = paidLate();
    expect(await stateOf(story, itemId)).toEqual({ datedAt: startOf(2027), belongsAt: paidAt, owed: 9_500_00 });
  });

  it('counts in December if the balances are asked to include postings made after the closing', async () => {
    const { story } = paidLate();
    const bankBefore = (until: Instant) =>
      read(story, async (accounts) => (await accounts.yearsOfBook().posted({ until, sequence: null })).get('bank'));
    expect([await bankBefore(paidAt), await bankBefore(later(paidAt, 1))]).toEqual([undefined, 500_00]);
  });

  it('moves into December’s accounts when the year is reopened and closed again', async () => {
    const { story, itemId } = paidLate();
    expect([change(story, 'reopen', 2026), change(story, 'close', 2026)]).toEqual([true, true]);
    expect(await stateOf(story, itemId)).toEqual({ datedAt: paidAt, belongsAt: null, owed: 9_000_00, bank: 500_00 });
    const statements = await read(story, async (accounts) => {
      const queries = accounts.yearsOfBook();
      const { closings } = await queries.years();
      return Promise.all(
        closings.map(async (closing) => [
          closing.number,
          (await queries.posted(cutsOfClosing(closing).closing)).get('bank'),
        ]),
      );
    });
    expect(statements).toEqual([
      [1, undefined],
      [2, 500_00],
    ]);
  });
});

it('A financial statement shows the fee of a purchase as income, although it is posted to the reserve', async () => {
  const story = billed({ purchaseFee: '0.01' });
  const balances = await read(story, (accounts) =>
    accounts.yearsOfBook().balances({ until: startOf(2027), sequence: null }),
  );
  expect(story.balance('reserve')).toBeLessThan(0);
  const { rows } = buildSection('INCOME', balances, new Map(), 'ETB');
  expect(rows).toMatchObject([{ group: 'ACTION_FEES', amount: { minor: -story.balance('reserve') } }]);
  expect([...balances.values()].reduce((sum, minor) => sum + minor)).toBe(0);
});

it('A financial statement shows money for a campaign as income, and money for a shared asset as equity', () => {
  const balances = new Map([
    ['capital:campaign:campaign_1', -30],
    ['grant:campaign:campaign_1', -70],
    ['capital:sharedAsset:asset_1', -5],
  ]);
  const rowsOf = (section: 'INCOME' | 'EQUITY') => buildSection(section, balances, new Map(), 'ETB').rows;
  expect(rowsOf('INCOME')).toMatchObject([{ group: 'ACTION_INCOME', actionId: 'campaign_1', amount: { minor: 100 } }]);
  expect(rowsOf('EQUITY')).toMatchObject([{ group: 'CAPITAL', amount: { minor: 5 } }]);
});

it('A financial statement has a row for each expense category, and puts custom categories in the group EXPENSE_OTHER', () => {
  const balances = new Map([
    ['expense:insurance', 30],
    ['expense:other', 5],
    ['expense:rent', 70],
  ]);
  expect(buildSection('EXPENSE', balances, new Map(), 'ETB').rows).toMatchObject([
    { group: 'EXPENSE_RENT', categoryAccount: 'expense:rent', actionId: null, amount: { minor: 70 } },
    { group: 'EXPENSE_OTHER', categoryAccount: 'expense:insurance', amount: { minor: 30 } },
    { group: 'EXPENSE_OTHER', categoryAccount: 'expense:other', amount: { minor: 5 } },
  ]);
});

it.each([
  ['are shown separately in a financial statement', true, 9_500_00],
  ['stay netted in a year that was closed with net figures', false, 0],
])('A party’s debts and its credit balance %s', async (_, isGross, owed) => {
  const story = billed();
  change(story, 'close', 2026);
  if (!isGross) delete (story.world.log.find(({ type }) => type === 'YearClosed')!.data as { isGross?: true }).isGross;
  const debts = await read(story, async (accounts) => {
    const queries = accounts.yearsOfBook();
    return queries.debtsApart(cutsOfYear(yearOf(2027), await queries.years()).opening);
  });
  expect(debts.get(`party:${member}`) ?? 0).toBe(owed);
});

it('Setting the bookkeeping account number for cash keeps the number that was set for the bank', async () => {
  const story = billed();
  story.does(SetAccountNumbers, { numbers: [{ group: 'BANK', number: '512' }] }, treasurer);
  story.does(SetAccountNumbers, { numbers: [{ group: 'CASH', number: '530' }] }, treasurer);
  const proposed = story.does(CloseYear, { yearEndsAt: startOf(2027), cashCounted: etb(0) }, treasurer);
  story.does(RejectYearChange, { yearChangeId: idIn(proposed, 'yearChangeId') }, treasurer);
  expect(await read(story, (accounts) => accounts.yearsOfBook().years())).toMatchObject({
    numbers: { BANK: '512', CASH: '530' },
    closings: [],
    waiting: null,
  });
});

describe('After any random sequence of payments, reversals, year closings and reopenings', () => {
  const years = [2026, 2027, 2028];
  const year = fc.constantFrom(...years);
  // Days near the turn of a year are the likely ones to go wrong.
  const date = fc.tuple(year, fc.constantFrom(-1, 0, days(180))).map(([one, ms]) => later(startOf(one + 1), ms));
  const step = fc.oneof(
    fc.record({ does: fc.constantFrom('pay', 'bounce', 'lose'), minor: fc.integer({ min: 1, max: 6_000_00 }), date }),
    fc.record({ does: fc.constantFrom('close', 'close', 'reopen') }),
  );
  type Step = typeof step extends fc.Arbitrary<infer One> ? One : never;

  /** Plays the steps. For each closing it notes the balances, summed from the log as it was then. */
  function play(steps: readonly Step[]) {
    const story = billed();
    story.world.now = instant('2029-12-01T08:00:00Z');
    const atClosing: Record<string, number>[] = [];
    let next = 2026;
    for (const one of steps) {
      if ('date' in one) post(story, one);
      else if (one.does === 'reopen') next -= Number(change(story, 'reopen', next - 1));
      else if (change(story, 'close', next)) atClosing.push(sumsInLog(story, startOf(++next)));
    }
    return { story, atClosing };
  }

  function post(story: PurchaseStory, { does, minor, date: at }: Extract<Step, { date: Instant }>): void {
    const loss = {
      amount: { minor, currency: 'ETB' },
      from: 'BANK',
      to: 'LOSS',
      reason: 'Lost.',
      datedAt: at,
    } as const;
    if (does === 'lose') return void story.confirm(story.does(EnterTransfer, loss, treasurer));
    const paid = story.pay(member, minor, { paidAt: at });
    if (does === 'bounce') story.reverse(member, idIn(paid, 'itemId'));
  }

  function sumsInLog({ world }: Books, until: Instant): Record<string, number> {
    const sums: Record<string, number> = {};
    for (const { type, data, occurredAt } of world.log) {
      const { lines, paidAt, datedAt } = data as { lines: EntryLine[]; paidAt?: Instant; datedAt?: Instant };
      if (type !== 'ItemPosted' || (datedAt ?? paidAt ?? occurredAt) >= until) continue;
      for (const { account, minor } of lines) sums[account] = (sums[account] ?? 0) + minor;
    }
    return Object.fromEntries(Object.entries(sums).filter(([, minor]) => minor !== 0));
  }

  const holds = (
    seed: number,
    check: (accounts: AccountQueries, atClosing: Record<string, number>[]) => Promise<void>,
  ) =>
    fc.assert(
      fc.property(fc.array(step, { minLength: 12, maxLength: 24 }), (steps) => {
        const { story, atClosing } = play(steps);
        return read(story, (accounts) => check(accounts, atClosing));
      }),
      { seed, numRuns: 12, endOnFailure: true },
    );

  it(
    'no later command changes a closed year, or a statement that was replaced',
    () =>
      holds(52, async (accounts, atClosing) => {
        expect((await accounts.closedBalances()).map(({ closed }) => closed.balances)).toEqual(atClosing);
        const book = await accounts.yearsOfBook().years();
        for (const closing of standingClosings(book)) {
          const expected = atClosing[book.closings.indexOf(closing)]!;
          expect(await counted(accounts, closing.endsAt)).toEqual(expected);
          const open = (await accounts.yearsOfBook().openBefore(closing.endsAt, 100)).filter(
            ({ partyId }) => partyId === member,
          );
          const owed = open.reduce((sum, item) => sum + (item.inFavourOf === 'PARTY' ? -1 : 1) * item.open.minor, 0);
          expect(owed).toBe(expected[`party:${member}`] ?? 0);
        }
      }),
    120_000,
  );

  it(
    'each year opens with the previous closing balances, and its journal adds up to its own closing balances',
    () =>
      holds(53, async (accounts) => {
        const queries = accounts.yearsOfBook();
        const book = await queries.years();
        let carried = new Map<string, number>();
        for (const { startsAt, endsAt } of [...years, 2029].map(yearOf)) {
          const { opening, closing } = cutsOfYear({ startsAt, endsAt }, book);
          const balances = balancesOfYear(carried, carried);
          const broughtForward = await queries.balancesCounting(startsAt);
          expect(balancesOfYear(broughtForward, broughtForward)).toEqual(balances);
          const sums = new Map(balances);
          for (const { lines } of (await queries.journal(startsAt, endsAt, { first: 1000 })).entries)
            for (const { account, amount } of lines) sums.set(account, (sums.get(account) ?? 0) + amount.minor);
          const statement = balancesOfYear(await queries.balances(opening), await queries.balances(closing));
          expect(statement).toEqual(new Map([...sums].filter(([, minor]) => minor !== 0)));
          carried = new Map(statement);
        }
      }),
    120_000,
  );

  it(
    'the journal sorted by day has, over all its pages, the same postings as the unsorted journal',
    () =>
      holds(54, async (accounts) => {
        const queries = accounts.yearsOfBook();
        const { startsAt, endsAt } = yearOf(2027);
        const { entries } = await queries.journal(startsAt, endsAt, { first: 1000 });
        const byDay: Posting[] = [];
        for (let hasMore = true; hasMore;) {
          const page = await queries.journal(
            startsAt,
            endsAt,
            { first: 2, ...ifSet({ after: byDay.at(-1)?.since }) },
            true,
          );
          byDay.push(...page.entries);
          hasMore = page.hasNextPage;
        }
        const dayOf = ({ datedAt }: Posting) => localTime(datedAt, 'Africa/Addis_Ababa').toPlainDate().toString();
        expect(byDay).toEqual(sortBy(entries, [dayOf]));
      }),
    120_000,
  );
});
