// What took two people is undone only once a second person approves. What took one person is undone at once.
import { daysAfter, days, later } from '@jointly/kernel';
import * as domain from '..';
import {
  AssetStory,
  bills,
  CampaignStory,
  delegateOf,
  etb,
  idIn,
  memberId,
  paper,
  PurchaseStory,
  receipt,
  RoundStory,
  SaleStory,
  secondTreasurer,
  supplierId,
  treasurer,
  article,
  price,
  type Answer,
  type Story,
} from '../testing';
import { listProposalChanges } from './changes';

const reason = 'It was a mistake.';

/** Does a thing with a second person or without one, and returns the step that undoes it. */
type Doing = (byTwo: boolean) => readonly [story: Story<string>, undo: () => Answer];

function invoicedPurchase(minor: number) {
  const story = new PurchaseStory().order();
  return { story, invoiceId: story.invoice([{ kind: 'GOODS', minor }]) };
}

function repairedAsset(byTwo: boolean) {
  const story = new AssetStory();
  const cost = { category: 'MAINTENANCE', variable: false, amount: etb(byTwo ? 5_000 : 50) } as const;
  const costId = idIn(story.does(domain.RecordAssetCost, cost, treasurer), 'costId');
  if (byTwo) story.does(domain.ApproveAssetCost, { costId }, secondTreasurer);
  return { story, costId };
}

function reportedPayment(hasReceipt: boolean) {
  const story = new PurchaseStory();
  const bill = { party: { kind: 'MEMBER', id: memberId(1) }, itemId: 'bill' } as const;
  bills(story, memberId(1), 100_00, 0, 'bill');
  const notice = { ...bill, amount: etb(100), paidAt: story.world.now, through: 'BANK' } as const;
  const report = (more: object) => story.does(domain.ReportPayment, { ...notice, ...more }, delegateOf(memberId(1)));
  report(hasReceipt ? { evidence: receipt } : {});
  return { story, report, dismiss: () => story.does(domain.DismissPaymentNotice, { ...bill, reason }, treasurer) };
}

const doings: Readonly<Record<string, Doing>> = {
  VoidInvoice(byTwo) {
    const { story, invoiceId } = invoicedPurchase(byTwo ? 900_000_00 : 1_000_00);
    return [story, () => story.does(domain.VoidInvoice, { invoiceId, reason }, treasurer)];
  },
  VoidRoundInvoice(byTwo) {
    const story = new RoundStory()
      .agreed([article('RICE', '10')])
      .opened()
      .closedWith({ RICE: 8 })
      .ordered()
      .received();
    const dearer = { lines: [{ article: 'RICE', unitPrice: price('20') }], total: etb(160) };
    const invoiceId = idIn(story.invoice(byTwo ? dearer : {}), 'invoiceId');
    if (byTwo) story.does(domain.ApproveRoundInvoice, { invoiceId }, secondTreasurer);
    return [story, () => story.does(domain.VoidRoundInvoice, { invoiceId, reason }, treasurer)];
  },
  VoidAssetCost(byTwo) {
    const { story, costId } = repairedAsset(byTwo);
    return [story, () => story.does(domain.VoidAssetCost, { costId, reason }, treasurer)];
  },
  VoidCampaignCost(byTwo) {
    const story = new CampaignStory().budgets(100);
    const cost = story.spends(byTwo ? 150 : 50);
    if (byTwo) story.agrees(cost);
    return [story, () => story.voids(cost)];
  },
  CancelBulkPurchase(byTwo) {
    const story = byTwo ? new PurchaseStory().award() : new PurchaseStory().close();
    return [story, () => story.does(domain.CancelBulkPurchase, { reason })];
  },
  RecordOffer(byTwo) {
    const story = byTwo ? new PurchaseStory().award() : new PurchaseStory().close().baseline();
    const corrects = story.purchase.award?.offerId ?? story.offer();
    const tiers = [{ from: '0', unitPrice: story.price('80') }];
    const offer = { supplierId, tiers, charges: [], expiresAt: daysAfter(story.world.now, 20), evidence: paper };
    return [story, () => story.does(domain.RecordOffer, { ...offer, corrects })];
  },
  CancelJointSale(byTwo) {
    const story = byTwo ? new SaleStory().contracts(100) : new SaleStory();
    return [story, () => story.does(domain.CancelJointSale, { reason })];
  },
  WithdrawGrant(byTwo) {
    const story = new CampaignStory().budgets(1_000);
    story.does(domain.OpenFunding, { target: etb(400), closesAt: daysAfter(story.world.now, 10) });
    story.grants(400);
    if (byTwo) story.does(domain.CloseFunding, {});
    return [story, () => story.withdrawsGrant()];
  },
  RetireAsset(byTwo) {
    const story = new AssetStory({ until: 'REGISTERED' });
    story.acquire({ price: etb(byTwo ? 600_000 : 60), salvage: etb(0) });
    return [story, () => story.does(domain.RetireAsset, { reason })];
  },
  DismissPaymentNotice(byTwo) {
    const { story, dismiss } = reportedPayment(byTwo);
    return [story, dismiss];
  },
};

