// Plays rounds with random prices, baskets, shortages and corrections, and checks what holds for all of them.
import fc from 'fast-check';
import { sumBy } from 'es-toolkit';
import { Decimal, money } from '@jointly/kernel';
import * as rounds from '.';
import { findMemberInvoice } from '../../invoices/content';
import { article, price, RoundStory, secondTreasurer, supplierId, treasurer } from '../../testing';

const codes = ['A', 'B', 'C'];
const cents = (most: number) => fc.integer({ min: 1, max: most });
const rate = fc.constantFrom('0', '0.055', '0.21');
const forEachArticle = <Value>(value: fc.Arbitrary<Value>) => fc.array(value, { minLength: 3, maxLength: 3 });
const decimal = (hundredths: number): string => new Decimal(hundredths).div(100).toFixed();

const plans = fc.record({
  articles: forEachArticle(
    fc.record({ price: cents(3000), steps: fc.integer({ min: 1, max: 7 }), step: fc.constantFrom('1', '0.25'), rate }),
  ),
  baskets: fc.array(forEachArticle(fc.tuple(fc.nat(9), fc.nat(4))), { minLength: 1, maxLength: 5 }),
  terms: fc.record({ freight: fc.nat(999), rate, fillFrom: fc.constantFrom('1', '0.5'), byWeight: fc.boolean() }),
  rules: fc.record({ purchaseFee: fc.constantFrom('0', '0.025'), salesTax: rate }),
  reserve: cents(2000),
  /** In percent of what was ordered, and of the list price. */
  arrives: forEachArticle(fc.constantFrom(100, 100, 60, 0, 130)),
  invoiced: forEachArticle(fc.constantFrom(100, 100, 93, 117)),
  credited: fc.constantFrom(100, 50),
  returns: fc.boolean(),
  free: fc.array(
    fc.record({
      minor: fc.integer({ min: -500, max: 3000 }),
      taxRate: rate,
      borneBy: fc.constantFrom('MEMBERS' as const, 'ASSOCIATION' as const),
    }),
    { maxLength: 3 },
  ),
});
type Plan = typeof plans extends fc.Arbitrary<infer Value> ? Value : never;

function ordered({ articles, baskets, terms, rules, reserve }: Plan): RoundStory | undefined {
  const story = new RoundStory({ members: baskets.length, rules }).saves(reserve);
  const list = articles.map(({ price: minor, steps, step, rate: taxRate }, at) =>
    article(codes[at]!, decimal(minor), {
      ...{ unitDecimals: 2, step, caseSize: new Decimal(step).times(steps).toFixed(), taxRate },
      weight: `${at}.7`,
      ...(at > 0 && { priceAlone: price('20') }),
      ...(at === 1 && { deposit: price('0.15'), depositTaxRate: terms.rate }),
    }),
  );
  const freight = { freight: money(terms.freight, 'ETB'), freightTaxRate: terms.rate };
  story.agreed(list, { ...freight, fillFrom: terms.fillFrom, freightBy: terms.byWeight ? 'WEIGHT' : 'VALUE' }).opened();
  const quantities = ([steps, more]: readonly [number, number], at: number) =>
    [codes[at]!, [steps, steps + more].map((count) => count * Number(articles[at]!.step))] as [
      string,
      [number, number],
    ];
  story.closedWith(...baskets.map((lines) => Object.fromEntries(lines.map(quantities))));
  return story.tries(rounds.PlaceRoundOrder, {}).refusal ? undefined : story;
}

/** Records an invoice or a credit note with these prices, has it approved if needed, and bills. */
function billedAt(story: RoundStory, minorOf: (at: number) => number, free: Plan['free']): void {
  const { round, articles } = story;
  const lines = codes.map((code, at) => ({
    article: code,
    unitPrice: price(decimal(Math.max(1, Math.round(minorOf(at))))),
  }));
  const [first] = round.invoices;
  const freeLines = free.map(({ minor, ...line }) => ({ ...line, name: 'Extra', amount: money(minor, 'ETB') }));
  const after = rounds.restated(round, articles, first ?? rounds.uninvoiced(round, articles), { lines, freeLines });
  const gross = rounds.grossAmountOf(round, after);
  const total = money(Math.abs(gross - (first ? rounds.grossAmountOf(round, first) : 0)), 'ETB');
  story.invoice({
    number: `N${round.invoices.length}`,
    lines,
    freeLines,
    total,
    ...(first && { credits: first.owed.invoiceId }),
  });
  const last = story.round.invoices.at(-1)!;
  if (last.approval) story.tries(rounds.ApproveRoundInvoice, { invoiceId: last.owed.invoiceId }, secondTreasurer);
  if (story.round.isUnbilled) story.does(rounds.BillRound, {}, treasurer);
}

