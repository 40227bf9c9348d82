import { days, later, systemActor, type Instant, type PersonId } from '@jointly/kernel';
import { cda, committee, coordinator, idIn, paper, PurchaseStory, supplierId, treasurer } from '../../../testing';
import { RegisterSupplier } from '../../../parties/supplier/commands';
import * as commands from '../commands';
import { compareOffers } from '../rules/compare-offers';
import { derivePurchasePhase } from '../state/phase';
import { lateBidRefusal } from './bid';
import { takesBids } from './commands';

/** Another supplier than the usual one. */
const registered = (story: PurchaseStory): string =>
  idIn(story.world.ask(RegisterSupplier, { name: 'Gojam Grain Traders' }, coordinator), 'supplierId');

const closesIn = 7;

function invited(rules: object = {}) {
  const story = new PurchaseStory({ rules }).close().baseline();
  const suppliers = [supplierId, registered(story)];
  const closesAt = later(story.world.now, days(closesIn));
  const invites = (more = {}) =>
    story.tries(commands.InviteSuppliers, { supplierIds: suppliers, closesAt, delivery: 'Our store', ...more });
  return { story, suppliers, closesAt, invites };
}

function tendered() {
  const { story, suppliers, invites } = invited();
  expect(invites().refusal).toBeUndefined();
  story.does(commands.ApproveInvitation, {}, committee);
  return { story, suppliers };
}

const bidOf = (story: PurchaseStory, supplier: string, price: string) => ({
  supplierId: supplier,
  bid: {
    tiers: [{ from: '1', unitPrice: story.price(price) }],
    charges: [],
    expiresAt: later(story.world.now, days(30)),
  },
  evidence: paper,
  receivedAt: story.world.now,
});

function offers(story: PurchaseStory, supplier: string, actor: PersonId = coordinator) {
  const { bid, evidence } = bidOf(story, supplier, '80');
  return story.tries(commands.RecordOffer, { supplierId: supplier, ...bid, evidence }, actor).refusal?.code;
}

describe('An invitation to sealed bids', () => {
  it('is approved by another person, and its suppliers can bid until the deadline', () => {
    const { story, invites, closesAt } = invited();
    invites();
    const takes = (now: Instant) => takesBids(story.purchase.tender, now);
    expect(takes(story.world.now)).toBe(false);
    expect(story.tries(commands.ApproveInvitation, {}).refusal?.code).toBe('SAME_PERSON');
    story.does(commands.ApproveInvitation, {}, committee);
    expect([takes(story.world.now), takes(closesAt)]).toEqual([true, false]);
    expect(invites().refusal?.code).toBe('BIDS_ARE_SEALED');
  });

  it('is refused for an inactive supplier, or if it does not end before the commitment deadline', () => {
    const { invites, story } = invited();
    expect(invites({ supplierIds: ['supplier_none'] }).refusal).toMatchObject({
      code: 'SUPPLIER_INACTIVE',
      field: 'supplierIds.0',
    });
    expect(invites({ closesAt: story.terms.commitmentsCloseAt }).refusal?.code).toBe('DEADLINES_OUT_OF_ORDER');
  });

  it('is required for an order above the association’s limit, and not up to it', () => {
    const limit = (minor: number) => ({ sealedBidsAbove: { minor, currency: 'ETB' } });
    const recorded = (minor?: number) => offers(invited(minor === undefined ? {} : limit(minor)).story, supplierId);
    expect([recorded(), recorded(600 * 80_00), recorded(600 * 80_00 - 1)]).toEqual([
      undefined,
      undefined,
      'SEALED_BIDS_NEEDED',
    ]);
  });

  it('can be withdrawn, and then the terms can change or offers be recorded', () => {
    const { story } = tendered();
    const terms = { terms: { ...story.terms, minimumMembers: 3 }, termsVersion: 1 };
    expect(story.tries(commands.ChangeTerms, terms).refusal?.code).toBe('BIDS_ARE_SEALED');
    story.does(commands.WithdrawInvitation, { reason: 'The harvest is late.' });
    expect(offers(story, supplierId)).toBeUndefined();
  });

  it('accepts no bids once the purchase is cancelled', () => {
    const { story } = tendered();
    const late = () => lateBidRefusal(story.purchase, story.purchase.tender!, story.world.now)?.code;
    expect(late()).toBeUndefined();
    story.does(commands.CancelBulkPurchase, { reason: 'The harvest is late.' });
    expect(late()).toBe('BIDS_CLOSED');
  });

  it('publishes answers to bidders’ questions only until the deadline', () => {
    const { story } = tendered();
    const answer = { question: 'In bags?', answer: 'Yes, of 50 kg.' };
    story.does(commands.AnswerBidder, answer);
    expect(story.purchase.tender?.answers).toEqual([answer]);
    expect(story.wait(closesIn).tries(commands.AnswerBidder, answer).refusal?.code).toBe('BIDS_CLOSED');
  });
});

