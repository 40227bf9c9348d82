import { DeclineInvitation, RegisterDemand, WithdrawFromPurchase } from '@jointly/domain';
import {
  committee,
  coordinator,
  delegateOf,
  etb,
  kg,
  memberId,
  paper,
  price,
  PurchaseStory,
  verifier,
  supplierId,
} from '@jointly/domain/testing';
import { lookAt } from '../testing/look-at';

const first = memberId(1);
const second = memberId(2);
const third = memberId(3);

/** The first wants 100 kg and the second 200; the third says no. */
function demanded(earlier?: PurchaseStory): PurchaseStory {
  const story = new PurchaseStory({ wants: ['100', '200'] }, earlier?.world).demand();
  story.does(DeclineInvitation, { enterpriseId: third, reason: 'TRUST' }, delegateOf(third));
  return story;
}

describe('The list of purchases', () => {
  it('shows the quantities that members want, and does not count them as committed', async () => {
    const story = demanded();
    expect(await lookAt(story, ({ bulkPurchases }) => bulkPurchases.action(story.id))).toMatchObject({
      kind: 'bulkPurchase',
      phase: 'OPEN',
      title: 'Niger seed',
      openedBy: coordinator,
      demanded: { quantity: kg(300), members: 2 },
      committed: { quantity: kg(0), members: 0 },
      thresholdMet: null,
      gap: { quantity: kg(300), members: 2 },
    });
  });

  it('counts the members’ commitments, and stops counting one that is withdrawn', async () => {
    const story = demanded().commit();
    const action = () => lookAt(story, ({ bulkPurchases }) => bulkPurchases.action(story.id));
    const gap = { quantity: kg(0), members: 0 };
    expect(await action()).toMatchObject({ phase: 'COMMITTING', gap });
    story.does(WithdrawFromPurchase, { enterpriseId: second, reason: 'Ill.' }, delegateOf(second));
    expect(await action()).toMatchObject({
      committed: { quantity: kg(100), members: 1 },
      gap: { quantity: kg(200), members: 1 },
    });
    const own = await lookAt(story, ({ bulkPurchases }) => bulkPurchases.participant(story.id, second));
    expect(own!.commitment!.status).toBe('WITHDRAWN');
  });

  it('lists the newest first even after an older one changed, page by page, and can be filtered by phase', async () => {
    const oldest = demanded();
    const older = demanded(oldest);
    const newest = demanded(oldest);
    oldest.award();
    const ids = ({ entries }: { entries: readonly { id: string }[] }) => entries.map(({ id }) => id);
    await lookAt(oldest, async ({ bulkPurchases }) => {
      const page = await bulkPurchases.actions({ first: 2 });
      expect([ids(page), page.hasNextPage]).toEqual([[newest.id, older.id], true]);
      const rest = await bulkPurchases.actions({ first: 2, after: page.entries.at(-1)!.since });
      expect([ids(rest), rest.hasNextPage]).toEqual([[oldest.id], false]);
      expect(ids(await bulkPurchases.actions({ first: 2 }, { phases: ['CLOSED'] }))).toEqual([]);
    });
  });
});

describe('The details of a purchase', () => {
  const inFull = (story: PurchaseStory) =>
    lookAt(story, async ({ bulkPurchases }) => (await bulkPurchases.purchase(story.id))!);

  it('include the baseline, the offer, the award and the confirmed price', async () => {
    const { baselines, offers, award, confirmation } = await inFull(demanded().order());
    expect(baselines).toMatchObject([
      { status: 'VERIFIED', declaredById: coordinator, verifiedById: verifier, source: 'Price list' },
    ]);
    expect(offers).toMatchObject([{ id: award!.offerId, expired: false }]);
    expect(award).toMatchObject({ proposedById: coordinator, approvedByIds: [committee], approvalsOutstanding: 0 });
    expect(confirmation).toMatchObject({
      unitPrice: price('95'),
      landedCost: etb(28_500),
      quantity: kg(300),
      members: 2,
    });
  });

  it('include what was ordered, delivered, invoiced and allocated', async () => {
    const story = demanded().charge();
    const purchase = await inFull(story);
    expect(purchase.confirmation).toMatchObject({ supplierId, quantity: kg(300) });
    expect(purchase.deliveries).toMatchObject([{ inspection: { accepted: kg(300), rejected: kg(0) } }]);
    expect(purchase.acceptedQuantity).toEqual(kg(300));
    const [allocationId] = story.purchase.allocations.keys();
    expect(purchase.invoices).toMatchObject([{ number: expect.stringMatching(/^A-/), allocationId }]);
    const action = await lookAt(story, ({ bulkPurchases }) => bulkPurchases.action(story.id));
    expect(action!.phase).toBe('SETTLING');
  });

  it('contain no member’s id', async () => {
    const story = demanded().charge();
    const listed = await lookAt(story, ({ bulkPurchases }) => bulkPurchases.actions({ first: 1 }));
    const seen = JSON.stringify([await inFull(story), listed]);
    for (const enterprise of story.members) expect(seen).not.toContain(enterprise);
  });
});

describe('A member’s participation in a purchase', () => {
  it('is shown with the member’s cost line by line, and with whether it is paid', async () => {
    const story = demanded().charge();
    story.pay(first, 9_500_00);
    const own = await lookAt(story, ({ bulkPurchases }) => bulkPurchases.participant(story.id, first));
    expect(own).toMatchObject({
      invited: true,
      response: 'JOINED',
      demand: { quantity: kg(100) },
      commitment: { status: 'BINDING', estimatedCost: etb(9_500) },
      confirmedCost: etb(9_500),
      acceptedQuantity: kg(100),
    });
    expect(own!.allocations).toMatchObject([
      { amount: etb(9_500), settled: true, lines: [{ kind: 'GOODS', weight: '100', totalWeight: '300' }] },
    ]);
    const all = await lookAt(story, ({ bulkPurchases }) => bulkPurchases.participants(story.id, { first: 10 }));
    expect(all.entries.map(({ enterpriseId, response }) => [enterpriseId, response])).toEqual([
      [first, 'JOINED'],
      [second, 'JOINED'],
      [third, 'DECLINED'],
    ]);
  });

  it('shows whether the member’s delegate entered the wanted quantity, or an officer on its behalf', async () => {
    const story = new PurchaseStory({ wants: ['100'] }).demand();
    const recorded = { enterpriseId: second, quantity: kg(500), termsVersion: 1, evidence: paper };
    story.does(RegisterDemand, recorded, coordinator);
    const parts = await lookAt(story, ({ bulkPurchases }) => bulkPurchases.participants(story.id, { first: 2 }));
    expect(parts.entries.map(({ demand }) => [demand!.given, demand!.givenById])).toEqual([
      ['DELEGATE', delegateOf(first)],
      ['RECORDED_ON_BEHALF', coordinator],
    ]);
  });

  it('is returned for several purchases by one query', async () => {
    const one = demanded();
    const other = demanded(one);
    const parts = await lookAt(one, ({ bulkPurchases }) =>
      bulkPurchases.memberParts(third, [one.id, other.id, 'unknown']),
    );
    expect(new Map(parts.map(({ purchaseId, declineReason }) => [purchaseId, declineReason]))).toEqual(
      new Map([one, other].map(({ id }) => [id, 'TRUST'])),
    );
  });
});
