import { later, days, type Instant, type JsonObject } from '@jointly/kernel';
import { CloseAssociation, ReopenAssociation } from '../../../../parties/association/leaving';
import {
  coordinator,
  delegateOf,
  inspector,
  memberId,
  morning,
  PurchaseStory,
  supplierId,
  treasurer,
} from '../../../../testing';
import * as commands from '..';

const first = memberId(1);
const second = memberId(2);
const third = memberId(3);
const payBy = later(morning, days(65));

/**
 * Three members buy 100, 200 and 300 kg, and pay half of the cost before the order: at 95 a kg, which is the price until
 * 500 kg are sure.
 */
const half = (change: JsonObject = {}) =>
  new PurchaseStory({ terms: { prepayment: { share: '0.5', dueAt: payBy } }, ...change });

const until = (story: PurchaseStory, at: Instant): PurchaseStory => {
  story.world.now = at;
  return story;
};

describe('a member’s prepayment for a purchase', () => {
  it('is charged with each commitment, and the purchase can’t be confirmed until it is paid', () => {
    const story = half().commit();
    expect(story.members.map((id) => story.owes(id))).toEqual([4_750_00, 9_500_00, 14_250_00]);
    expect(story.tries(commands.ConfirmPurchase, {}).refusal?.code).toBe('PREPAYMENT_MISSING');
    for (const id of story.members) story.pay(id, story.owes(id));
    expect(story.tries(commands.ConfirmPurchase, {}).refusal).toBeUndefined();
  });

  it('follows a changed commitment, and is owed back to a member that withdraws', () => {
    const story = half().commit();
    story.pay(first, 4_750_00);
    story.commitmentOf(first, '200');
    expect(story.owes(first)).toBe(story.purchase.commitments.get(first)!.estimatedCost.minor / 2 - 4_750_00);
    story.commitmentOf(first, '100');
    expect(story.owes(first)).toBe(0);
    story.does(commands.WithdrawFromPurchase, { enterpriseId: first, reason: 'No room.' }, delegateOf(first));
    expect(story.owes(first)).toBe(-4_750_00);
  });

  it('is deducted from the member’s bill, and any excess is owed back to the member', () => {
    const all = new PurchaseStory({ terms: { prepayment: { share: '1', dueAt: payBy } } }).commit();
    for (const id of all.members) all.pay(id, all.owes(id));
    all.order().deliver('600', '500');
    all.invoice([{ kind: 'GOODS', minor: 45_000_00 }]);
    const shares = all.members.map((id) => all.purchase.memberCosts.get(id)!.charged.minor);
    expect(shares.reduce((sum, minor) => sum + minor)).toBe(45_000_00);
    expect(all.members.map((id) => all.owes(id))).toEqual([100, 200, 300].map((kg, at) => shares[at]! - kg * 95_00));

    const story = half().commit();
    for (const id of story.members) story.pay(id, story.owes(id));
    story.charge();
    expect(story.members.map((id) => story.owes(id))).toEqual([4_250_00, 8_500_00, 12_750_00]);
  });

  it('is deducted from successive bills if the supplier invoices the order in parts', () => {
    const charges = [{ kind: 'FREIGHT' as const, amount: { minor: 6_000_00, currency: 'ETB' as const } }];
    const story = new PurchaseStory({ charges, terms: { prepayment: { share: '1', dueAt: payBy } } }).commit();
    const asked = story.members.map((id) => story.owes(id));
    for (const id of story.members) story.pay(id, story.owes(id));
    story.order().deliver('600');
    story.invoice([{ kind: 'GOODS', minor: 30_000_00 }], 'G-1');
    story.invoice([{ kind: 'GOODS', minor: 24_000_00 }], 'G-2');
    expect(story.members.map((id) => story.owes(id))).toEqual([0, 0, 0]);
    story.invoice([{ kind: 'FREIGHT', minor: 6_000_00 }], 'F-1');
    expect(story.members.map((id) => story.owes(id))).toEqual(
      [1, 2, 3].map((part, at) => part * 10_000_00 - asked[at]!),
    );
  });

  describe('if the supplier was paid for less than was agreed', () => {
    const billed = (minor: number) => {
      const story = new PurchaseStory({ terms: { prepayment: { share: '1', dueAt: payBy } } }).commit();
      for (const id of story.members) story.pay(id, story.owes(id));
      story
        .order()
        .deliver('600')
        .invoice([{ kind: 'GOODS', minor }], 'G-1');
      story.pay(supplierId, minor);
      expect([story.purchase.status, ...story.members.map((id) => story.owes(id))]).toEqual(['CLOSED', 0, 0, 0]);
      return story;
    };

    it('is owed back 14 days after the purchase closed', () => {
      const story = billed(48_000_00);
      story.wait(14).world.tick(story.stream);
      expect(story.members.map((id) => story.owes(id))).toEqual([-1_500_00, -3_000_00, -4_500_00]);
      expect(story.purchase.status).toBe('CLOSED');
    });

    it('is set against a further invoice that comes before then', () => {
      const story = billed(20_000_00);
      story.invoice([{ kind: 'GOODS', minor: 34_000_00 }], 'G-2');
      expect(story.members.map((id) => story.owes(id))).toEqual([-500_00, -1_000_00, -1_500_00]);
    });
  });

  it('reopens the closed purchase if it bounces, and the member owes it again', () => {
    const story = half().commit();
    for (const id of story.members) story.pay(id, story.owes(id));
    story.charge();
    for (const id of story.members) story.pay(id, story.owes(id));
    story.pay(supplierId, 54_000_00);
    expect(story.purchase.status).toBe('CLOSED');
    const paid = story.account(first).items.find(({ kind, minor }) => kind === 'PAYMENT' && minor === -4_750_00)!;
    story.reverse(first, paid.itemId);
    expect([story.purchase.status, story.owes(first)]).toEqual(['UNDERWAY', 4_750_00]);
  });

  it('is owed back to everybody if the purchase fails or is cancelled', () => {
    const paid = () => {
      const story = half().commit();
      story.pay(first, 4_750_00);
      return story;
    };
    const cancelled = paid();
    cancelled.does(commands.CancelBulkPurchase, { reason: 'The supplier has no seed.' });
    const failed = until(paid(), later(morning, days(75)));
    failed.tries(commands.ConfirmPurchase, {});
    expect([cancelled, failed].map(({ purchase }) => purchase.status)).toEqual(['CANCELLED', 'FAILED']);
    for (const story of [cancelled, failed])
      expect(story.members.map((id) => story.owes(id))).toEqual([-4_750_00, 0, 0]);
  });
});