function expectFairShares({ round, articles }: RoundStory): void {
  for (const { article: code, quantity, rest } of round.order!.lines.values()) {
    const { step, caseSize } = articles.get(code)!;
    const shares = rounds.basketsIn(round).map(({ enterpriseId, lines }) => {
      const line = lines.find((one) => one.article === code);
      return { got: new Decimal(rounds.allottedTo(round, enterpriseId, code)), most: line?.most ?? 0 };
    });
    expect(new Decimal(quantity).mod(caseSize).isZero()).toBe(true);
    expect(shares.every(({ got, most }) => got.lte(most) && got.mod(step).isZero())).toBe(true);
    expect(Decimal.sum(rest, ...shares.map(({ got }) => got)).toFixed()).toBe(quantity);
  }
}

function expectBalancedBooks(story: RoundStory): void {
  const { bills, billing, salesTax, terms } = story.round;
  const documents = story.events.flatMap((event) => findMemberInvoice(event) ?? []);
  for (const [member, { sums }] of bills) {
    const own = documents.filter(({ enterpriseId }) => enterpriseId === member);
    expect([story.owes(member), sumBy(own, ({ total }) => total.minor)]).toEqual([sums.total, sums.total]);
  }
  const { sums, borne } = billing!;
  const members = sumBy(story.members, (member) => story.owes(member));
  expect(members + borne.minor).toBe(0 - story.owes(supplierId) + sums.fee - story.balance('tax'));
  expect(story.balance(/^action/)).toBe(0);
  expect(sums.freight).toBeLessThanOrEqual(terms.freight.minor);
  expect(salesTax !== undefined || story.balance('tax') === 0).toBe(true);
}

function expectListPricesAtMost({ round, articles }: RoundStory): void {
  for (const [member, { sums }] of round.bills) {
    const taken = [...rounds.takenBy(round, round.baskets.get(member)!)];
    const lines = round.baskets
      .get(member)!
      .lines.map((line, at) => ({ article: line.article, quantity: Decimal.max(line.most!, taken[at]![1]).toFixed() }));
    expect(sums.total).toBeLessThanOrEqual(rounds.limitWithTax(round, articles, lines).minor);
  }
  for (const { kind, code, quantity, minor } of round.bills.valueSeq().flatMap(({ lines }) => lines))
    if (kind === 'GOODS')
      expect(minor).toBeLessThanOrEqual(rounds.minorAt(rounds.listPriceOf(articles.get(code!)!), quantity!));
}

it('in any round, members get whole steps within their limits, and the books balance after every billing', () => {
  const holds = (plan: Plan): void => {
    const story = ordered(plan);
    fc.pre(story !== undefined);
    expectFairShares(story);
    const arrived = (code: string, at: number) =>
      Math.floor(Number(rounds.orderedOf(story.round, code)) * plan.arrives[at]!) / 100;
    story.received(Object.fromEntries(codes.map((code, at) => [code, arrived(code, at)])));
    const invoiced = (at: number): number => (plan.articles[at]!.price * plan.invoiced[at]!) / 100;
    billedAt(story, invoiced, plan.free);
    expectBalancedBooks(story);
    if (plan.returns) story.handedOut(rounds.basketsIn(story.round)[0]!.enterpriseId, { A: 0, B: 0, C: 0 });
    billedAt(story, (at) => (invoiced(at) * (at === 0 ? plan.credited : 100)) / 100, []);
    expectBalancedBooks(story);
    expectListPricesAtMost(story);
    expect(story.world.startOver()).toEqual([]);
  };
  fc.assert(fc.property(plans, holds), { seed: 48, numRuns: 60 });
});
