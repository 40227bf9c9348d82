import { addTo, daysAfter, instant, later, type Instant, type RecordedEvent } from '@jointly/kernel';
import { AddLateGrant } from '../../funding';
import { RecordDelivery, RecordInvoice } from '../../kinds/bulk-purchase';
import { EndCampaign, RecordCampaignCost } from '../../kinds/campaign';
import { RecordSaleCost } from '../../kinds/joint-sale';
import { CompleteRun, CorrectRunCost, JoinRun, RecordPastUse, ScheduleRun } from '../../kinds/shared-asset';
import { AssetStory, CampaignStory, PurchaseStory, SaleStory, type World } from '../../testing';
import {
  coordinator,
  delegateOf,
  easyRules,
  etb,
  idIn,
  kg,
  memberId,
  paper,
  supplierId,
  treasurer,
} from '../../testing';
import type { AccountEvent } from '../events';
import { getAccountingDate } from '../state/dates';

const member = memberId(1);

const listPostings = ({ log }: World) =>
  (log as RecordedEvent<AccountEvent>[]).flatMap((event) => (event.type === 'ItemPosted' ? [event] : []));

/** What was posted to the ledger accounts with this name, in birr by accounting date. */
function sumByDate({ world }: { world: World }, name: string): Record<string, number> {
  const sums = new Map<string, number>();
  for (const event of world.log as RecordedEvent<AccountEvent>[]) {
    if (event.type !== 'ItemPosted' && event.type !== 'ItemRedated') continue;
    for (const { account, minor } of event.data.lines)
      if (account.includes(name)) addTo(sums, getAccountingDate(event), minor / 100);
  }
  return Object.fromEntries([...sums].filter(([, birr]) => birr !== 0));
}

/** Moves the clock, and returns the new time. */
const wait = ({ world }: { world: World }, dayCount: number): Instant => (world.now = daysAfter(world.now, dayCount));

describe('A purchase that is billed weeks after its delivery', () => {
  const invoice = (story: PurchaseStory, birr: number, more = {}) =>
    story.does(
      RecordInvoice,
      {
        supplierId,
        number: '1',
        lines: [{ kind: 'GOODS', amount: etb(birr) }],
        evidence: paper,
        ...more,
      },
      treasurer,
    );

  function billLate() {
    const story = new PurchaseStory().order(['200', '200']);
    const arrivedAt = wait(story, 5);
    story.deliver('400');
    const typedAt = wait(story, 20);
    const corrects = idIn(invoice(story, 1000), 'invoiceId');
    const bill = listPostings(story.world).findLast(({ data }) => data.party.id === member)!.data;
    return { story, arrivedAt, typedAt, corrects, bill };
  }

  it('counts in the books from the delivery, and for the member’s record from its entry', () => {
    const { bill, arrivedAt, typedAt } = billLate();
    expect(bill).toMatchObject({ datedAt: arrivedAt, countsFrom: typedAt });
    expect(bill.dueAt! > typedAt).toBe(true);
  });

  it('moves to a corrected day of arrival with a corrected invoice, which keeps its own day', () => {
    const { story, arrivedAt, typedAt, corrects } = billLate();
    const rightDay = daysAfter(arrivedAt, -2);
    const [deliveryId, { quantity }] = [...story.purchase.deliveries][0]!;
    wait(story, 3);
    story.does(RecordDelivery, { quantity, corrects: deliveryId }, coordinator, rightDay);
    invoice(story, 1000, { corrects });
    expect(sumByDate(story, member)).toEqual({ [rightDay]: 500 });
    expect(sumByDate(story, supplierId)).toEqual({ [typedAt]: -1000 });
  });

  it('keeps a loss on the day of its write-off when the bill is corrected', () => {
    const { story, arrivedAt, corrects, bill } = billLate();
    const lostAt = wait(story, 60);
    story.writeOff(member, bill.itemId);
    wait(story, 3);
    invoice(story, 800, { corrects });
    expect(sumByDate(story, 'loss')).toEqual({ [lostAt]: 400 });
    expect(sumByDate(story, member)).toEqual({ [arrivedAt]: 500, [lostAt]: -500 });
  });
});

it('A sale’s commission counts with the weighing, unless it states another day', () => {
  const story = new SaleStory().contracts(100, 100);
  const weighedAt = story.world.now;
  story.delivers(1, 100);
  const incurredAt = wait(story, 1);
  wait(story, 20);
  const commission = { what: 'Commission', amount: etb(30), borneBy: 'ALL' } as const;
  const correct = (changes: object) =>
    story.tries(RecordSaleCost, { ...commission, corrects: story.sale.costs.last()!.costId, ...changes });
  story.does(RecordSaleCost, commission);
  expect(sumByDate(story, 'reserve')).toEqual({ [weighedAt]: -30 });
  correct({ incurredAt });
  correct({ amount: etb(20) });
  expect(sumByDate(story, 'reserve')).toEqual({ [incurredAt]: -20 });
  expect(correct({ incurredAt: daysAfter(story.world.now, 1) }).refusal?.code).toBe('OCCURRED_IN_THE_FUTURE');
});

it('A lot’s tax moves to a corrected day of weighing when its result is withdrawn and recorded again', () => {
  const story = new SaleStory({ terms: { taxRate: '0.1' } }).contracts(100, 100);
  const weighedAt = wait(story, 1);
  wait(story, 5);
  const corrects = story.delivers(1, 100);
  const lotId = story.sends(corrects);
  story.judges(lotId, 100);
  story.delivers(1, 100, { corrects, weighedAt });
  story.judges(lotId, null);
  story.judges(lotId, 100);
  expect(sumByDate(story, 'tax')).toEqual({ [weighedAt]: -26 });
});

