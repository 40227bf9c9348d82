import { days, later } from '@jointly/kernel';
import { leftOfBudget } from '../../book-owner/budget';
import {
  ApproveAward,
  ApproveInvoice,
  AwardDirectly,
  ConfirmPurchase,
  OpenBulkPurchase,
  RecordInvoice,
} from '../bulk-purchase';
import { OpenFunding } from '../../funding';
import { ApproveAssetCost, ApproveAssetPrice, RecordAcquisition, RecordAssetCost } from '../shared-asset';
import { AgreeOnSharing } from '../../sharing-out';
import {
  AssetStory,
  committee,
  ConsortiumStory,
  coordinator,
  etb,
  idIn,
  memberId,
  officer,
  paper,
  PurchaseStory,
  rulesWith,
  secondTreasurer,
  supplierId,
  treasurer,
  type Answer,
} from '../../testing';
import { MakeOfficerDecision, type Motion } from '.';

const owned = (story: ConsortiumStory) => new AssetStory({ until: 'REGISTERED', book: story.id }, story.world);

const buys = (asset: AssetStory, birr: number, actor = coordinator) =>
  asset.tries(RecordAcquisition, { price: etb(birr), salvage: etb(0), lifeYears: 10 }, actor).refusal;

const invests = (asset: AssetStory, birr: number): Motion => ({
  subject: 'INVEST',
  assetId: asset.id,
  amount: etb(birr),
});

/** Out of the company's own book, as far as two of its officers can. */
function pays(story: ConsortiumStory, to: string, birr: number, more: object = {}): Answer {
  const ordered = story.enter(to, birr * 100, { direction: 'OUT', book: story.id, ...more });
  return ordered.refusal ? ordered : story.confirm(ordered);
}

/** What all entries have left on accounts of that name, in the association's book and in the consortium's. */
const books = (story: ConsortiumStory, name: RegExp) =>
  [/^account-reop\.association-/, /^account-reop\.consortium_/].map((book) =>
    story
      .of(book)
      .flatMap(({ data }) => (data as { lines?: { account: string; minor: number }[] }).lines ?? [])
      .reduce((sum, { account, minor }) => sum + (name.test(account) ? minor : 0), 0),
  );

describe('The refinery of a company', () => {
  it('can be bought only up to the amount that its members approved', () => {
    const story = new ConsortiumStory().seats();
    const refinery = owned(story);
    expect(buys(refinery, 900_000)?.code).toBe('NOT_APPROVED_BY_OWNER');
    expect(story.decides(invests(refinery, 900_000))).toEqual(['PASSED']);
    expect(buys(refinery, 900_001)).toMatchObject({ message: expect.stringContaining('900000.00 ETB') });
    expect(buys(refinery, 900_000)).toBeUndefined();
  });

  it('can’t have its price for use approved while its purchase and repairs exceed what members approved', () => {
    const story = new ConsortiumStory().seats();
    const refinery = owned(story);
    story.decides(invests(refinery, 900_000));
    expect(buys(refinery, 900_000)).toBeUndefined();
    const repair = { category: 'MAINTENANCE', variable: false, amount: etb(800_000), supplierId } as const;
    const cost = refinery.does(RecordAssetCost, repair, treasurer);
    refinery.does(ApproveAssetCost, { costId: idIn(cost, 'costId') }, secondTreasurer);
    const approves = () => refinery.tries(ApproveAssetPrice, {}, treasurer).refusal?.code;
    expect(approves()).toBe('NOT_APPROVED_BY_OWNER');
    story.decides(invests(refinery, 1_700_000));
    expect(approves()).toBeUndefined();
  });

  it('has its cost and income recorded in the company’s accounts, not in the association’s', () => {
    const story = new ConsortiumStory().seats();
    const refinery = owned(story);
    story.decides(invests(refinery, 900_000));
    const before = books(story, /./)[0];
    refinery.acquire().commission();
    const start = later(story.world.now, days(1));
    refinery.uses(1, start, later(start, days(1) / 12));
    expect(books(story, /^asset:/)).toEqual([0, 600_000_00]);
    expect(books(story, /^use:/)).toEqual([0, -400_00]);
    expect(books(story, /./)).toEqual([before, 0]);
  });

  it('is bought by officers alone as far as the statutes let them', () => {
    const limit = { rule: 'OFFICERS_UP_TO', subject: 'INVEST', value: '5000', clause: 'art. 20' } as const;
    const story = new ConsortiumStory({ rules: rulesWith({}, limit) }).seats();
    const pump = owned(story);
    const others = new AssetStory({ until: 'REGISTERED' }, story.world);
    const decides = (asset: AssetStory, birr: number) =>
      story.tries(MakeOfficerDecision, { motion: invests(asset, birr) }).refusal?.code;
    expect([decides(pump, 5_001), decides(others, 5_000), decides(pump, 5_000)]).toEqual([
      'RESERVED',
      'NOT_ITS_OWN',
      undefined,
    ]);
    expect(decides(pump, 5_000)).toBeUndefined();
    expect(buys(pump, 5_001)?.code).toBe('NOT_APPROVED_BY_OWNER');
    expect(buys(pump, 5_000)).toBeUndefined();
  });

  it('can’t be bought by the association’s coordinators, or without a meeting', () => {
    const story = new ConsortiumStory().seats();
    const refinery = owned(story);
    story.decides({ subject: 'DISMISS', personId: coordinator });
    expect(buys(refinery, 1)?.code).toBe('NOT_PERMITTED');
    const closesAt = later(story.world.now, days(9));
    const raises = refinery.tries(OpenFunding, { target: etb(1), closesAt }, secondTreasurer);
    const shares = refinery.tries(AgreeOnSharing, { reserves: [], rest: 'USE' }, secondTreasurer);
    expect([raises, shares].map(({ refusal }) => refusal?.code)).toEqual(Array(2).fill('DECIDED_BY_CONSORTIUM'));
  });
});

