// Plays rounds with random prices, baskets, shortages, papers and corrections, and checks what holds for all of them.
import * as fc from 'fast-check';
import { sumBy } from 'es-toolkit';
import { Decimal, money } from '@jointly/kernel';
import * as rounds from '.';
import { findMemberInvoice } from '../../invoices/content';
import { RegisterSupplier } from '../../parties/supplier/commands';
import { article, coordinator, idIn, price, RoundStory, secondTreasurer, supplierId, treasurer } from '../../testing';

const codes = ['A', 'B', 'C'];
const cents = (most: number) => fc.integer({ min: 1, max: most });
const rate = fc.constantFrom('0', '0.055', '0.21');
const forEachArticle = <Value>(value: fc.Arbitrary<Value>) => fc.array(value, { minLength: 3, maxLength: 3 });
const decimal = (hundredths: number): string => new Decimal(hundredths).div(100).toFixed();

const freeLine = fc.record({
  minor: fc.integer({ min: -500, max: 3000 }),
  taxRate: rate,
  borneBy: fc.constantFrom('MEMBERS' as const, 'ASSOCIATION' as const),
});

/** What can happen after the first billing. `at` chooses a member or a paper. */
const laterStep = fc.record({
  does: fc.constantFrom('takes', 'gives back', 'returns empties', 'late goods', 'invoice', 'driver', 'void'),
  at: fc.nat(5),
  code: fc.constantFrom(...codes),
  freeLine,
});
type LaterStep = Plan['later'][number];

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
  free: fc.array(freeLine, { maxLength: 3 }),
  later: fc.array(laterStep, { minLength: 2, maxLength: 6 }),
});
type Plan = typeof plans extends fc.Arbitrary<infer Value> ? Value : never;

