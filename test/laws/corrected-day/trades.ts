// Trades at the turn of a year, which are entered with some day and billed on 5 January.
import * as domain from '@jointly/domain';
import { AssetStory, CampaignStory, PurchaseStory, SaleStory, type Answer } from '@jointly/domain/testing';
import { coordinator, etb, idIn, memberId, paper, supplierId, treasurer } from '@jointly/domain/testing';
import { daysAfter, daysBefore, instant, later, subtractMoney, type Instant, type Money } from '@jointly/kernel';

export const december = instant('2026-12-31T08:00:00Z');
export const january = daysAfter(december, 1);
const typedAt = daysAfter(december, 5);
const paidAt = later(december, 3_600_000);
const member = memberId(1);

export interface Trade {
  readonly story: AssetStory | CampaignStory | PurchaseStory | SaleStory;
  readonly correctDay: (day: Instant) => unknown;
  /** Changes an amount, and names no new day. */
  readonly amend: () => unknown;
}

function sale(day: Instant, isPaid: boolean): Trade {
  const story = new SaleStory({ terms: { taxRate: '0.1', advance: '0.5' } }).contracts(100, 100).at(typedAt);
  let weighedAt = day;
  let weight = 100;
  let deliveryIds = [1, 2].map((number) => story.delivers(number, weight, { weighedAt }));
  const weighAgain = () => {
    deliveryIds = deliveryIds.map((corrects, index) => story.delivers(index + 1, weight, { weighedAt, corrects }));
  };
  const lotId = story.sends(...deliveryIds);
  const cost = { what: 'Commission', amount: etb(30), borneBy: 'ALL' } as const;
  const costId = idIn(story.does(domain.RecordSaleCost, cost), 'costId');
  story.does(domain.RecordSaleCost, { ...cost, what: 'Transport', supplierId, evidence: paper });
  story.judges(lotId, 200);
  if (isPaid) story.pay(supplierId, story.owes(supplierId), { direction: 'IN', paidAt });
  const share = () => isPaid && story.does(domain.ShareSaleProceeds, {}, treasurer);
  share();
  if (isPaid) story.pay(member, 200_00, { direction: 'OUT', paidAt });
  return {
    story,
    correctDay(rightDay) {
      weighedAt = rightDay;
      weighAgain();
    },
    amend() {
      weight -= 10;
      story.judges(lotId, 2 * weight);
      weighAgain();
      story.does(domain.RecordSaleCost, { ...cost, costId, amount: etb(weight / 10) });
      share();
    },
  };
}

function purchase(day: Instant, isPaid: boolean): Trade {
  const story = new PurchaseStory().order(['200', '200']);
  story.world.now = day;
  story.deliver('400').world.now = typedAt;
  const enterInvoice = (birr: number, more = {}) => {
    const lines = [{ kind: 'GOODS' as const, amount: etb(birr) }];
    const invoice = { supplierId, number: '1', lines, invoicedAt: january, evidence: paper, ...more };
    return idIn(story.world.approved(story.does(domain.RecordInvoice, invoice, treasurer)), 'invoiceId');
  };
  let total = 1000;
  let invoiceId = enterInvoice(total);
  if (isPaid) story.pay(member, 500_00, { paidAt });
  return {
    story,
    correctDay(rightDay) {
      const [corrects, { quantity }] = [...story.purchase.deliveries][0]!;
      story.does(domain.RecordDelivery, { quantity, corrects }, coordinator, rightDay);
    },
    amend() {
      total -= 100;
      invoiceId = enterInvoice(total, { corrects: invoiceId });
    },
  };
}

function campaign(day: Instant, isPaid: boolean): Trade {
  const story = new CampaignStory().budgets(2_100).raises(700, 0);
  story.spends(1_200);
  if (isPaid) story.pay(member, 700_00);
  story.world.now = typedAt;
  const correctDay = (happenedAt: Instant) => story.does(domain.EndCampaign, { happenedAt });
  correctDay(day);
  const costs = [story.spends(300), story.spends(150), story.spends(60)];
  story.does(domain.AddLateGrant, { grantor: 'The town', amount: etb(300), goesBack: 'NEVER', evidence: paper });
  return { story, correctDay, amend: () => story.voids(costs.pop()!) };
}

function use(day: Instant, isPaid: boolean): Trade {
  const story = new AssetStory().at(daysBefore(december, 2));
  const times = { start: later(december, -7_200_000), end: day };
  const bookingId = story.book(1, times.start, december);
  story.handsOver(bookingId, times.start).takesBack(bookingId, day).at(typedAt);
  if (isPaid) story.pay(member, 300_00, { paidAt });
  const confirm = domain.allCommands.find(({ type }) => type === 'ConfirmSharedAssetWord')!;
  const correct = (change: object) => {
    const entry = story.does(domain.CorrectUse, {
      ...story.naming(bookingId),
      ...Object.assign(times, change),
      evidence: paper,
    });
    story.does(confirm, { wordId: idIn(entry, 'wordId'), enterpriseId: member } as never, treasurer);
  };
  return { story, correctDay: (end) => correct({ end }), amend: () => correct({ start: later(times.start, 600_000) }) };
}

type CostEntry = { amount: Money; supplierId: string; evidence: typeof paper; corrects?: string };

/** A cost is corrected by entering it again. */
function cost(
  story: Trade['story'],
  record: (entry: CostEntry, day: Instant) => Answer,
  day: Instant,
  isPaid: boolean,
): Trade {
  story.world.now = typedAt;
  const entry: CostEntry = { amount: etb(90), supplierId, evidence: paper };
  let incurredAt = day;
  const enter = (newDay: Instant) => {
    incurredAt = newDay;
    entry.corrects = idIn(record({ ...entry }, incurredAt), 'costId');
  };
  enter(day);
  if (isPaid) story.pay(supplierId, 75_00, { direction: 'OUT', paidAt });
  const amend = () => {
    entry.amount = subtractMoney(entry.amount, etb(5));
    enter(incurredAt);
  };
  return { story, correctDay: enter, amend };
}

export const trades: Record<string, (day: Instant, isPaid: boolean) => Trade> = {
  sale,
  purchase,
  campaign,
  use,
  'campaign’s cost'(...terms) {
    const story = new CampaignStory().budgets(2_100).raises(700, 0);
    return cost(
      story,
      (entry, incurredAt) => story.does(domain.RecordCampaignCost, { ...entry, line: 'Stands', incurredAt }),
      ...terms,
    );
  },
  'sale’s cost'(...terms) {
    const story = new SaleStory().contracts(100, 100);
    const purpose = { what: 'Sacks', borneBy: 'ALL' } as const;
    return cost(
      story,
      (entry, incurredAt) => story.does(domain.RecordSaleCost, { ...entry, ...purpose, incurredAt }),
      ...terms,
    );
  },
  'machine’s cost'(...terms) {
    const story = new AssetStory();
    const purpose = { category: 'MAINTENANCE', variable: false } as const;
    return cost(
      story,
      (entry, day) => story.does(domain.RecordAssetCost, { ...entry, ...purpose }, treasurer, day),
      ...terms,
    );
  },
};