describe('A company that is dissolved', () => {
  it('can’t buy an asset or confirm a purchase', () => {
    const story = new ConsortiumStory().seats();
    const refinery = owned(story);
    const purchase = new PurchaseStory({ members: 4, book: story.id }, story.world).open();
    story.decides({ subject: 'DISSOLVE' });
    expect([buys(refinery, 1)?.code, purchase.tries(ConfirmPurchase, {}).refusal?.code]).toEqual(
      Array(2).fill('CONSORTIUM_OVER'),
    );
  });
});

describe('A purchase that a company opens', () => {
  const opened = (story: ConsortiumStory) => new PurchaseStory({ members: 4, book: story.id }, story.world).open();

  it('can be awarded only once its members approve the amount, and is billed in the company’s accounts', () => {
    const story = new ConsortiumStory().seats();
    const purchase = opened(story).close().baseline();
    const award = { offerId: purchase.offer(), reason: 'The only one.' };
    expect(purchase.tries(AwardDirectly, award).refusal?.code).toBe('NOT_APPROVED_BY_OWNER');
    expect(story.decides({ subject: 'AWARD', purchaseId: purchase.id, amount: etb(84_000) })).toEqual(['PASSED']);
    const advanceFor = { kind: 'bulkPurchase', id: 'purchase_elsewhere' } as const;
    expect(purchase.enter(memberId(1), 1, { book: story.id, advanceFor }).refusal?.field).toBe('advanceFor');
    purchase.does(AwardDirectly, award);
    purchase.does(ApproveAward, {}, committee);
    purchase.commit().order().charge();
    expect(books(story, /^party:supplier/)).toEqual([0, -84_000_00]);
    expect(books(story, /^party:enterprise_\d/)).toEqual([0, 84_000_00]);

    for (const [place, member] of purchase.members.entries())
      purchase.pay(member, (place + 1) * 8_400_00, { book: story.id });
    purchase.pay('supplier_adama', 84_000_00, { book: story.id });
    expect(purchase.purchase.status).toBe('CLOSED');
  });

  it('uses up the budget with its order, and not again with its invoice', () => {
    const story = new ConsortiumStory().seats();
    story.decides({ subject: 'BUDGET', amount: etb(100_000), endsAt: later(story.world.now, days(300)) });
    const purchase = opened(story).close().baseline();
    purchase.does(AwardDirectly, { offerId: purchase.offer(), reason: 'The only one.' });
    purchase.does(ApproveAward, {}, committee);
    purchase.commit().order();
    expect(leftOfBudget(story.consortium)).toEqual(etb(16_000));
    purchase.charge();
    expect(leftOfBudget(story.consortium)).toEqual(etb(16_000));
  });

  it('refuses an order or an invoice above the amount that members approved', () => {
    const story = new ConsortiumStory().seats();
    const purchase = opened(story).close().baseline();
    const approves = (birr: number) => story.decides({ subject: 'AWARD', purchaseId: purchase.id, amount: etb(birr) });
    approves(84_000);
    purchase.does(AwardDirectly, { offerId: purchase.offer(), reason: 'The only one.' });
    purchase.does(ApproveAward, {}, committee);
    const advanceFor = { kind: 'bulkPurchase', id: purchase.id } as const;
    const advances = [84_001, 80_000, 4_001].map((birr) => pays(story, supplierId, birr, { advanceFor }).refusal?.code);
    expect(advances).toEqual(['NOT_APPROVED_BY_OWNER', undefined, 'NOT_APPROVED_BY_OWNER']);
    expect(pays(story, memberId(2), 4_001, { advanceFor }).refusal?.code).toBe('NOT_APPROVED_BY_OWNER');
    purchase.commit(['100', '200', '300', '500']);
    const orders = () => purchase.tries(ConfirmPurchase, {}).refusal?.code;
    expect([orders(), approves(92_400), orders()]).toEqual(['NOT_APPROVED_BY_OWNER', ['PASSED'], undefined]);

    const freight = { supplierId, number: 'F-1', lines: [{ kind: 'FREIGHT' as const, amount: etb(95_000) }] };
    const invoiceId = idIn(purchase.does(RecordInvoice, { ...freight, evidence: paper }, treasurer), 'invoiceId');
    const agrees = () => purchase.tries(ApproveInvoice, { invoiceId }, secondTreasurer).refusal?.code;
    expect([agrees(), approves(95_000), agrees()]).toEqual(['NOT_APPROVED_BY_OWNER', ['PASSED'], undefined]);
  });

  it('confirms only one of several advances that together exceed the approved amount', () => {
    const story = new ConsortiumStory().seats();
    const purchase = opened(story);
    story.decides({ subject: 'AWARD', purchaseId: purchase.id, amount: etb(84_000) });
    const advanceFor = { kind: 'bulkPurchase', id: purchase.id } as const;
    const advances = [supplierId, memberId(2), supplierId].map((to) =>
      story.enter(to, 84_000_00, { direction: 'OUT', book: story.id, advanceFor }),
    );
    expect(advances.map((entered) => story.confirm(entered).refusal?.code)).toEqual([
      undefined,
      'NOT_APPROVED_BY_OWNER',
      'NOT_APPROVED_BY_OWNER',
    ]);
  });

  it('is opened by its officers, once it is a legal person', () => {
    const story = new ConsortiumStory({ until: 'FOUNDED' }).seats();
    const opens = (by = coordinator) => {
      const { item, terms } = new PurchaseStory({}, story.world);
      const opening = { clusterId: 'cluster_oil', title: 'Seed', item, terms, book: story.id };
      return story.tries(OpenBulkPurchase, opening, by).refusal?.code;
    };
    expect([opens(), opens(treasurer), opens(officer)]).toEqual(['NOT_FOUND', 'NOT_PERMITTED', 'NOT_PERMITTED']);
    story.registers();
    expect(opens()).toBeUndefined();
  });
});

