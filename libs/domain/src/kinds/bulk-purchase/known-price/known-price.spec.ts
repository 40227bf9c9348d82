import { daysAfter, type PersonId } from '@jointly/kernel';
import { allProposals } from '../../../catalogue/catalogue';
import { lookUp } from '../../../framework/proposals';
import {
  committee,
  coordinator,
  decidingCommand,
  delegateOf,
  etb,
  idIn,
  inspector,
  kg,
  memberId,
  morning,
  paper,
  price,
  SugarStory,
  treasurer,
  verifier,
} from '../../../testing';
import {
  ApproveAward,
  ApproveInvoice,
  awardedOffer,
  BuyAtKnownPrice,
  CancelBulkPurchase,
  ConfirmPurchase,
  MovePurchaseDates,
  DeclareBaseline,
  InspectDelivery,
  quote,
  RecordDelivery,
  RejectAward,
  VerifyBaseline,
} from '..';
import { receipt } from '../../../testing/good-record';

const approved = (changes?: object) => new SugarStory().propose(changes).approve();
const listBases = ({ purchase }: SugarStory) => [...purchase.baselines.values()].map(({ basis }) => basis);

function approveCorrection(story: SugarStory, approver: PersonId = committee) {
  const proposal = lookUp(
    allProposals.opened,
    story.events.findLast(({ type }) => type === 'ChangeProposed')!,
  )!;
  const { definition, input } = decidingCommand(proposal.approve, proposal);
  return story.world.ask(definition, input, approver);
}

describe('a purchase at a known price', () => {
  it('takes one approval, which verifies the comparison and invites the members', () => {
    const story = new SugarStory().propose();
    expect(story.events.flatMap((event) => lookUp(allProposals.opened, event)?.amount ?? [])).toEqual([etb(4040)]);
    expect(story.tries(ApproveAward, {}).refusal?.code).toBe('SAME_PERSON');
    expect(() => story.commitmentOf(memberId(1), '100')).toThrow('NOT_INVITED');
    expect(story.approve().purchase.invitations.size).toBe(2);
    expect(quote(story.purchase, memberId(1), kg(50), { banded: true })).toMatchObject({
      highest: { total: etb(440) },
      alone: { total: etb(500) },
    });
  });

  it('lets a member order that was not there at the approval', () => {
    const { events } = approved().commitmentOf(memberId(3), '50');
    expect(events.map(({ type }) => type)).toEqual(['EnterpriseInvited', 'CommitmentMade']);
  });

  it.each([
    ['a paper of 30 days ago', { comparedAt: daysAfter(morning, -30) }, ['STANDALONE']],
    ['a paper of 31 days ago', { comparedAt: daysAfter(morning, -31) }, ['BENCHMARK']],
    ['the offer as its paper', { comparisonEvidence: paper }, ['BENCHMARK']],
    ['no paper', { comparisonEvidence: undefined }, ['BENCHMARK']],
    ['no price', { comparisonEvidence: undefined, priceAlone: undefined }, []],
  ])('judges a comparison with %s', (_case, changes, bases) => {
    expect(listBases(approved(changes))).toEqual(bases);
  });

  it.each([
    [receipt, 'STANDALONE'],
    [paper, 'BENCHMARK'],
  ])('judges a paper that comes after the bills by the same rule (%#)', (evidence, basis) => {
    const story = approved({ comparisonEvidence: undefined }).charge(['100']);
    const baseline = { schedule: story.tiersAt('10'), source: 'Shop', quotedAt: morning, evidence };
    const baselineId = idIn(story.does(DeclareBaseline, { ...baseline, basis: 'STANDALONE' }), 'baselineId');
    story.does(VerifyBaseline, { baselineId }, verifier);
    const latestByBasis = new Map(story.facts('saving').map((fact) => [fact.basis, fact.baselineCost.minor]));
    expect([...latestByBasis].filter(([, minor]) => minor > 0)).toEqual([[basis, 100_000]]);
  });

  it.each([
    ['LARGEST_BELOW_SMALLEST', { maximumQuantity: kg(99) }],
    ['LARGEST_BELOW_SMALLEST', { packSize: '600' }],
    ['MAXIMUM_BELOW_PRICE', { maximumUnitPrice: price('8.39') }],
    ['DEADLINE_PASSED', { commitmentsCloseAt: morning }],
    ['OCCURRED_IN_THE_FUTURE', { comparedAt: daysAfter(morning, 1) }],
    ['WRONG_CURRENCY', { priceAlone: { amount: '10', currency: 'USD' } }],
    ['NOT_FOUND', { supplierId: 'supplier_unknown' }],
    ['SEALED_BIDS_NEEDED', { maximumQuantity: kg(700) }],
    [
      'SEALED_BIDS_NEEDED',
      {
        maximumQuantity: kg(700),
        tiers: [
          { from: '0', unitPrice: price('8') },
          { from: '700', unitPrice: price('1') },
        ],
      },
    ],
  ])('is refused with %s', (code, changes) => {
    const story = new SugarStory({ rules: { sealedBidsAbove: etb(5000) } });
    expect(story.tries(BuyAtKnownPrice, story.statement(changes)).refusal?.code).toBe(code);
  });

  it('needs all approvals of an award if its largest quantity is above the limit', () => {
    const story = new SugarStory({ rules: { directAwardLimit: etb(4000), awardApprovals: 2 } }).propose().approve();
    expect(story.purchase.invitations.size).toBe(0);
    story.grant(verifier, 'AWARD_COMMITTEE');
    expect(story.approve(verifier).purchase.invitations.size).toBe(2);
  });

  it('fails if members order too little', () => {
    const story = approved().commit(['99']);
    expect(story.wait(8).tries(ConfirmPurchase, {}).refusal?.message).toContain('failed');
  });

  it('orders more than its largest quantity only after a correction, also past the deadline', () => {
    const story = approved().commit(['300', '300']);
    expect(() => story.commitmentOf(memberId(3), '501')).toThrow('ABOVE_LARGEST_QUANTITY');
    story.wait(8);
    expect(story.tries(ConfirmPurchase, {}).refusal?.code).toBe('ABOVE_LARGEST_QUANTITY');
    story.propose({ maximumQuantity: kg(600) });
    approveCorrection(story);
    expect(story.order().purchase.confirmation?.quantity).toEqual(kg(600));
  });
});

