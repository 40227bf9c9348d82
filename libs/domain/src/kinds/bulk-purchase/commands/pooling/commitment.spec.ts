import { type JsonObject, type Money } from '@jointly/kernel';
import { bulkPurchaseStream } from '../../../../framework/streams';
import { delegateOf, memberId, PurchaseStory, testAssociation } from '../../../../testing';
import * as commands from '..';
import { derivePurchasePhase } from '../../state/phase';

const first = memberId(1);
const second = memberId(2);
const third = memberId(3);

function commits(story: PurchaseStory, change: JsonObject = {}) {
  const bid = { quantity: story.kg(100), maximumLandedUnitPrice: story.price('95'), termsVersion: 1 };
  return story.tries(commands.MakeCommitment, { enterpriseId: first, ...bid, ...change }, delegateOf(first));
}

const withdraws = (story: PurchaseStory, enterpriseId = first) =>
  story.tries(commands.WithdrawFromPurchase, { enterpriseId, reason: 'Less needed.' }, delegateOf(enterpriseId));

describe('a commitment to a bulk purchase', () => {
  it('is refused before the purchase is awarded', () => {
    expect(commits(new PurchaseStory().close()).refusal?.code).toBe('NOT_AWARDED');
  });

  it('records the member’s baseline price and its estimated cost', () => {
    const story = new PurchaseStory({ rules: { disclosure: 'OPEN' } }).award();
    const unitPrice = story.price('100');
    expect(commits(story).events[0]?.data).toMatchObject({
      baselines: [{ unitPrice }],
      estimatedCost: story.money(9_000_00),
    });
  });

  it.each<[string, JsonObject, string]>([
    ['stale terms', { termsVersion: 2 }, 'STALE_TERMS'],
    ['another currency', { maximumLandedUnitPrice: { amount: '95', currency: 'USD' } }, 'WRONG_CURRENCY'],
    ['nothing', { quantity: { value: '0', unit: 'kg' } }, 'QUANTITY_NOT_POSITIVE'],
    ['a maximum of nothing', { maximumLandedUnitPrice: { amount: '0', currency: 'ETB' } }, 'INVALID_INPUT'],
  ])('is refused for %s', (_what, change, code) => {
    expect(commits(new PurchaseStory().award(), change).refusal?.code).toBe(code);
  });

  it('is changed by withdrawing the old one and making the new one in one step', () => {
    const story = new PurchaseStory().award();
    expect(withdraws(story).refusal?.code).toBe('NOT_COMMITTED');
    commits(story);
    const changed = commits(story, { quantity: story.kg(7) });
    expect(changed.events.map(({ type }) => type)).toEqual(['CommitmentWithdrawn', 'CommitmentMade']);
    expect([...story.purchase.commitments.values()]).toMatchObject([{ quantity: story.kg(7) }]);
    expect(withdraws(story).refusal).toBeUndefined();
    expect(commits(story).refusal).toBeUndefined();
  });

  it('can’t be made or withdrawn after the deadline', () => {
    const story = new PurchaseStory().commit(['200', '200']).wait(60);
    expect(commits(story, { enterpriseId: first }).refusal?.code).toBe('COMMITMENTS_CLOSED');
    expect(withdraws(story).refusal?.code).toBe('COMMITMENTS_CLOSED');
  });

  it('can’t be withdrawn once the purchase is confirmed', () => {
    const story = new PurchaseStory().order();
    expect(withdraws(story).refusal?.code).toBe('COMMITMENTS_CLOSED');
  });
});

describe('the threshold of a purchase (its minimum quantity and number of members)', () => {
  it('is no longer met after a withdrawal takes the commitments below it', () => {
    const story = new PurchaseStory().commit(['150', '150']);
    withdraws(story);
    expect(story.tries(commands.ConfirmPurchase, {}).refusal?.code).toBe('THRESHOLD_NOT_MET');
  });

  it('is not met by one member alone, however much it commits', () => {
    const story = new PurchaseStory().commit(['900']);
    expect(story.tries(commands.ConfirmPurchase, {}).refusal?.code).toBe('THRESHOLD_NOT_MET');
  });

  it('is not met by members’ demands, which are not binding', () => {
    const story = new PurchaseStory().award(['500', '500', '500']);
    expect(story.tries(commands.ConfirmPurchase, {}).refusal?.code).toBe('THRESHOLD_NOT_MET');
  });

  it('fails the purchase automatically if it is not met at the deadline', () => {
    const story = new PurchaseStory().commit(['100']).wait(60);
    story.world.tick(bulkPurchaseStream(testAssociation, story.id));
    expect(story.events.slice(-2)).toMatchObject([
      { type: 'CommitmentsClosed', data: { thresholdMet: false } },
      { type: 'PurchaseFailed', data: { reason: 'THRESHOLD_NOT_MET', committedMembers: 1 } },
    ]);
  });

  it('leaves the purchase open for confirmation if it is met at the deadline', () => {
    const story = new PurchaseStory().commit().wait(60);
    story.does(commands.ConfirmPurchase, {});
    expect(derivePurchasePhase(story.state)).toBe('ORDERED');
  });

  it('fails a purchase without an award at the commitment deadline', () => {
    const story = new PurchaseStory().close().wait(60);
    story.world.tick(bulkPurchaseStream(testAssociation, story.id));
    expect(story.events.at(-1)).toMatchObject({ data: { reason: 'NO_AWARD' } });
  });
});

