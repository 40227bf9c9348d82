import {
  ApproveBatch,
  DeclareHireBaseline,
  ExcuseBooking,
  ProposeDues,
  RecordAssetCost,
  RecordPastUse,
  RecordSaleCost,
  VerifyHireBaseline,
  VoidAssetCost,
  VoidInvoice,
} from '@jointly/domain';
import {
  AssetStory,
  CampaignStory,
  custodian,
  Disputes,
  etb,
  idIn,
  january,
  memberId,
  oilCluster,
  paper,
  price,
  PurchaseStory,
  SaleStory,
  supplierId,
  treasurer,
  verifier,
  type AssetSetting,
} from '@jointly/domain/testing';
import { addUpResults } from '@jointly/indicators';
import { lookAt } from '../testing/look-at';

const first = memberId(1);

const resultsOf = (story: AssetStory | CampaignStory | SaleStory, scope = {}, times = {}) =>
  lookAt(story, async ({ results }) => addUpResults(await results.lines(scope, times), 'ETB', story.members));

/** An hour costs members 200, and would cost 300 elsewhere. */
function press(setting?: AssetSetting): AssetStory {
  const story = new AssetStory(setting);
  const hire = { basis: 'HIRE_RATE', per: 'HOUR', rate: price('300'), evidence: paper, source: 'Adama hire' } as const;
  const declared = story.does(DeclareHireBaseline, { ...hire, quotedAt: january(1, '08:00') });
  story.does(VerifyHireBaseline, { baselineId: idIn(declared, 'baselineId') }, verifier);
  return story;
}

const twoHoursOn = (day: number) => [january(day, '07:00'), january(day, '09:00')] as const;

describe.each([
  ['its own bill', false],
  ['a monthly invoice', true],
])('The use of a machine with %s', (_title, isInvoicedMonthly) => {
  function billed() {
    const story = press({ rules: { isInvoicedMonthly } });
    story
      .at(january(7, '06:00'))
      .does(RecordAssetCost, { category: 'ENERGY', variable: true, amount: etb(80) }, treasurer);
    story.uses(1, ...twoHoursOn(7));
    story.wait(24 * 70);
    return { story, billId: Object.keys(story.openOn(first))[0] ?? '' };
  }

  it('counts in the results on the day of the use, before it is paid', async () => {
    const period = { from: january(7, '00:00'), until: january(8, '00:00') };
    expect(await resultsOf(billed().story, {}, { period })).toMatchObject({
      membersSaved: etb(200),
      saved: etb(600 - 80),
      participants: { k: 1, n: 3 },
    });
  });

  it('counts no saving for the part of its bill that is written off, until that part is paid after all', async () => {
    const { story, billId } = billed();
    story.pay(first, 100_00);
    story.writeOff(first, billId);
    expect(await resultsOf(story)).toMatchObject({
      membersSaved: etb(50),
      costTogether: etb(100),
      account: { billed: etb(400), writtenOff: etb(300) },
    });
    story.pay(first, 300_00, { obligationId: billId });
    expect(await resultsOf(story)).toMatchObject({ membersSaved: etb(200), account: { writtenOff: etb(0) } });
  });

  it('counts with the lowered amount as its cost after a dispute has reduced its bill', async () => {
    const { story, billId } = billed();
    const disputes = new Disputes(story);
    const action = story.account(first).items.get(billId)!.action!;
    disputes.decides(disputes.opens({ enterpriseId: first, lineId: billId, action }), { amount: etb(250) });
    expect(await resultsOf(story)).toMatchObject({ costTogether: etb(250), account: { billed: etb(250) } });
  });
});

describe('Booked hours whose use nobody confirmed', () => {
  function booked() {
    const story = press({ rules: { isBilledAsBooked: true } });
    const bookingId = story.book(1, ...twoHoursOn(7));
    return { story: story.at(january(9, '00:00')), bookingId };
  }

  it('count as an unproven ("soft") saving until they are paid in full, and then as a real one', async () => {
    const { story } = booked();
    story.pay(first, 300_00);
    expect(await resultsOf(story)).toMatchObject({ saved: etb(0), softSaved: etb(200) });
    story.pay(first, 100_00);
    expect(await resultsOf(story)).toMatchObject({ membersSaved: etb(200), softSaved: etb(0) });
  });

  it('count as a real saving once the logbook confirms them', async () => {
    const { story } = booked();
    expect(await resultsOf(story)).toMatchObject({ saved: etb(0), softSaved: etb(200) });
    const [startsAt, endsAt] = twoHoursOn(7);
    story.does(RecordPastUse, { enterpriseId: first, startsAt, endsAt }, custodian);
    expect(await resultsOf(story)).toMatchObject({ membersSaved: etb(200), softSaved: etb(0) });
  });

  it('are left out of the results once the booking is excused', async () => {
    const { story, bookingId } = booked();
    story.does(ExcuseBooking, { ...story.naming(bookingId), reason: 'Flood' }, custodian);
    expect(await resultsOf(story)).toMatchObject({ softSaved: etb(0), participants: { k: 0 } });
  });
});

