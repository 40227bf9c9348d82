// Stories that together make every kind of proposal. A story need not approve its proposals: the spec does that.
import { days, instant, later } from '@jointly/kernel';
import {
  CloseYear,
  ConfirmYearChange,
  CorrectBatch,
  EnterExpense,
  EnterIncome,
  EnterIncomeOrExpense,
  EnterTransfer,
  ProposeCharges,
  ReopenYear,
} from '../accounts';
import { AddPaymentEvidence } from '../accounts/commands/evidence';
import { InviteSuppliers, ApproveInvitation, MakeCommitment, RecordHandOut, RecordOffer } from '../kinds/bulk-purchase';
import { ReportVotes } from '../kinds/consortium';
import * as assets from '../kinds/shared-asset';
import { ProposeDistribution } from '../sharing-out';
import { ProposePaymentAccount } from '../parties/association/payment-account';
import { ChangeRules } from '../parties/association/rule-changes';
import { CorrectEntry } from '../parties/entry/commands';
import { suspendedKeyResumed } from '../parties/program-key/resumed.fixture';
import { ChangeClusterStage } from '../programme';
import {
  article,
  AssetStory,
  Bookkeepers,
  CampaignStory,
  committee,
  ConsortiumStory,
  custodian,
  delegateOf,
  Disputes,
  etb,
  hawi,
  identityOf,
  idIn,
  kg,
  lastYearEnd,
  MarkStory,
  memberId,
  monday,
  morning,
  oilCluster,
  paper,
  price,
  PurchaseStory,
  RoundStory,
  SaleStory,
  Story,
  supplierId,
  tomorrow,
  treasurer,
  easyRules,
  hourlyTariff,
} from '../testing';
import { EndMembership } from '../parties/enterprise/commands';
import { storiesOfMandates } from './changed-mandates.fixture';
import { storiesOfRecords } from './changed-records.fixture';
import { storiesOfUses } from './changed-uses.fixture';
import { storiesOfCalls } from './phone-orders/calls.fixture';
import { KnownBuyerStory } from '../kinds/joint-sale/known-buyer.fixture';

const enterpriseId = memberId(1);
const inAYear = later(morning, days(365));
const withHawi = () => new AssetStory().knows(hawi);