it('Prepayments are owed back if a purchase is cancelled after its inspection and invoice were withdrawn', () => {
  const story = half().commit();
  for (const id of story.members) story.pay(id, story.owes(id));
  story.charge();
  const deliveryId = story.purchase.deliveries.keySeq().first()!;
  const invoiceId = story.purchase.invoices.keySeq().first()!;
  const reason = 'These are not the goods.';
  story.does(commands.WithdrawInspection, { deliveryId, reason }, inspector);
  story.does(commands.VoidInvoice, { invoiceId, reason }, treasurer);
  story.does(commands.CancelBulkPurchase, { reason });
  expect(story.members.map((id) => story.owes(id))).toEqual([-4_750_00, -9_500_00, -14_250_00]);
});

describe('members that have not paid their prepayment', () => {
  /** The third member has not paid, so that the price rises from 90 to 95. */
  const unpaid = (maxima: readonly string[] = []) => {
    const story = half().commit(undefined, maxima);
    for (const id of [first, second]) story.pay(id, story.owes(id));
    return story;
  };

  it('can be left out after the last day, and owe nothing then', () => {
    const story = unpaid();
    expect(story.tries(commands.LeaveOutUnpaid, {}).refusal?.code).toBe('STILL_TIME_TO_PREPAY');
    until(story, payBy).does(commands.LeaveOutUnpaid, {});
    expect([story.purchase.commitments.has(third), story.owes(third)]).toEqual([false, 0]);
    expect(story.tries(commands.LeaveOutUnpaid, {}).refusal?.code).toBe('EVERYBODY_PREPAID');
    expect(story.order().purchase.confirmation!.landedCost.minor).toBe(300 * 95_00);
  });

  it('have a week after a reopening, if the last day fell into the closure', () => {
    const story = unpaid();
    const { world } = until(story, later(payBy, -days(2)));
    world.approved(world.ask(CloseAssociation, {}, coordinator));
    story.wait(1);
    world.approved(world.ask(ReopenAssociation, { debtors: [] }, coordinator));
    expect(story.wait(7).tries(commands.LeaveOutUnpaid, {}).refusal?.code).toBe('STILL_TIME_TO_PREPAY');
    expect(story.wait(1).tries(commands.LeaveOutUnpaid, {}).refusal).toBeUndefined();
  });

  it('get back what they paid in part', () => {
    const story = unpaid();
    story.pay(third, 1_000_00);
    until(story, payBy).does(commands.LeaveOutUnpaid, {});
    expect(story.owes(third)).toBe(-1_000_00);
  });

  const agrees = (story: PurchaseStory, kg: string, price: string) =>
    story.tries(
      commands.MakeCommitment,
      {
        enterpriseId: first,
        quantity: story.kg(kg),
        maximumLandedUnitPrice: story.price(price),
        termsVersion: 1,
      },
      delegateOf(first),
    ).refusal?.code;

  it('raise the price when they are left out, and the others can agree to it before the order', () => {
    const story = until(unpaid(['92']), payBy);
    expect(agrees(story, '100', '95')).toBe('COMMITMENTS_CLOSED');
    story.does(commands.LeaveOutUnpaid, {});
    expect(story.tries(commands.ConfirmPurchase, {}).refusal?.code).toBe('PRICE_HAS_RISEN');
    expect(agrees(story, '50', '95')).toBe('COMMITMENTS_CLOSED');
    expect(agrees(story, '100', '95')).toBeUndefined();
    expect(story.order().purchase.confirmation!.shares.has(first)).toBe(true);
    expect(story.owes(first)).toBe(0);
  });

  it('raise the price when they are left out, and the others can withdraw and get their money back', () => {
    const story = until(unpaid(['92', '93']), payBy);
    story.does(commands.LeaveOutUnpaid, {});
    story.does(commands.WithdrawFromPurchase, { enterpriseId: first, reason: 'Too expensive.' }, delegateOf(first));
    expect([first, second].map((id) => story.owes(id))).toEqual([-4_750_00, 0]);
  });

  it('raise the price when they are left out, and others who do not agree in time no longer count', () => {
    const story = until(unpaid(['92']), payBy);
    story.does(commands.LeaveOutUnpaid, {});
    until(story, later(payBy, days(2)));
    expect(story.tries(commands.ConfirmPurchase, {}).refusal?.code).toBe('THRESHOLD_NOT_MET');
  });
});

it('The due date of a prepayment must lie between the commitment deadline and the last day to order', () => {
  const opening = (day: number) => () =>
    new PurchaseStory({ terms: { prepayment: { share: '1', dueAt: later(morning, days(day)) } } }).open();
  expect(opening(59)).toThrow('PREPAYMENT_OUT_OF_TIME');
  expect(opening(72)).toThrow('PREPAYMENT_OUT_OF_TIME');
  expect(opening(71)).not.toThrow();
});