it('The results show a machine’s repair as the association’s cost, and its usage fees as its gain', async () => {
  const story = press();
  const repair = { category: 'MAINTENANCE', variable: false, amount: etb(500) } as const;
  story.does(RecordAssetCost, repair, treasurer);
  const costId = idIn(story.does(RecordAssetCost, repair, treasurer), 'costId');
  for (const day of [7, 9]) story.uses(1, ...twoHoursOn(day));
  story.wait(24).does(VoidAssetCost, { costId, reason: 'Recorded twice.' }, treasurer);
  const period = { from: january(1, '00:00'), until: january(8, '00:00') };
  expect(await resultsOf(story, {}, { period })).toMatchObject({ borneByAssociation: etb(100), saved: etb(100) });
  expect(await resultsOf(story)).toMatchObject({ borneByAssociation: etb(-300), saved: etb(700) });
});

it('Dues that were written off do not count as a cost in a member’s results', async () => {
  const story = new AssetStory();
  const period = {
    periodStartsAt: january(1, '08:00'),
    periodEndsAt: january(31, '08:00'),
    dueAt: january(20, '08:00'),
  };
  const payer = {
    id: first,
    size: 'MICRO',
    kind: 'FIRM',
    clusterId: oilCluster,
    joinedAt: period.periodStartsAt,
  } as const;
  const dues = { title: 'January', ...period, rates: [{ amount: etb(60) }], payers: [payer] };
  story.does(ApproveBatch, { batchId: idIn(story.does(ProposeDues, dues), 'batchId') }, treasurer);
  story.pay(first, 20_00);
  story.wait(24 * 70).writeOff(first, Object.keys(story.openOn(first))[0] ?? '');
  expect((await resultsOf(story)).account).toMatchObject({ dues: etb(20), writtenOff: etb(40) });
});

it('A member that funds a machine counts as a participant even without using the machine', async () => {
  const story = new AssetStory({ until: 'REGISTERED' }).funds(1_500);
  expect(await resultsOf(story, { enterprise: first })).toMatchObject({
    actions: 1,
    saved: etb(0),
    account: { invested: etb(1_500) },
  });
});

it('A late cost lowers a joint sale’s gain only once the proceeds are shared out again', async () => {
  const story = new SaleStory().contracts(100);
  story.judges(story.sends(story.delivers(1, 100)), 100);
  story.buyerPays().ends().shares();
  story.does(RecordSaleCost, { what: 'Transport', amount: etb(10), borneBy: 'ALL', supplierId }, treasurer);
  expect(await resultsOf(story)).toMatchObject({ gained: etb(100) });
  story.shares();
  expect(await resultsOf(story)).toMatchObject({ gained: etb(90) });
});

it('A campaign’s results show a member’s own money, the subsidy and the association’s loss as separate figures', async () => {
  const story = new CampaignStory().budgets(2_400).raises(300, 1_200);
  story.spends(2_400);
  story.ends();
  expect(await resultsOf(story, { enterprise: first })).toMatchObject({
    costTogether: etb(300),
    subsidy: etb(400),
    saved: etb(200),
  });
  expect(await resultsOf(story)).toMatchObject({ borneByAssociation: etb(300), saved: etb(300) });
});

it('An increase of a paid bill does not count as an unmet obligation before its own due day', async () => {
  const story = new PurchaseStory().charge();
  story.pay(first, story.owes(first));
  const [invoiceId = ''] = story.purchase.invoices.keys();
  story.wait(80).does(VoidInvoice, { invoiceId, reason: 'It was too low.' }, treasurer);
  story.invoice([{ kind: 'GOODS', minor: 54_600_00 }]);
  const { figure } = await lookAt(story, ({ indicators }) => indicators.participation({ enterprise: first }));
  expect([story.owes(first), figure.obligations]).toMatchObject([100_00, { k: 0, n: 0 }]);
});