it('A campaign’s unspent money, later costs and later grants count on its last day', () => {
  const story = new CampaignStory().budgets(2_100).raises(700, 0);
  const calledAt = story.world.now;
  const incurredAt = wait(story, 1);
  const happenedAt = wait(story, 1);
  wait(story, 20);
  story.does(RecordCampaignCost, { line: 'Stands', amount: etb(1_500), supplierId, evidence: paper, incurredAt });
  story.does(EndCampaign, { happenedAt });
  story.spends(300);
  story.does(AddLateGrant, { grantor: 'The town', amount: etb(300), goesBack: 'NEVER', evidence: paper });
  expect(sumByDate(story, supplierId)).toEqual({ [incurredAt]: -1_500, [happenedAt]: -300 });
  expect(sumByDate(story, 'grant')).toEqual({ [happenedAt]: -300 });
  expect(sumByDate(story, member)).toEqual({ [calledAt]: 700, [happenedAt]: -200 });
});

it('A campaign’s corrected cost keeps its stated day when the last day is corrected', () => {
  const story = new CampaignStory().budgets(2_100).raises(700, 0);
  const happenedAt = wait(story, 1);
  const incurredAt = wait(story, 1);
  const cost = { line: 'Stands', amount: etb(1_500), supplierId, evidence: paper };
  const corrects = idIn(story.does(RecordCampaignCost, { ...cost, incurredAt }), 'costId');
  story.does(EndCampaign, { happenedAt: incurredAt });
  story.does(RecordCampaignCost, { ...cost, amount: etb(1_400), corrects });
  story.spends(300);
  story.does(EndCampaign, { happenedAt });
  expect(sumByDate(story, supplierId)).toEqual({ [incurredAt]: -1_400, [happenedAt]: -300 });
});

it('Uses of two months that are entered together count in their own months', () => {
  const story = new AssetStory({ rules: { ...easyRules, isInvoicedMonthly: true } });
  const starts = [wait(story, 1), wait(story, 31)];
  wait(story, 1);
  for (const startsAt of starts)
    story.does(RecordPastUse, { enterpriseId: member, startsAt, endsAt: later(startsAt, 3_600_000) });
  story.at(wait(story, 40));
  const toMonth = (at: string) => at.slice(0, 7);
  expect(Object.keys(sumByDate(story, member)).map(toMonth)).toEqual(starts.map(toMonth));
});

it('A use that waits for its monthly invoice moves to the month of its corrected end', () => {
  const startsAt = instant('2026-12-31T08:00:00Z');
  const endsAt = later(startsAt, 3_600_000);
  const story = new AssetStory({ rules: { ...easyRules, isInvoicedMonthly: true } }).at(daysAfter(startsAt, -1));
  const corrects = story.book(1, startsAt, endsAt);
  story.handsOver(corrects, startsAt).takesBack(corrects, daysAfter(endsAt, 1)).at(daysAfter(endsAt, 5));
  story.world.approved(story.does(RecordPastUse, { enterpriseId: member, startsAt, endsAt, corrects }));
  story.at(wait(story, 40));
  expect(Object.keys(sumByDate(story, member))).toEqual(['2026-12-31T20:59:59.999Z']);
});

it('A sale’s cost that states its day does not follow a corrected weighing', () => {
  const story = new SaleStory().contracts(100, 100);
  const weighedAt = wait(story, 1);
  const incurredAt = wait(story, 5);
  const corrects = story.delivers(1, 100);
  story.does(RecordSaleCost, { what: 'Storage', amount: etb(30), borneBy: 'ALL', incurredAt });
  story.does(RecordSaleCost, { what: 'Commission', amount: etb(20), borneBy: 'ALL' });
  story.delivers(1, 100, { corrects, weighedAt });
  expect(sumByDate(story, 'reserve')).toEqual({ [incurredAt]: -30, [weighedAt]: -20 });
});

it('A corrected time of the same day moves no posting', () => {
  const story = new SaleStory({ terms: { advance: '0.5' } }).contracts(100, 100);
  const weighedAt = wait(story, 1);
  story.delivers(1, 100, { corrects: story.delivers(1, 100), weighedAt: later(weighedAt, -60_000) });
  expect(Object.keys(sumByDate(story, member))).toEqual([weighedAt]);
});

it('A run’s corrected cost counts on the day of the run', () => {
  const story = new AssetStory();
  const inDays = (count: number) => daysAfter(story.world.now, count);
  const times = { joiningEndsAt: inDays(0.5), start: inDays(1), end: inDays(1.125) };
  const terms = { title: 'Pressing', capacity: kg(100), sharing: 'EQUAL', estimatedCost: etb(100) } as const;
  const runId = idIn(story.does(ScheduleRun, { ...times, ...terms }), 'runId');
  story.does(JoinRun, { runId, enterpriseId: member, quantity: kg(100) }, delegateOf(member));
  story.at(inDays(20)).does(CompleteRun, { runId, cost: etb(100), supplierId }, coordinator, times.end);
  story.does(CorrectRunCost, { runId, cost: etb(90) });
  expect([sumByDate(story, member), sumByDate(story, supplierId)]).toEqual([{ [times.end]: 90 }, { [times.end]: -90 }]);
});