describe('correcting a known price', () => {
  it('replaces a rejected version, with its unit', () => {
    const story = new SugarStory().propose();
    story.does(RejectAward, { reason: 'These are bags.' }, committee);
    const bags = { value: '100', unit: 'bag' };
    story.propose({ item: { ...story.item, unit: 'bag' }, minimumQuantity: bags, maximumQuantity: bags }).approve();
    expect(story.purchase.committedQuantity.unit).toBe('bag');
    expect(listBases(story)).toEqual(['STANDALONE']);
  });

  it('takes a new deadline if nobody has approved in time', () => {
    const story = new SugarStory().propose();
    story.wait(9);
    expect(() => story.approve()).toThrow('OFFER_EXPIRED');
    expect(story.propose().approve().order(['100']).purchase.confirmation?.landedCost).toEqual(etb(840));
  });

  it('keeps the approved price until another person approves, and keeps each member’s maximum', () => {
    const story = approved().commit(['100', '100'], ['8.8', '10']);
    story.propose({ tiers: story.tiersAt('9'), maximumUnitPrice: price('9.9') });
    expect(awardedOffer(story.purchase)?.tiers).toEqual(story.tiersAt('8'));
    expect(approveCorrection(story, coordinator).refusal?.code).toBe('SAME_PERSON');
    approveCorrection(story);
    story.charge();
    expect([story.owes(memberId(1)), story.owes(memberId(2))]).toEqual([0, 94_000]);
  });

  it('holds the order back while it waits', () => {
    const story = approved().commit(['100']);
    story.propose({ tiers: story.tiersAt('7') });
    expect(story.tries(ConfirmPurchase, {}).refusal?.code).toBe('CORRECTION_WAITS');
    approveCorrection(story);
    expect(story.order().purchase.confirmation?.landedCost).toEqual(etb(740));
  });

  it('does not bring back a deadline that was moved and has passed since', () => {
    const story = approved().propose({ maximumQuantity: kg(600) });
    story.does(MovePurchaseDates, { commitmentsCloseAt: daysAfter(morning, 14) });
    expect(approveCorrection(story.wait(9)).refusal?.code).toBe('DEADLINE_PASSED');
    expect(approveCorrection(story.propose({ maximumQuantity: kg(600) })).refusal).toBeUndefined();
  });

  it('is not approved by the supplier’s owner, even if it no longer names that member', () => {
    const owner = delegateOf(memberId(3));
    const story = approved({ supplierMemberId: memberId(3) });
    story.grant(owner, 'AWARD_COMMITTEE');
    story.propose({ tiers: story.tiersAt('8.2') });
    expect(approveCorrection(story, owner).refusal?.code).toBe('FAVOURS_OWN_FIRM');
  });

  it.each([
    ['12', true],
    ['10', undefined],
  ])('marks a price alone of %s for the auditor only if it has changed', (amount, mark) => {
    const { events } = approveCorrection(approved().propose({ priceAlone: price(amount) }));
    expect(events.find(({ type }) => type === 'BaselineDeclared')!.data['isAfterOffer']).toBe(mark);
  });

  it('moves the day of prepayments, which are returned if the purchase is called off', () => {
    const dueOn = (day: number) => ({ prepayment: { share: '0.5', dueAt: daysAfter(morning, day) } });
    const story = approved(dueOn(8)).commit(['100', '100']);
    story.pay(memberId(1), 420_00);
    approveCorrection(story.propose(dueOn(12)));
    expect(story.purchase.terms.prepayment?.dueAt).toBe(daysAfter(morning, 12));
    story.approvesChanges = true;
    story.does(CancelBulkPurchase, { reason: 'The mill has closed.' });
    expect([story.owes(memberId(1)), story.owes(memberId(2))]).toEqual([-420_00, 0]);
  });

  it('keeps the goods once members are invited, and everything once they are ordered', () => {
    const story = approved();
    expect(() => story.propose({ item: { ...story.item, name: 'Salt' } })).toThrow('GOODS_ARE_FIXED');
    expect(() => story.offer()).toThrow('PRICE_IS_KNOWN');
    expect(() => story.order(['100']).propose()).toThrow('ALREADY_CONFIRMED');
  });
});