/** A story by its title. */
export const stories: Readonly<Record<string, () => Pick<Story, 'world'>>> = {
  'a purchase with an invoice above the agreed sum'() {
    const story = new PurchaseStory().order().deliver('600');
    story.invoice([{ kind: 'GOODS', minor: 58_000_00 }]);
    return story;
  },
  'a payment that is entered late, and gets its evidence afterwards'() {
    const story = new PurchaseStory().charge().wait(20);
    const itemId = idIn(story.pay(enterpriseId, 100_00, { paidAt: morning }), 'itemId');
    story.does(AddPaymentEvidence, { party: { kind: 'MEMBER', id: enterpriseId }, itemId, evidence: paper }, treasurer);
    return story;
  },
  'an invoice for more than was accepted'() {
    const story = new PurchaseStory().order();
    story.invoice([{ kind: 'GOODS', minor: 54_000_00 }]);
    return story.deliver('600', '400');
  },
  'a hand-out of other quantities than planned'() {
    const story = new PurchaseStory().charge();
    const members = [
      { enterpriseId, quantity: kg(90) },
      { enterpriseId: memberId(2), quantity: kg(210) },
    ];
    story.does(RecordHandOut, { members });
    return story;
  },
  'a supply agreement, and an invoice of a round above the agreed price'() {
    const story = new RoundStory().agreed([article('FLOUR', '100')]).opened();
    story.closedWith({ FLOUR: 2 }, { FLOUR: 3 }).ordered().received();
    const freeLines = [{ name: 'Pallet', amount: etb(7), taxRate: '0', borneBy: 'MEMBERS' as const }];
    story.invoice({ lines: [{ article: 'FLOUR', unitPrice: price('110') }], freeLines, total: etb(557) });
    return story;
  },
  ...storiesOfCalls,
  'a commitment on paper'() {
    const story = new PurchaseStory().commit();
    const commitment = { quantity: kg(150), maximumLandedUnitPrice: price('99'), termsVersion: 1 };
    story.does(MakeCommitment, { enterpriseId, ...commitment, evidence: paper });
    return story;
  },
  'sealed bids, one of them on paper'() {
    const story = new PurchaseStory().close().baseline();
    story.does(InviteSuppliers, {
      supplierIds: [supplierId],
      closesAt: later(morning, days(7)),
      delivery: 'Our store',
    });
    story.does(ApproveInvitation, {}, committee);
    const bid = { tiers: [{ from: '1', unitPrice: price('80') }], charges: [], deliveryDays: 5, expiresAt: inAYear };
    story.wait(7).does(RecordOffer, { supplierId, ...bid, evidence: paper });
    return story;
  },
  'a sale whose proceeds are shared'() {
    const story = new SaleStory().contracts(100);
    story.judges(story.sends(story.delivers(1, 100)), 100);
    story.buyerPays().ends().shares();
    return story;
  },
  'a sale to a known buyer'() {
    const story = new KnownBuyerStory({ knownBuyer: {}, terms: { advance: '0.5' } }).contracted().gate('1.5');
    story.sheet({ 1: 100, 2: 0 }, { reference: 'Waybill 4', costs: [{ what: 'Lorry', amount: etb(40), supplierId }] });
    return story;
  },
  'a campaign'() {
    const story = new CampaignStory().budgets(2_100).raises(1_000, 0);
    for (const member of story.members) story.pay(member, story.owes(member));
    story.spends(2_200);
    story.sells(1, 5_000);
    return story;
  },
  'votes that tellers counted'() {
    const story = new ConsortiumStory().knows(hawi);
    const [itemId] = story.begins(
      story.calls([{ subject: 'ELECT', personId: hawi, office: 'CHAIR' }], { byTellers: true }),
    );
    story.does(ReportVotes, { itemId: itemId!, votesFor: 3, votesAgainst: 1, abstained: 0, evidence: paper });
    story.grant(treasurer, 'COORDINATOR');
    return story;
  },
  'a licence for a quality mark': () => new MarkStory().licenses(1),
  'the use of an asset, its costs and its surplus'() {
    const story = new AssetStory();
    const hire = { basis: 'HIRE_RATE', per: 'HOUR', rate: price('350'), quotedAt: morning } as const;
    story.does(assets.DeclareHireBaseline, { ...hire, source: 'Price list', evidence: paper });
    story.uses(1, tomorrow(8), tomorrow(12));
    story.pay(enterpriseId, 800_00, { through: 'CASH' });
    story.does(assets.RecordAssetCost, { category: 'ENERGY', variable: true, amount: etb(5_000), supplierId });
    return story;
  },
  'a surplus'() {
    const story = new AssetStory({ until: 'REGISTERED' }).acquire({ price: etb(10), salvage: etb(10) }).commission();
    story.uses(1, tomorrow(8), tomorrow(12));
    story.pay(enterpriseId, 800_00);
    story.does(ProposeDistribution, {}, treasurer);
    return story;
  },
  'bookings that need approval'() {
    const story = new AssetStory({ rules: { approval: 'REQUIRED' } });
    story.book(3, tomorrow(8), tomorrow(9), { purpose: 'Sesame' });
    const declined = story.book(1, monday('12:00'), monday('13:00'));
    story.waits(2, monday('12:00'), monday('13:00'));
    story.does(assets.DeclineBooking, { ...story.naming(declined), reason: 'Not then.' }, custodian);
    return story;
  },
  'a run that cost more than estimated'() {
    const story = new AssetStory();
    const when = { joiningEndsAt: monday('12:00'), start: monday('14:00'), end: monday('18:00') };
    const terms = { title: 'Pressing day', capacity: kg(500), sharing: 'EQUAL', estimatedCost: etb(300) } as const;
    const runId = idIn(story.does(assets.ScheduleRun, { ...when, ...terms }), 'runId');
    story.does(assets.JoinRun, { runId, enterpriseId, quantity: kg(100) }, delegateOf(enterpriseId));
    story.at(when.end).does(assets.CompleteRun, { runId, cost: etb(900) });
    return story;
  },
  ...storiesOfUses,
  ...storiesOfRecords,
  'a dispute'() {
    const story = new AssetStory();
    const action = { kind: 'sharedAsset', id: story.id, part: story.uses(1, tomorrow(8), tomorrow(12)) } as const;
    const disputes = new Disputes(story);
    const opened = disputes.opens({ enterpriseId, lineId: Object.keys(story.openOn(enterpriseId))[0]!, action });
    disputes.decides(opened, { amount: etb(150) });
    return story;
  },
  'a transfer, a reversal and a write-off'() {
    const story = new PurchaseStory().charge();
    story.does(EnterTransfer, { from: 'RESERVE', to: 'CASH', amount: etb(50), reason: 'In the box.' }, treasurer);
    story.reverse(enterpriseId, idIn(story.pay(enterpriseId, 100_00), 'itemId'));
    story.wait(100).writeOff(memberId(2), Object.keys(story.openOn(memberId(2)))[0]!);
    return story;
  },
  'a payment in another currency, and one of several bills'() {
    const story = new PurchaseStory().charge();
    const [bill, obligationId] = [enterpriseId, supplierId].map((party) => Object.keys(story.openOn(party))[0]!);
    const foreignAmount = { minor: 400_00, currency: 'USD' };
    story.pay(supplierId, 50_000_00, { obligationId: obligationId!, foreignAmount });
    story.pay(enterpriseId, 100_00, { obligationId: bill!, furtherObligationIds: [bill!] });
    return story;
  },
  ...storiesOfMandates,
  'a year that is closed and reopened'() {
    const story = new Story();
    const yearEndsAt = instant('2025-12-31T21:00:00Z');
    const closing = story.does(CloseYear, { yearEndsAt, cashCounted: etb(5), note: 'Counted twice.' }, treasurer);
    story.does(ConfirmYearChange, { yearChangeId: idIn(closing, 'yearChangeId') });
    story.does(ReopenYear, { yearEndsAt, reason: 'An invoice came late.' }, treasurer);
    return story;
  },
  'a program’s key that is resumed after a restore': suspendedKeyResumed,
  'corrected entries'() {
    const story = withHawi();
    story.does(CorrectEntry, { id: hawi, name: 'Hawi Tolosa', phone: '+251911223344', email: 'hawi@example.org' });
    story.does(CorrectEntry, { id: custodian, identity: identityOf(custodian) });
    story.does(CorrectEntry, { id: supplierId, phone: '+251911000009' });
    return story;
  },
  'another price, other rules and shares of an asset, and the end of a membership'() {
    const story = new AssetStory({ shareCapital: { shares: 100, capPercent: 100 } }).knows(hawi);
    story.does(assets.SetTariff, { ...hourlyTariff, member: price('1') });
    story.does(assets.ChangeAccessRules, { rulesVersion: 1, rules: { ...easyRules, horizonDays: 30 } });
    story.does(assets.IssueShare, { enterpriseId, shares: 5 });
    story.does(CorrectEntry, { id: enterpriseId, name: 'Fana Oil' });
    story.does(EndMembership, { enterpriseId: memberId(2), reason: 'It closed.' });
    return story;
  },
  'dues, an opening list, a reversal and the book’s own entries'() {
    const story = new Story();
    const books = new Bookkeepers(story);
    const run = books.proposeDues({
      rates: [{ size: 'MICRO', amount: etb(100) }],
      joiningFee: etb(30),
      joinedSinceAt: lastYearEnd,
    });
    books.approve(run);
    books.reject(
      story.does(CorrectBatch, { batchId: idIn(run, 'batchId'), dueAt: inAYear, reason: 'Too early.' }, treasurer),
    );
    books.proposeReversal(run, enterpriseId);
    const bill = {
      party: { kind: 'SUPPLIER', id: supplierId },
      amount: etb(20),
      dueAt: inAYear,
      document: 'A-17',
    } as const;
    books.proposeOpening({ kind: 'BANK', amount: etb(500) }, { kind: 'PAYABLE', ...bill });
    const entry = { amount: etb(7), paidAt: morning, reason: 'January', reference: 'V-1' };
    story.does(EnterIncomeOrExpense, { ...entry, account: 'expense:rent', isUnpaid: true, supplierId }, treasurer);
    const levy = { title: 'Roof', periodStartsAt: inAYear, periodEndsAt: later(inAYear, days(30)), dueAt: inAYear };
    story.does(
      ProposeCharges,
      { ...levy, account: 'revenue:other', amount: etb(5), memberIds: [enterpriseId] },
      treasurer,
    );
    story.does(EnterExpense, { ...entry, category: 'RENT' }, treasurer);
    story.does(EnterIncome, { ...entry, category: 'DONATIONS', through: 'CASH' }, treasurer);
    return story;
  },
  'rules, an account to pay to and a stage'() {
    const story = new Story();
    story.does(ChangeRules, { costLimit: etb(5_000), invoiceTolerance: '0.1', reliabilityHalfLifeDays: 100 });
    story.does(ProposePaymentAccount, { provider: 'Awash Bank', number: '1000', holder: 'REOP' });
    story.does(ChangeClusterStage, { clusterId: oilCluster, stage: 'PERFORMING', evidence: paper });
    return story;
  },
};