function ordered({ articles, baskets, terms, rules, reserve }: Plan): RoundStory | undefined {
  const story = new RoundStory({ members: baskets.length + 1, rules }).saves(reserve);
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

const freeLinesOf = (free: Plan['free']) =>
  free.map(({ minor, ...line }) => ({ ...line, name: 'Extra', amount: money(minor, 'ETB') }));

function approveLast(story: RoundStory): void {
  const last = story.round.invoices.at(-1);
  if (last?.approval) story.tries(rounds.ApproveRoundInvoice, { invoiceId: last.owed.invoiceId }, secondTreasurer);
}

/** Tries the step, which may be refused, and bills again. */
function tryAndBill(story: RoundStory, { does, at, code, freeLine }: LaterStep, driver: string): void {
  const { round, articles, members, paper: evidence } = story;
  const enterpriseId = members[at % members.length]!;
  const takes = (quantity: string) => [{ enterpriseId, lines: [{ article: code, quantity }] }];
  const records = (expected: rounds.Invoiced, from: object) => {
    const freeLines = freeLinesOf([freeLine]);
    const total = money(Math.abs(rounds.calculateInvoiceGross(round, { ...expected, freeLines })), 'ETB');
    story.invoice({ number: `L${story.events.length}`, freeLines, total, ...from });
    approveLast(story);
  };
  const invoiceId = round.invoices[at % round.invoices.length]?.owed.invoiceId ?? 'none';
  const empties = { enterpriseId, lines: [{ article: 'B', quantity: String(at) }], isFromEarlierRounds: true };
  ({
    takes: () => story.tries(rounds.RecordRoundHandOut, { members: takes('0.25'), isAdded: true, evidence }),
    'gives back': () => story.tries(rounds.RecordRoundHandOut, { members: takes('0') }),
    'returns empties': () => story.tries(rounds.RecordRoundEmpties, empties),
    'late goods': () => story.received(Object.fromEntries(codes.map((code) => [code, atLeastOrdered(round, code)]))),
    invoice: () => records(rounds.uninvoiced(round, articles), {}),
    driver: () => records(rounds.nothingInvoiced, { supplierId: driver }),
    void: () => story.tries(rounds.VoidRoundInvoice, { invoiceId, reason: 'Wrong.' }, treasurer),
  })[does]();
  if (story.round.isUnbilled) story.does(rounds.BillRound, { isBeforeInvoice: true }, treasurer);
}

const atLeastOrdered = (round: rounds.Round, code: string): number =>
  Math.max(Number(rounds.getOrderedQuantity(round, code)), Number(rounds.getReceivedQuantity(round, code)));

/** Records an invoice or a credit note with these prices, has it approved if needed, and bills. */
function billedAt(story: RoundStory, minorOf: (at: number) => number, free: Plan['free']): void {
  const { round, articles } = story;
  const lines = codes.map((code, at) => ({
    article: code,
    unitPrice: price(decimal(Math.max(1, Math.round(minorOf(at))))),
  }));
  const [first] = round.invoices;
  const freeLines = freeLinesOf(free);
  const after = rounds.applyStatedFigures(round, articles, first ?? rounds.uninvoiced(round, articles), {
    lines,
    freeLines,
  });
  const gross = rounds.calculateInvoiceGross(round, after);
  const total = money(Math.abs(gross - (first ? rounds.calculateInvoiceGross(round, first) : 0)), 'ETB');
  story.invoice({
    number: `N${round.invoices.length}`,
    lines,
    freeLines,
    total,
    ...(first && { credits: first.owed.invoiceId }),
  });
  approveLast(story);
  if (story.round.isUnbilled) story.does(rounds.BillRound, {}, treasurer);
}

function expectFairShares({ round, articles }: RoundStory): void {
  for (const { article: code, quantity, rest } of round.order!.lines.values()) {
    const { step, caseSize } = articles.get(code)!;
    const shares = rounds.listCountingBaskets(round).map(({ enterpriseId, lines }) => {
      const line = lines.find((basketLine) => basketLine.article === code);
      return { got: new Decimal(rounds.allottedTo(round, enterpriseId, code)), most: line?.most ?? 0 };
    });
    expect(new Decimal(quantity).mod(caseSize).isZero()).toBe(true);
    expect(shares.every(({ got, most }) => got.lte(most) && got.mod(step).isZero())).toBe(true);
    expect(Decimal.sum(rest, ...shares.map(({ got }) => got)).toFixed()).toBe(quantity);
  }
}

function expectBalancedBooks(story: RoundStory, suppliers = [supplierId]): void {
  const { bills, billing, salesTax, terms } = story.round;
  const documents = story.events.flatMap((event) => findMemberInvoice(event) ?? []);
  for (const [member, { sums }] of bills) {
    const own = documents.filter(({ enterpriseId }) => enterpriseId === member);
    expect([story.owes(member), sumBy(own, ({ total }) => total.minor)]).toEqual([sums.total, sums.total]);
  }
  const { sums, borne, awaited } = billing!;
  const members = sumBy(story.members, (member) => story.owes(member));
  const cost = (awaited?.minor ?? 0) - sumBy(suppliers, (id) => story.owes(id));
  expect(members + borne.minor + story.balance('empties')).toBe(cost + sums.fee - story.balance('tax'));
  expect(story.balance(/^action/) + (awaited?.minor ?? 0)).toBe(0);
  expect(sums.freight).toBeLessThanOrEqual(terms.freight.minor);
  expect(salesTax !== undefined || story.balance('tax') === 0).toBe(true);
}

/** The verifier checks the same. */
function expectPlanWithinOrder({ round, articles }: RoundStory): void {
  for (const [code, shares] of round.replanned) {
    const most = rounds.heaviestFor(articles.get(code)!, rounds.getOrderedQuantity(round, code));
    expect(Decimal.sum(0, ...shares.values()).toNumber()).toBeLessThanOrEqual(most.toNumber());
  }
}

function expectListPricesAtMost({ round, articles }: RoundStory): void {
  for (const [member, { sums }] of round.bills) {
    const basket = round.baskets.get(member)!;
    const lines = [...rounds.listTakenQuantities(round, basket)].map(([code, taken], at) => ({
      article: code,
      quantity: Decimal.max(taken, basket.lines[at]?.most ?? 0).toFixed(),
    }));
    expect(sums.total).toBeLessThanOrEqual(rounds.limitWithTax(round, articles, lines).minor);
  }
  for (const { kind, code, quantity, minor } of round.bills.valueSeq().flatMap(({ lines }) => lines))
    if (kind === 'GOODS')
      expect(minor).toBeLessThanOrEqual(rounds.minorAt(rounds.listPriceOf(articles.get(code!)!), quantity!));
}

it('in any round, members get whole steps within their limits, and the books balance after every billing', async () => {
  const holds = (plan: Plan): void => {
    const story = ordered(plan);
    fc.pre(story !== undefined);
    expectFairShares(story);
    const arrived = (code: string, at: number) =>
      Math.floor(Number(rounds.getOrderedQuantity(story.round, code)) * plan.arrives[at]!) / 100;
    story.received(Object.fromEntries(codes.map((code, at) => [code, arrived(code, at)])));
    const invoiced = (at: number): number => (plan.articles[at]!.price * plan.invoiced[at]!) / 100;
    billedAt(story, invoiced, plan.free);
    expectBalancedBooks(story);
    if (plan.returns) story.handedOut(rounds.listCountingBaskets(story.round)[0]!.enterpriseId, { A: 0, B: 0, C: 0 });
    billedAt(story, (at) => (invoiced(at) * (at === 0 ? plan.credited : 100)) / 100, []);
    expectBalancedBooks(story);
    expectListPricesAtMost(story);
    const driver = idIn(story.world.ask(RegisterSupplier, { name: 'Driver' }, coordinator), 'supplierId');
    for (const step of plan.later) {
      tryAndBill(story, step, driver);
      expectBalancedBooks(story, [supplierId, driver]);
      expectListPricesAtMost(story);
      expectPlanWithinOrder(story);
    }
    expect(story.world.startOver()).toEqual([]);
  };
  await fc.assert(fc.property(plans, holds), { seed: 48, numRuns: 30 });
});
