import * as domain from '@jointly/domain';
import { article, committee, etb, idIn, RoundStory, Story, supplierId, treasurer } from '@jointly/domain/testing';
import { later, partId } from '@jointly/kernel';
import { awarded, foundBy, newPaper, newSupplier, offer, prepared, wait } from './findings.fixture';

const withLimit = { rules: { sealedBidsAbove: etb(100_000) } };

describe('The finding SPLIT_PURCHASES', () => {
  it('reports three purchases of 99,000 on one day under a limit of 100,000', async () => {
    const story = new Story(withLimit);
    const ids = ['Niger seed', 'Seeds, niger', 'Niger seed (lot 3)'].map((goods) => awarded(story, { goods }).id);
    const [found, ...others] = await foundBy('SPLIT_PURCHASES', story);
    expect(found).toMatchObject({ variant: 'SEALED_BIDS', amount: etb(297_000), limit: etb(100_000), supplierId });
    expect(found!.parts.map(({ actionId }) => actionId)).toEqual(ids);
    expect(found!.sequences.map((number) => story.world.log[number - 1]!.type)).toEqual(Array(3).fill('AwardProposed'));
    expect(others).toEqual([]);
  });

  it('is not reported for other goods, after 22 days, at exactly the limit, or after a cancellation', async () => {
    const story = new Story(withLimit);
    awarded(story);
    awarded(story, { goods: 'Sesame seed' });
    awarded(story).does(domain.CancelBulkPurchase, { reason: 'Entered twice.' });
    wait(story, 22);
    for (const price of ['60', '40']) awarded(story, { offers: [[supplierId, price]] });
    expect(await foundBy('SPLIT_PURCHASES', story)).toEqual([]);
  });

  it('reports several purchases that each stay below the limit for approval by one person', async () => {
    const story = new Story({ rules: { awardApprovals: 2, directAwardLimit: etb(100_000) } });
    for (const _ of [1, 2]) awarded(story);
    expect(await foundBy('SPLIT_PURCHASES', story)).toMatchObject([{ variant: 'APPROVALS', count: 2 }]);
  });

  const agreed = (story: RoundStory, ceiling: number) => {
    const proposal = story.proposal([article('SOAP', '100')], { ceiling: etb(ceiling) });
    story.does(domain.ProposeSupplyTerms, { ...proposal, reason: 'The only mill nearby.' });
    story.does(domain.ApproveSupplyTerms, { version: 1 }, committee);
    return story;
  };
  const order = (story: RoundStory) => story.opened().closedWith({ SOAP: 300 }, { SOAP: 300 }).ordered();

  it('reports the order rounds of two agreements whose ceilings each stay below the limit', async () => {
    const story = order(agreed(new RoundStory(withLimit), 99_000));
    order(agreed(Object.assign(story, { supplierId: newSupplier(story), code: 'SHOP', number: 0 }), 99_000));
    expect(await foundBy('SPLIT_PURCHASES', story)).toMatchObject([{ subject: 'soap', amount: etb(120_000) }]);
  });

  it('does not report rounds within the ceiling of their agreement', async () => {
    const story = order(order(agreed(new RoundStory(withLimit), 500_000)));
    expect(await foundBy('SPLIT_PURCHASES', story)).toEqual([]);
  });
});

describe('The finding HIGH_BASELINE', () => {
  it('reports each baseline price that is three times the earlier baseline for the same goods', async () => {
    const story = new Story();
    for (const baseline of ['110', '330', '330']) prepared(story, { baseline });
    const found = { variant: 'ABOVE_BASELINES', price: { amount: '330' }, usualPrice: { amount: '110' } };
    expect(await foundBy('HIGH_BASELINE', story)).toMatchObject([found, found]);
  });

  it('reports the first baseline for some goods if it is more than twice the price paid', async () => {
    const story = awarded(new Story(), { baseline: '199' }).order();
    expect(await foundBy('HIGH_BASELINE', story)).toMatchObject([{ variant: 'ABOVE_PRICES_PAID' }]);
  });

  it('is not reported at one and a half times the earlier baseline, or for another size of the goods', async () => {
    const story = new Story();
    awarded(story, { goods: 'Tank 500 l', baseline: '110' }).order();
    prepared(story, { goods: 'Tank 500 l', baseline: '165' });
    prepared(story, { goods: 'Tank 5000 l', baseline: '900' });
    expect(await foundBy('HIGH_BASELINE', story)).toEqual([]);
  });
});

