import { days, later, type JsonObject } from '@jointly/kernel';
import { allCommands } from '../../catalogue/catalogue';
import { CancelBulkPurchase, LeaveOutUnpaid, MakeCommitment, WithdrawFromPurchase } from '../../kinds/bulk-purchase';
import { PlaceRoundOrder } from '../../kinds/order-round';
import {
  article,
  bills,
  coordinator,
  delegateOf,
  Disputes,
  etb,
  memberId,
  morning,
  paper,
  PurchaseStory,
  RoundStory,
  treasurer,
  withGoodRecord,
} from '../../testing';
import type { World } from '../../testing';
import { amountPaidAhead, computeWaiver } from './waivers';
import type { Waiver } from '../rules/waiver';
import { getCounting } from './counting';

const first = memberId(1);
const second = memberId(2);
const payBy = later(morning, days(65));

/** The first member takes 100 kg for 9,500.00. Members pay half ahead, unless the terms say otherwise. */
const purchase = (prepayment: JsonObject = {}, world?: World) =>
  new PurchaseStory(
    { terms: { prepayment: { share: '0.5', dueAt: payBy, waivedForGoodRecord: true, ...prepayment } } },
    world,
  );

/** Its second-largest month is 6,000.00. */
const punctual = (story = purchase()) => withGoodRecord(story, first, [1_000_00, 90_000_00, 6_000_00]);

const waiverIn = (story: PurchaseStory, value = '100', member = first) =>
  story.commitmentOf(member, value).events.find(({ type }) => type === 'CommitmentMade')!.data['waiver'] as
    | Waiver
    | undefined;

/** What the first member could order in another purchase. */
function allowance(story: PurchaseStory | RoundStory): number {
  const rules = { version: 1, reliability: { halfLifeDays: 365, minimumObservations: 3 } } as never;
  return computeWaiver(
    { state: story.account(first), revision: 0 },
    etb(1),
    'another',
    story.world.now,
    rules,
    getCounting('Africa/Addis_Ababa'),
  ).allowance.minor;
}

describe('In a purchase that waives prepayment for members with a good payment record', () => {
  it('a punctual member prepays only the cost above its allowance, and a new member prepays all', () => {
    const story = punctual().award();
    const accountRevision = story.of(/^account-/).length - 1;
    expect(waiverIn(story)).toEqual({
      amount: etb(6_000),
      allowance: etb(6_000),
      expected: '0.935501',
      formulaVersion: 7,
      rulesVersion: 1,
      accountRevision,
    });
    expect(waiverIn(story, '100', second)).toMatchObject({ allowance: etb(0), accountRevision: -1 });
    expect([story.owes(first), story.owes(second)]).toEqual([1_750_00, 4_750_00]);
  });

  it('a member whose allowance covers the cost pays nothing ahead, and is not left out', () => {
    const story = withGoodRecord(purchase(), first, [20_000_00, 20_000_00, 20_000_00]).commit();
    story.world.now = payBy;
    story.world.tick(story.stream);
    story.does(LeaveOutUnpaid, {});
    expect([story.owes(first), [...story.purchase.commitments.keys()]]).toEqual([0, [first]]);
  });

  it('a member whose commitment is recorded from a signed form gets the same waiver as one that commits by phone', () => {
    const story = punctual().award();
    const said = { enterpriseId: first, quantity: story.kg('100'), maximumLandedUnitPrice: story.price('1000') };
    const { events } = story.does(MakeCommitment, { ...said, termsVersion: 1, evidence: paper }, coordinator);
    const confirm = allCommands.find(({ type }) => type === 'ConfirmBulkPurchaseWord')!;
    story.does(confirm, { enterpriseId: first, wordId: events.at(-1)!.data['wordId']! }, treasurer);
    expect(story.owes(first)).toBe(1_750_00);
  });

  it('nothing is waived unless the terms say so', () => {
    const story = punctual(purchase({ waivedForGoodRecord: false })).award();
    expect([waiverIn(story), story.owes(first)]).toEqual([undefined, 4_750_00]);
  });

  it('a member that changes its commitment keeps its whole allowance', () => {
    const story = punctual().award();
    waiverIn(story);
    expect(waiverIn(story, '80')).toMatchObject({ allowance: etb(6_000) });
    expect(story.owes(first)).toBe(800_00);
  });

  it('a member can’t use its allowance in two purchases at once', () => {
    const story = punctual().award();
    waiverIn(story, '50');
    expect(waiverIn(purchase({}, story.world).award())).toMatchObject({ allowance: etb(6_000 - 4_750) });
  });

  it.each<[string, (story: PurchaseStory) => unknown]>([
    [
      'withdraws',
      (story) => story.does(WithdrawFromPurchase, { enterpriseId: first, reason: 'No room.' }, delegateOf(first)),
    ],
    ['learns that the purchase is cancelled', (story) => story.does(CancelBulkPurchase, { reason: 'No seed.' })],
  ])('a member gets its allowance back when it %s', (_, ends) => {
    const story = punctual().award();
    waiverIn(story, '50');
    expect(allowance(story)).toBe(1_250_00);
    ends(story);
    expect([allowance(story), story.account(first).waivers!.size]).toEqual([6_000_00, 0]);
  });

  it('a member’s bill counts against its allowance in place of the waived prepayment, until the bill is paid', () => {
    const story = withGoodRecord(purchase(), first, [20_000_00, 20_000_00, 20_000_00]).commit();
    for (const id of story.members.slice(1)) story.pay(id, story.owes(id));
    story.charge();
    // The bill is 9,000.00. The rest of the waiver ends when the purchase is closed.
    expect(allowance(story)).toBe(20_000_00 - 9_500_00);
    story.pay(first, story.owes(first));
    expect(allowance(story)).toBe(20_000_00 - 500_00);
  });
});