describe('Invited suppliers', () => {
  it('get their bidding links in two halves from two officers, who each record that they sent theirs', () => {
    const { story } = tendered();
    const sends = (actor: PersonId) => story.tries(commands.RecordLinksSent, {}, actor).refusal?.code;
    const awaited = () => commands.linksAwaitedFrom(story.purchase.tender, story.world.now);
    expect(awaited()).toEqual([coordinator, committee]);
    expect([sends(cda), sends(coordinator), sends(coordinator)]).toEqual(['NOT_PERMITTED', undefined, 'NOT_FOUND']);
    expect(awaited()).toEqual([committee]);
    story.grant(treasurer, 'AWARD_COMMITTEE');
    expect(sends(treasurer)).toBe('NOT_PERMITTED');
    story.wait(closesIn);
    expect(awaited()).toEqual([]);
  });

  it('are reminded once, on the day before the deadline, by a message or by the officers who sent their links', () => {
    const { story, suppliers } = tendered();
    const reminds = (data = {}, actor: PersonId = coordinator) =>
      story.tries(commands.RemindSuppliers, data, actor).refusal?.code;
    expect(reminds()).toBe('NOT_FOUND');
    story.wait(closesIn - 1);
    expect(reminds({ supplierIds: ['supplier_uninvited'] })).toBe('NOT_FOUND');
    expect([reminds({}, cda), reminds({ supplierIds: suppliers.slice(1) }, systemActor)]).toEqual([
      'NOT_PERMITTED',
      undefined,
    ]);
    expect(commands.listSuppliersToRemind(story.purchase.tender, story.world.now)).toEqual(suppliers.slice(0, 1));
    expect([reminds(), reminds()]).toEqual([undefined, 'NOT_FOUND']);
  });
});

describe('The opening of the bids', () => {
  it('is refused until the deadline has passed and two different officers have asked for it', () => {
    const { story, suppliers } = tendered();
    const opens = (actor: PersonId) => story.tries(commands.OpenBids, {}, actor).refusal?.code;
    const records = () => story.tries(commands.RecordBids, { bids: [bidOf(story, suppliers[1]!, '90')] });
    expect(opens(coordinator)).toBe('BIDS_ARE_SEALED');
    story.wait(closesIn);
    expect([opens(treasurer), opens(coordinator), opens(coordinator)]).toEqual([
      'NOT_PERMITTED',
      undefined,
      'SAME_PERSON',
    ]);
    expect(records().refusal?.code).toBe('SAME_PERSON');
    expect(opens(committee)).toBeUndefined();
    expect(records().events).toMatchObject([
      { type: 'NoBidReceived', data: { supplierId: suppliers[0] } },
      { type: 'OfferRecorded', data: { supplierId: suppliers[1] } },
    ]);
    expect(derivePurchasePhase(story.state)).toBe('TENDERING');
    expect(opens(coordinator)).toBe('NOT_FOUND');
    expect(offers(story, suppliers[0]!)).toBe('BIDS_WERE_OPENED');
  });

  it('is final: the invitation can’t be withdrawn or repeated while an opened bid is valid', () => {
    const { story, suppliers } = tendered();
    story.wait(closesIn);
    confirms(story, enters(story, suppliers[0]!));
    const withdraws = story.tries(commands.WithdrawInvitation, { reason: 'One is enough.' });
    expect(withdraws.refusal?.code).toBe('BIDS_WERE_OPENED');
    open(story);
    story.does(commands.RecordBids, { bids: [] });
    const again = { supplierIds: suppliers, closesAt: later(story.world.now, days(1)), delivery: 'Our store' };
    expect(story.tries(commands.InviteSuppliers, again).refusal?.code).toBe('BIDS_WERE_OPENED');
  });
});