describe('The offers for a purchase', () => {
  const withPrices = (chosen: string, rivalPrice: string) => {
    const story = new Story();
    return awarded(story, {
      offers: [
        [supplierId, chosen],
        [newSupplier(story), rivalPrice],
      ],
    });
  };

  it('give the finding SINGLE_OFFER if they all come from one supplier, even if that supplier made two', async () => {
    const story = awarded(new Story(), {
      offers: [
        [supplierId, '90'],
        [supplierId, '90'],
      ],
    });
    expect(await foundBy('SINGLE_OFFER', story)).toMatchObject([{ supplierId, amount: etb(90_000) }]);
    expect(await foundBy('IDENTICAL_PRICES', story)).toEqual([]);
  });

  it('give the finding CORRECTED_OFFER if a correction replaces a rival’s cheaper offer with the winner’s', async () => {
    const association = new Story();
    const story = prepared(association, {});
    const corrects = offer(story, newSupplier(association), '80');
    const tiers = [{ from: '1', unitPrice: story.price('90') }];
    const corrected = { supplierId, tiers, charges: [], expiresAt: later(story.world.now, 1e9), evidence: newPaper() };
    const offerId = idIn(story.does(domain.RecordOffer, { ...corrected, corrects }), 'offerId');
    story.does(domain.AwardDirectly, { offerId, reason: 'The only offer.' });
    expect(await foundBy('CORRECTED_OFFER', story)).toMatchObject([{ count: 1 }]);
  });

  it.each(['SINGLE_OFFER', 'NOT_CHEAPEST', 'CORRECTED_OFFER', 'IDENTICAL_PRICES'] as const)(
    'give no finding %s if two suppliers compete and the chosen one costs one cent less',
    async (rule) => expect(await foundBy(rule, withPrices('90', '90.01'))).toEqual([]),
  );

  it('give a finding with the difference and the reason if the cheapest is not chosen', async () => {
    expect(await foundBy('NOT_CHEAPEST', withPrices('91', '90'))).toMatchObject([
      { amount: etb(1_000), reason: { field: { ciphertext: 'Delivers to each farm.' } } },
    ]);
  });

  it('give the finding IDENTICAL_PRICES if their prices are equal, but not before the award is proposed', async () => {
    expect(await foundBy('IDENTICAL_PRICES', withPrices('90', '90'))).toMatchObject([{ count: 2 }]);
    const story = prepared(new Story());
    for (const supplier of [supplierId, newSupplier(story)]) offer(story, supplier, '90');
    expect(await foundBy('IDENTICAL_PRICES', story)).toEqual([]);
  });
});

it.each([
  [71, [{ hours: 71 }]],
  [72, []],
])(
  'The check SHORT_BIDDING of an invitation that leaves suppliers %i hours to bid gives the findings %j',
  async (hours, expected) => {
    const story = prepared(new Story());
    const closesAt = later(story.world.now, hours * 3_600_000);
    story.does(domain.InviteSuppliers, { supplierIds: [supplierId], closesAt, delivery: 'Our store' });
    story.does(domain.ApproveInvitation, {}, committee);
    expect(await foundBy('SHORT_BIDDING', story)).toMatchObject(expected);
  },
);

it.each([
  [1, [{ supplierId, count: 5, outOf: 6 }]],
  [2, []],
])(
  'The check DOMINANT_SUPPLIER of a supplier that wins five purchases while others win %i gives the findings %j',
  async (others, expected) => {
    const story = new Story();
    for (let count = 0; count < 5; count++) awarded(story);
    for (let count = 0; count < others; count++) awarded(story, { offers: [[newSupplier(story), '99']] });
    expect(await foundBy('DOMINANT_SUPPLIER', story)).toMatchObject(expected);
  },
);