function undo(doing: Doing, byTwo: boolean) {
  const [story, send] = doing(byTwo);
  story.approvesChanges = false;
  const answer = send();
  return { world: story.world, answer, types: answer.events.map(({ type }) => type) };
}

describe.each(Object.entries(doings))('The undoing command %s', (_command, doing) => {
  it('takes effect at once if one person alone could do what it undoes', () => {
    expect(undo(doing, false).types).not.toContain('ChangeProposed');
  });

  it('waits for a second person’s approval if it undoes something that took two people', () => {
    const { world, answer } = undo(doing, true);
    // The reason can be sealed only if it has a subject.
    const subject = answer.events[0]?.data['reason'] === undefined ? {} : { subjectId: expect.any(String) };
    expect(answer.events).toMatchObject([{ type: 'ChangeProposed', data: subject }]);
    expect(world.approved(answer).events[0]?.type).toBe(undo(doing, false).types[0]);
    expect(world.startOver()).toEqual([]);
  });
});

it('The approver of a voided cost sees its amount', () => {
  const { world, answer } = undo(doings['VoidAssetCost'] as Doing, true);
  const [amount] = answer.events
    .flatMap((event) => listProposalChanges(event, { state: world.state(event.stream), now: world.now }))
    .filter(({ field }) => field === 'amount');
  expect(amount?.after[0]?.value).toEqual(etb(5_000));
});

it('The dismissal of a payment notice can’t be approved once the member has corrected the notice', () => {
  const { story, report, dismiss } = reportedPayment(true);
  story.approvesChanges = false;
  const proposed = dismiss();
  story.world.now = later(story.world.now, days(1));
  report({ evidence: receipt, isCorrection: true });
  expect(() => story.world.approved(proposed)).toThrow('No treasurer can approve');
});

it('Correcting an approved campaign cost needs approval again, even if the budget was raised meanwhile', () => {
  const story = new CampaignStory().budgets(100);
  const approved = story.spends(150);
  story.agrees(approved);
  story.budgets(1_000);
  const correction = { line: 'Stands', amount: etb(1), evidence: receipt, corrects: idIn(approved, 'costId') };
  expect(story.does(domain.RecordCampaignCost, correction).events).toMatchObject([{ data: { awaitsApproval: true } }]);
});

it('A treasurer who lowered a large cost of a sale is refused when distributing its proceeds again', () => {
  const story = new SaleStory().contracts(1_000);
  story.judges(story.sends(story.delivers(1, 1_000)), 1_000);
  const cost = { what: 'Transport', borneBy: 'ALL' } as const;
  const costId = idIn(story.does(domain.RecordSaleCost, { ...cost, amount: etb(1_500) }), 'costId');
  expect(story.buyerPays().shares().refusal).toBeUndefined();
  story.does(domain.RecordSaleCost, { ...cost, amount: etb(1), costId }, treasurer);
  expect(story.shares().refusal?.code).toBe('SAME_PERSON');
  story.does(domain.ShareSaleProceeds, {}, secondTreasurer);
});