it('Officers pay rent above their limit only after the members have approved it', () => {
  const limit = { rule: 'OFFICERS_UP_TO', subject: 'SPEND', value: '500', clause: 'art. 20' } as const;
  const story = new ConsortiumStory({ rules: rulesWith({}, limit) }).seats();
  const settles = (to: string, birr: number) => {
    const party = to === supplierId ? undefined : { party: { kind: 'BOOK' as const, id: story.id } };
    return pays(story, to, birr, party).refusal?.code;
  };
  expect([settles(story.id, 501), settles(story.id, 500)]).toEqual(['NOT_APPROVED_BY_OWNER', undefined]);
  expect(settles(supplierId, 9_000)).toBe('ABOVE_CREDIT');
  expect(story.decides({ subject: 'SPEND', supplierId, amount: etb(9_000) })).toEqual(['PASSED']);
  expect(settles(supplierId, 9_000)).toBeUndefined();
  expect(story.owes(supplierId)).toBe(0);
  // Also where it goes to nobody whom the association knows.
  expect(story.decides({ subject: 'SPEND', amount: etb(9_000) })).toEqual(['PASSED']);
  expect([settles(story.id, 9_000), settles(story.id, 9_000)]).toEqual([undefined, 'NOT_APPROVED_BY_OWNER']);
});

it('A loan is owed once the lender has paid it out, and no longer if that payment bounces', () => {
  const story = new ConsortiumStory().seats();
  const dueAt = later(story.world.now, days(365));
  const borrows: Motion = { subject: 'BORROW', supplierId, amount: etb(50_000), dueAt };
  expect(story.decides(borrows)).toEqual(['PASSED']);
  expect(story.owes(supplierId)).toBe(50_000_00);
  const received = story.pay(supplierId, 50_000_00, { direction: 'IN', book: story.id });
  expect(story.owes(supplierId)).toBe(-50_000_00);
  story.reverse(supplierId, idIn(received, 'itemId'), undefined, story.id);
  expect(story.owes(supplierId)).toBe(0);
});

it('A surplus is paid out by shares, as far as the accounts show one beyond capital and reserves', () => {
  const story = new ConsortiumStory();
  const pays = (birr: number): Motion => ({ subject: 'PAY_OUT', amount: etb(birr) });
  expect(story.calls([pays(1)]).refusal?.code).toBe('ABOVE_SURPLUS');
  story.decides({ subject: 'APPROVE_ACCOUNTS', amount: etb(90_000) });
  expect(story.calls([pays(10_001)]).refusal).toMatchObject({ message: expect.stringContaining('10000.00 ETB') });
  expect(story.decides(pays(10_000), pays(10_000))).toEqual(['PASSED', 'MOOT']);
  expect(story.members.map((member) => story.owes(member))).toEqual(Array(4).fill(-2_500_00));
});