describe('accepting a delivery with its invoice', () => {
  function accept(story: SugarStory, kilograms: number, birr: number, actor: PersonId = treasurer) {
    story.order(['100', '100']).grant(actor, 'INSPECTOR');
    const deliveryId = idIn(story.does(RecordDelivery, { quantity: kg(kilograms) }), 'deliveryId');
    const invoice = { number: '1', lines: [{ kind: 'GOODS' as const, amount: etb(birr) }], evidence: paper };
    return story.tries(
      InspectDelivery,
      { deliveryId, accepted: kg(kilograms), rejected: kg(0), isLast: true, invoice },
      actor,
    );
  }

  it.each([
    ['bills the members at once', 200, 1640, 82_000],
    ['shares a short delivery', 100, 840, 42_000],
    ['bills nobody yet if more is invoiced than was accepted', 100, 1640, 0],
  ])('%s', (_title, kilograms, birr, owed) => {
    const story = approved();
    expect(accept(story, kilograms, birr).refusal).toBeUndefined();
    expect(story.owes(memberId(1))).toBe(owed);
  });

  it('is refused as a whole for an inspector who is no treasurer', () => {
    expect(accept(approved(), 200, 1640, inspector).refusal).toMatchObject({ code: 'NOT_PERMITTED', field: 'invoice' });
  });

  it('lets nobody approve the price or count the invoice of their own firm', () => {
    const owner = delegateOf(memberId(3));
    const story = new SugarStory().propose({ supplierMemberId: memberId(3) });
    for (const role of ['AWARD_COMMITTEE', 'TREASURER'] as const) story.grant(owner, role);
    expect(() => story.approve(owner)).toThrow('FAVOURS_OWN_FIRM');
    accept(story.approve(), 200, 1640, owner);
    expect(story.owes(memberId(1))).toBe(0);
    story.does(ApproveInvoice, { invoiceId: story.purchase.invoices.findKey(() => true)! });
    expect(story.owes(memberId(1))).toBe(82_000);
  });
});