/** An officer enters what a bid on paper says. */
function enters(story: PurchaseStory, supplier: string, actor: PersonId = coordinator): string {
  const { bid, evidence } = bidOf(story, supplier, '80');
  const { events } = story.does(commands.RecordOffer, { supplierId: supplier, ...bid, evidence }, actor);
  return (events.find(({ type }) => type === 'PaperBidEntered')!.data as { offerId: string }).offerId;
}

const confirms = (story: PurchaseStory, offerId: string, actor: PersonId = committee) =>
  story.tries(commands.ConfirmPaperBid, { offerId }, actor).refusal?.code;

const open = (story: PurchaseStory): void => {
  for (const officer of [coordinator, committee]) story.does(commands.OpenBids, {}, officer);
};

describe('A bid on paper', () => {
  it('can be entered only after the deadline, and only for an invited supplier', () => {
    const { story, suppliers } = tendered();
    expect(offers(story, suppliers[0]!)).toBe('BIDS_ARE_SEALED');
    story.wait(closesIn);
    expect(offers(story, registered(story))).toBe('BIDS_ARE_SEALED');
    expect(offers(story, suppliers[0]!, cda)).toBeUndefined();
  });

  it('is entered by one person and confirmed by another before the bids are opened', () => {
    const { story, suppliers } = tendered();
    const offerId = enters(story.wait(closesIn), suppliers[0]!);
    const opens = () => story.tries(commands.OpenBids, {}).refusal?.code;
    expect([opens(), confirms(story, offerId, coordinator)]).toEqual(['PAPER_BID_WAITS', 'SAME_PERSON']);
    expect([confirms(story, offerId), confirms(story, offerId)]).toEqual([undefined, 'NOT_FOUND']);
    expect(opens()).toBeUndefined();
  });

  it('is rejected if it was entered wrongly, and can be entered again', () => {
    const { story, suppliers } = tendered();
    const offerId = enters(story.wait(closesIn), suppliers[0]!);
    story.does(commands.RejectPaperBid, { offerId, reason: 'The paper says 90.' }, committee);
    expect(confirms(story, offerId)).toBe('NOT_FOUND');
    expect(compareOffers(story.purchase)?.offers).toEqual([]);
    expect(confirms(story, enters(story, suppliers[0]!))).toBeUndefined();
    expect(compareOffers(story.purchase)?.offers).toHaveLength(1);
  });

  it('does not replace a sealed bid from the same supplier', () => {
    const { story, suppliers } = tendered();
    const sealed = bidOf(story, suppliers[0]!, '70');
    confirms(story.wait(closesIn), enters(story, suppliers[0]!));
    open(story);
    expect(story.does(commands.RecordBids, { bids: [sealed] }).events).toMatchObject([
      { type: 'OfferRecorded', data: { supplierId: suppliers[0], tiers: sealed.bid.tiers } },
      { type: 'NoBidReceived', data: { supplierId: suppliers[1] } },
    ]);
  });

  it('does not remove the need for two people to open the bids, even if every supplier bid on paper', () => {
    const { story, suppliers } = tendered();
    const sealed = bidOf(story, suppliers[0]!, '70');
    story.wait(closesIn);
    const [offerId] = suppliers.map((supplier) => enters(story, supplier)) as [string];
    for (const { offerId: id } of story.purchase.offers.values()) expect(confirms(story, id)).toBeUndefined();
    const award = () => story.tries(commands.AwardDirectly, { offerId, reason: 'It is good.' }).refusal?.code;
    expect(award()).toBe('BIDS_ARE_SEALED');
    story.does(commands.OpenBids, {});
    expect(award()).toBe('BIDS_ARE_SEALED');
    story.does(commands.OpenBids, {}, committee);
    const records = () => story.does(commands.RecordBids, { bids: [sealed] }).events;
    expect(records()).toMatchObject([
      { type: 'OfferRecorded', data: { tiers: sealed.bid.tiers } },
      { type: 'NoBidReceived', data: { supplierId: suppliers[1] } },
    ]);
    expect(story.tries(commands.RecordBids, { bids: [sealed] }).refusal?.code).toBe('NOT_FOUND');
    expect(award()).toBeUndefined();
  });
});