describe('a purchase that can go ahead and is not confirmed', () => {
  it('fails when the time for confirmation ends, so that members are not bound for ever', () => {
    const story = new PurchaseStory().commit();
    const tick = () => story.world.tick(bulkPurchaseStream(testAssociation, story.id));
    story.wait(73);
    tick();
    expect(derivePurchasePhase(story.state)).toBe('COMMITTING');
    story.wait(1);
    tick();
    expect(story.events.at(-1)).toMatchObject({
      type: 'PurchaseFailed',
      data: { reason: 'NOT_CONFIRMED_IN_TIME' },
    });
  });
});

describe('confirming a purchase', () => {
  it('leaves out a member whose rounded cost would exceed its maximum price', () => {
    const story = new PurchaseStory({
      currency: 'XOF',
      tiers: [{ from: '0', unitPrice: { amount: '43.4', currency: 'XOF' } }],
      terms: { minimumQuantity: { value: '1', unit: 'kg' }, minimumMembers: 1 },
    }).commit(['1', '1', '1'], ['43.4', '44', '44']);
    story.does(commands.ConfirmPurchase, {});
    const { shares } = story.purchase.confirmation!;
    expect([...shares.keys()]).toEqual([second, third]);
    for (const { cost } of shares.values()) expect(cost.minor).toBeLessThanOrEqual(44);
  });

  const confirmed = (story: PurchaseStory) => story.does(commands.ConfirmPurchase, {}).events;

  it('uses the price tier of the committed quantity, not of the demanded one', () => {
    const story = new PurchaseStory().award(['500', '500', '500']);
    story.commitmentOf(first, '200');
    story.commitmentOf(second, '200');
    expect(confirmed(story)[0]?.data).toMatchObject({ unitPrice: story.price('95'), quantity: story.kg(400) });
  });

  it('leaves out a member whose maximum price is too low, and prices the order by the remaining quantity', () => {
    const story = new PurchaseStory().commit(['200', '200', '200'], ['95', '95', '89']);
    expect(confirmed(story)).toMatchObject([
      { type: 'PurchaseConfirmed', data: { unitPrice: story.price('95'), members: 2, released: 1 } },
      { type: 'MemberShareConfirmed', data: { enterpriseId: first } },
      { type: 'MemberShareConfirmed', data: { enterpriseId: second } },
      { type: 'CommitmentReleased', data: { enterpriseId: third } },
    ]);
  });

  it('is refused the second time', () => {
    const story = new PurchaseStory().commit();
    confirmed(story);
    expect(story.tries(commands.ConfirmPurchase, {}).refusal?.code).toBe('ALREADY_CONFIRMED');
  });

  it('is refused if the threshold is missed once members above their maximum price are released', () => {
    const story = new PurchaseStory().commit(['200', '200', '200'], ['94', '95', '89']);
    expect(story.tries(commands.ConfirmPurchase, {}).refusal?.code).toBe('THRESHOLD_NOT_MET');
  });

  it('compares a maximum with the landed price, including charges', () => {
    const charges = [{ kind: 'FREIGHT' as const, amount: { minor: 600_00, currency: 'ETB' } }];
    const story = new PurchaseStory({ charges }).commit(['100', '200', '300'], ['98', '98', '90.99']);
    expect(confirmed(story).at(-1)).toMatchObject({ type: 'CommitmentReleased', data: { enterpriseId: third } });
  });

  it('shares the contracted cost to the minor unit', () => {
    const charges = [{ kind: 'FEE' as const, amount: { minor: 1_00, currency: 'ETB' } }];
    const [header, ...shares] = confirmed(new PurchaseStory({ charges }).commit());
    expect(header!.data).toMatchObject({ landedCost: { minor: 54_001_00 } });
    const costs = shares.map(({ data }) => (data as unknown as { cost: Money }).cost.minor);
    expect(costs.reduce((sum, minor) => sum + minor, 0)).toBe(54_001_00);
  });

  it('is refused below the supplier’s minimum order', () => {
    const tiers = [{ from: '1000', unitPrice: { amount: '84', currency: 'ETB' } }];
    const story = new PurchaseStory({ tiers }).commit();
    expect(story.tries(commands.ConfirmPurchase, {}).refusal?.code).toBe('MINIMUM_ORDER_NOT_REACHED');
  });
});