describe('The finding PAPER_REUSED', () => {
  it('reports one document used for the offers of two suppliers, or for the invoices of two purchases', async () => {
    const story = prepared(new Story());
    const paper = newPaper();
    for (const supplier of [supplierId, newSupplier(story)]) offer(story, supplier, '90', paper);
    for (const _ of [1, 2]) awarded(story).charge();
    expect(await foundBy('PAPER_REUSED', story)).toMatchObject([{ count: 2 }, { count: 2 }]);
  });

  it('does not report one supplier’s price list in two purchases, or one bank list for many payments', async () => {
    const story = new Story();
    const priceList = newPaper();
    const bankList = newPaper();
    for (const _ of [1, 2]) offer(prepared(story), supplierId, '90', priceList);
    for (const member of story.members) story.pay(member, 5_000, { evidence: bankList });
    expect(await foundBy('PAPER_REUSED', story)).toEqual([]);
  });
});

describe('An auditor whose permit is limited to a period or to some joint actions', () => {
  it('sees only the findings that lie wholly within those limits', async () => {
    const story = new Story(withLimit);
    const first = awarded(story).id;
    const start = wait(story, 1);
    const second = awarded(story).id;
    const actionsIn = async (limits: object) =>
      (await foundBy('SINGLE_OFFER', story, limits)).map(({ parts }) => parts[0]!.actionId);
    expect([await actionsIn({ actions: [first] }), await actionsIn({ start })]).toEqual([[first], [second]]);
    expect(await foundBy('SPLIT_PURCHASES', story, { actions: [first] })).toEqual([]);
    expect(await foundBy('SPLIT_PURCHASES', story, { start })).toEqual([]);
    expect(await foundBy('SPLIT_PURCHASES', story, { end: wait(story, 1) })).toHaveLength(1);
  });
});

it('An answered audit finding keeps its note but needs a new answer when a further purchase is added to it', async () => {
  const story = new Story(withLimit);
  for (const _ of [1, 2]) awarded(story);
  const { id } = (await foundBy('SPLIT_PURCHASES', story))[0]!;
  story.does(domain.AnswerFinding, { findingId: id, note: 'Two lorries.' }, treasurer);
  const notes = [{ writtenById: treasurer }];
  expect(await foundBy('SPLIT_PURCHASES', story)).toMatchObject([{ id, notes, isAnswered: true }]);
  awarded(story);
  expect(await foundBy('SPLIT_PURCHASES', story)).toMatchObject([{ id, notes, isAnswered: false }]);
});

it('An audit finding with a note stays listed after its purchase is cancelled, for those who may see that purchase', async () => {
  const story = awarded(new Story());
  const { id } = (await foundBy('SINGLE_OFFER', story))[0]!;
  story.does(domain.AnswerFinding, { findingId: id, note: 'The only mill.' }, treasurer);
  story.does(domain.CancelBulkPurchase, { reason: 'Not needed.' });
  const kept = [{ id, amount: etb(99_000), notes: [{ writtenById: treasurer }], isStillFound: false }];
  expect(await foundBy('SINGLE_OFFER', story, { actions: [story.id] })).toMatchObject(kept);
  for (const limits of [{ actions: ['purchase_other'] }, { start: wait(story, 1) }])
    expect(await foundBy('SINGLE_OFFER', story, limits)).toEqual([]);
});

it('Awards on a single offer are grouped into one finding for each supplier, which keeps the notes written on any of them', async () => {
  const story = new Story();
  const otherSupplierId = newSupplier(story);
  for (const supplier of [otherSupplierId, supplierId, supplierId]) awarded(story, { offers: [[supplier, '99']] });
  const award = story.types().lastIndexOf('AwardProposed') + 1;
  story.does(
    domain.AnswerFinding,
    { findingId: partId('finding', 'SINGLE_OFFER', `${award}`), note: 'Near.' },
    treasurer,
  );
  expect(await foundBy('SINGLE_OFFER', story)).toMatchObject([
    { supplierId, count: 2, amount: etb(198_000), isAnswered: true, isStillFound: true },
    { supplierId: otherSupplierId, count: 1, notes: [] },
  ]);
});