describe('A member’s allowance for ordering without prepayment', () => {
  it('drops to zero once a bill is overdue, even a disputed one', () => {
    const story = punctual();
    bills(story, first, 1_000_00, 5, 'next');
    expect(allowance(story)).toBe(5_000_00);
    new Disputes(story).opens({
      enterpriseId: first,
      lineId: 'next',
      action: { kind: 'orderRound', id: 'round_next' },
    });
    expect(story.account(first).items.get('next')!.disputed).toBeDefined();
    expect(allowance(story.wait(6))).toBe(0);
  });

  it('is zero if the payment record has too few months, or after a bill was paid too late', () => {
    expect(allowance(withGoodRecord(purchase(), first, [6_000_00, 6_000_00]))).toBe(0);
    const story = punctual();
    bills(story, first, 6_000_00, -29);
    story.pay(first, 6_000_00);
    expect(allowance(story)).toBe(0);
  });

  it('grows through a prepayment only once the prepaid purchase is billed', () => {
    const story = withGoodRecord(
      purchase({ share: '1', waivedForGoodRecord: false }),
      first,
      [1_00, 1_00, 20_000_00],
    ).commit();
    for (const id of story.members) story.pay(id, story.owes(id));
    story.world.now = later(payBy, -1);
    story.world.tick(story.stream);
    expect(allowance(story)).toBe(1_00);
    story.charge();
    expect(allowance(story)).toBe(9_000_00);
  });
});

describe('In an order round that waives prepayment for members with a good payment record', () => {
  const round = () =>
    withGoodRecord(new RoundStory(), first, [600_00, 600_00, 600_00])
      .agreed([article('SALT', '100')], { paidAhead: true, waivedForGoodRecord: true })
      .opened();
  const cover = (story: RoundStory) =>
    amountPaidAhead(
      story.account(first),
      { kind: 'orderRound', id: story.round.roundId },
      story.round.waivers?.get(first) ?? 0,
    );

  it('a member’s order needs no prepayment up to its allowance less its open bills', () => {
    const story = round();
    bills(story, first, 150_00, 20);
    story.fill(first, { SALT: 4 });
    expect([cover(story), allowance(story)]).toEqual([400_00, 50_00]);
    story.fill(first, { SALT: 5 });
    expect(cover(story)).toBe(450_00);
    story.fill(first, {});
    expect(allowance(story)).toBe(450_00);
  });

  it('a member gets its allowance back when its order is left out of the round, or its bill is paid', () => {
    const left = round().closedWith({ SALT: 4 }, { SALT: 1 });
    left.does(PlaceRoundOrder, { leftOut: [{ enterpriseId: first, reason: 'It asked for this.' }] });
    expect(allowance(left)).toBe(600_00);
    const billed = round().closedWith({ SALT: 4 }).ordered().received().billed();
    expect([allowance(billed), billed.account(first).waivers!.size]).toEqual([200_00, 0]);
    billed.pay(first, 400_00);
    expect(allowance(billed)).toBe(600_00);
  });
});
