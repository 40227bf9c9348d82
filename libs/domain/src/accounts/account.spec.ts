import { days, later, systemActor, type Instant, type PersonId } from '@jointly/kernel';
import { accountStream } from '../framework/streams';
import {
  cda,
  coordinator,
  delegateAppointed,
  delegateOf,
  idIn,
  inspector,
  memberId,
  PurchaseStory,
  testAssociation,
  secondTreasurer,
  supplierId,
  treasurer,
} from '../testing';
import { ConfirmItem, EnterPayment, PostObligation, RejectItem } from '.';
import { totalCredit } from './state/balances';

const member = memberId(1);
const party = { kind: 'MEMBER' as const, id: member };
const action = { kind: 'campaign', id: 'campaign_1' } as const;

/** The first member owes 9,000.00, the second and third twice and three times as much. */
const charged = () => new PurchaseStory().charge();

const chargeOf = (story: PurchaseStory): string => story.account(member).items.first()!.itemId;

const owed = (story: PurchaseStory, id: string = member): number => story.owes(id);

/** Something else that the member owes, or is owed. */
function posts(story: PurchaseStory, itemId: string, minor: number, dueIn = 30): void {
  const item = { party, itemId, action, amount: story.money(minor), dueAt: later(story.world.now, days(dueIn)) };
  story.does(PostObligation, item, systemActor);
}

describe('a member’s debt', () => {
  it('is posted when the costs of a purchase are allocated, with the due date that the association’s rules set', () => {
    const story = charged();
    expect(story.events.length).toBeGreaterThan(0);
    expect(story.openOn(member)).toEqual({ [chargeOf(story)]: 9_000_00 });
    expect(story.account(member).items.first()).toMatchObject({
      dues: [{ dueAt: '2026-02-04T08:00:00.000Z' }],
      observed: { graceDays: 30 },
    });
  });

  it('is posted once however often it is requested, and only by the system', () => {
    const story = charged();
    const again = { party, itemId: chargeOf(story), action, amount: story.money(5) };
    expect(story.tries(PostObligation, again, systemActor)).toEqual({ refusal: undefined, events: [] });
    expect(story.tries(PostObligation, again, treasurer).refusal?.code).toBe('NOT_PERMITTED');
  });

  it('is recorded as a missed obligation if it is still unpaid when its grace period ends', () => {
    const story = charged();
    story.pay(memberId(2), 18_000_00);
    story.wait(60);
    for (const id of [member, memberId(2)]) story.world.tick(accountStream(testAssociation, id));
    const lapses = story.world.log.filter(({ type }) => type === 'ObligationLapsed');
    expect(lapses).toMatchObject([{ data: { party, outstanding: { minor: 9_000_00 } } }]);
    expect(owed(story)).toBe(9_000_00);
  });

  it('is reduced by a correction, and the freed payment settles the next debt', () => {
    const story = charged();
    story.pay(member, 9_000_00);
    posts(story, 'later', 500_00);
    const correction = { party, itemId: 'note', action: { kind: 'bulkPurchase', id: story.id } as const };
    story.does(PostObligation, { ...correction, amount: story.money(-800_00), corrects: true }, systemActor);
    expect([owed(story), totalCredit(story.account(member))]).toEqual([-300_00, 300_00]);
    story.does(PostObligation, { ...correction, itemId: 'back', undoes: 'note' }, systemActor);
    expect(story.openOn(member)).toEqual({ later: 500_00 });
  });
});

describe('a payment', () => {
  it('settles nothing until another person confirmed it', () => {
    const story = charged();
    const itemId = idIn(story.enter(member, 9_000_00), 'itemId');
    const confirms = (actor: PersonId) => story.tries(ConfirmItem, { party, itemId }, actor);
    expect([confirms(treasurer).refusal?.code, owed(story)]).toEqual(['SAME_PERSON', 9_000_00]);
    expect([confirms(secondTreasurer).refusal, owed(story)]).toEqual([undefined, 0]);
    expect(confirms(coordinator).refusal?.code).toBe('ALREADY_DECIDED');
  });

  it.each([secondTreasurer, treasurer])(
    'can be rejected by another person or by whoever entered it (%s), and then settles nothing',
    (actor) => {
      const story = charged();
      const itemId = idIn(story.enter(member, 9_000_00), 'itemId');
      const rejecting = { party, itemId, reason: 'Not on the bank’s statement.' };
      story.does(RejectItem, rejecting, actor);
      expect(story.tries(ConfirmItem, { party, itemId }, secondTreasurer).refusal?.code).toBe('ALREADY_DECIDED');
      expect(owed(story)).toBe(9_000_00);
    },
  );

  it('settles the member’s bill in the purchase only while the bill is paid in full', () => {
    const story = charged();
    const settled = () => story.purchase.charges.count((charge) => charge.settled);
    story.pay(member, 4_000_00);
    expect(settled()).toBe(0);
    const itemId = idIn(story.pay(member, 5_000_00), 'itemId');
    expect(settled()).toBe(1);
    story.reverse(member, itemId);
    expect(settled()).toBe(0);
  });

  it('leaves a credit if it is above the debt, and the credit settles the next charge', () => {
    const story = charged();
    story.pay(member, 9_500_00);
    story.invoice([{ kind: 'FEE', minor: 900_00 }], 'F-1');
    expect([totalCredit(story.account(member)), owed(story)]).toEqual([200_00, -200_00]);
    expect(story.purchase.charges.count(({ settled }) => settled)).toBe(2);
  });

  it('settles the item that it names, or else the one that is due first', () => {
    const story = charged();
    posts(story, 'fee', 300_00, 60);
    story.pay(member, 100_00, { obligationId: 'fee' });
    story.pay(member, 100_00);
    expect(story.openOn(member)).toEqual({ [chargeOf(story)]: 8_900_00, fee: 200_00 });
  });

  it.each<[string, PersonId, string]>([
    ['a cluster development agent', cda, 'NOT_PERMITTED'],
    ['an inspector', inspector, 'NOT_PERMITTED'],
    ['the member itself', delegateOf(member), 'NOT_PERMITTED'],
  ])('is not entered by %s', (_who, actor, code) => {
    const story = charged();
    const payment = { party, direction: 'IN' as const, amount: story.money(100) };
    const made = { paidAt: story.world.now, reference: 'Cash' };
    expect(story.tries(EnterPayment, { ...payment, ...made }, actor).refusal?.code).toBe(code);
  });

  it('is not entered by a cluster development agent, even one who is also a coordinator', () => {
    const story = charged();
    story.grant(cda, 'COORDINATOR');
    const payment = { party, direction: 'IN' as const, amount: story.money(100) };
    const made = { paidAt: story.world.now, reference: 'Cash' };
    expect(story.tries(EnterPayment, { ...payment, ...made }, cda).refusal?.code).toBe('CDA_IS_IMPARTIAL');
  });

  it('needs two approvals if it is entered by a treasurer who has, or once had, a mandate from the paying enterprise', () => {
    const story = charged();
    const mandate = { enterpriseId: member, mandateId: `mandate_${treasurer}` };
    story.world.tell('enterprise-reop.enterprise_1' as never, delegateAppointed(treasurer, { enterpriseId: member }));
    expect(story.enter(member, 100).events).toMatchObject([{ data: { needsTwoApprovals: true } }]);
    story.world.tell('enterprise-reop.enterprise_1' as never, { type: 'MandateEnded', data: mandate });
    expect(story.enter(member, 100).events).toMatchObject([{ data: { needsTwoApprovals: true } }]);
  });

  it.each<[string, object, string]>([
    ['of nothing', { amount: { minor: 0, currency: 'ETB' } }, 'AMOUNT_NOT_POSITIVE'],
    ['of less than nothing', { amount: { minor: -5, currency: 'ETB' } }, 'AMOUNT_NOT_POSITIVE'],
    ['of more than there is', { amount: { minor: 1e14 + 1, currency: 'ETB' } }, 'AMOUNT_TOO_LARGE'],
    ['in another currency', { amount: { minor: 5, currency: 'USD' } }, 'WRONG_CURRENCY'],
    ['that is yet to be made', { paidAt: '2027-01-02T00:00:00.000Z' as Instant }, 'OCCURRED_IN_THE_FUTURE'],
    ['for what is not there', { obligationId: 'charge_none' }, 'NOT_FOUND'],
    ['by an unknown party', { party: { kind: 'MEMBER', id: 'enterprise_none' } }, 'NOT_FOUND'],
    ['out of credit that is not there', { direction: 'OUT' }, 'ABOVE_CREDIT'],
  ])('%s is refused', (_what, change, code) => {
    const story = charged();
    const payment = { party, direction: 'IN' as const, amount: story.money(100), paidAt: story.world.now };
    expect(story.tries(EnterPayment, { ...payment, reference: 'Cash', ...change }, treasurer).refusal?.code).toBe(code);
  });
});

describe('a refund or another outgoing payment', () => {
  const out = { direction: 'OUT' as const };

  it('pays a member’s credit out only once, after one person has entered it and another has approved it', () => {
    const story = charged();
    story.pay(member, 9_010_00);
    const ordered = story.enter(member, 10_00, out);
    expect(story.enter(member, 1, out).refusal?.code).toBe('ABOVE_CREDIT');
    posts(story, 'next', 50_00);
    expect(story.openOn(member)).toMatchObject({ next: 50_00 });
    expect(story.confirm(ordered).refusal).toBeUndefined();
    expect(story.openOn(member)).toEqual({ next: 50_00 });
  });

  it('leaves the credit to pay newer debts if it is rejected', () => {
    const story = charged();
    story.pay(member, 9_010_00);
    const ordered = story.enter(member, 10_00, out);
    posts(story, 'next', 50_00);
    story.reject(ordered);
    expect(story.openOn(member)).toEqual({ next: 40_00 });
  });

  it('can’t be approved if the payment behind the credit was reversed meanwhile', () => {
    const story = charged();
    const paid = idIn(story.pay(member, 9_010_00), 'itemId');
    const ordered = story.enter(member, 10_00, out);
    story.reverse(member, paid);
    expect(story.confirm(ordered).refusal?.code).toBe('ABOVE_CREDIT');
  });

  it('becomes a debt of the member, due at once, if the payment that it refunded bounces', () => {
    const story = charged();
    const paid = idIn(story.pay(member, 10_000_00), 'itemId');
    const refund = idIn(story.pay(member, 1_000_00, out), 'itemId');
    const due = story.account(member).items.first()!.dues[0]!.dueAt;
    const today = story.wait(3).world.now;
    const { events } = story.reverse(member, paid);
    expect(story.openOn(member)).toEqual({ [chargeOf(story)]: 9_000_00, [refund]: 1_000_00 });
    expect(events.at(-1)!.data.standing).toEqual(
      expect.arrayContaining([
        expect.objectContaining({ itemId: chargeOf(story), dueAt: due }),
        { itemId: refund, open: 1_000_00, dueAt: today },
      ]),
    );
  });

  it('can’t exceed what a supplier is owed, unless it is an advance', () => {
    const story = charged();
    expect(story.enter(supplierId, 54_000_01).refusal?.code).toBe('ABOVE_CREDIT');
    story.pay(supplierId, 54_000_00);
    expect([story.balance('bank'), owed(story, supplierId)]).toEqual([-54_000_00, 0]);
    story.pay(supplierId, 500_00, { advanceFor: { kind: 'bulkPurchase', id: story.id } });
    expect(owed(story, supplierId)).toBe(500_00);
  });
});

describe('a wrong item on an account', () => {
  it('can be reversed once, and so can its reversal', () => {
    const story = charged();
    const paid = idIn(story.pay(member, 9_000_00), 'itemId');
    const reversal = idIn(story.reverse(member, paid), 'itemId');
    expect([owed(story), story.entersReversal(member, paid).refusal?.code]).toEqual([9_000_00, 'ALREADY_REVERSED']);
    story.reverse(member, reversal);
    expect(owed(story)).toBe(0);
    expect(story.entersReversal(member, 'item_none').refusal?.code).toBe('NOT_FOUND');
  });

  it('can’t be reversed on the account if a joint action posted it', () => {
    const story = charged();
    expect(story.entersReversal(member, chargeOf(story)).refusal?.code).toBe('CORRECTED_ELSEWHERE');
  });

  it.each([
    ['later', 50],
    ['earlier', 0],
  ])('can be reversed with a new due date for the reopened debt that is %s than the old one', (_, after) => {
    const story = charged();
    const paid = idIn(story.pay(member, 9_000_00), 'itemId');
    const dueAt = later(story.wait(after).world.now, days(10));
    expect(story.reverse(member, paid, dueAt).events.at(-1)!.data.standing).toContainEqual(
      expect.objectContaining({ itemId: chargeOf(story), dueAt }),
    );
  });
});

describe('a bad debt', () => {
  it('becomes the association’s loss once it is overdue and two people have written it off', () => {
    const story = charged();
    expect(story.entersWriteOff(member, chargeOf(story)).refusal?.code).toBe('NOT_OVERDUE');
    story.wait(40).pay(member, 2_000_00);
    story.writeOff(member, chargeOf(story));
    expect([owed(story), story.balance('loss')]).toEqual([0, 7_000_00]);
    expect(story.entersWriteOff(member, chargeOf(story)).refusal?.code).toBe('NOTHING_OPEN');
    expect(story.purchase.charges.count(({ settled }) => settled)).toBe(1);
  });

  it('can still be paid or cancelled after its write-off, which lowers the loss', () => {
    const story = charged();
    story.wait(40).writeOff(member, chargeOf(story));
    story.pay(member, 4_000_00, { obligationId: chargeOf(story) });
    expect([owed(story), story.balance('loss')]).toEqual([0, 5_000_00]);
    const correction = { party, itemId: 'note', action: { kind: 'bulkPurchase', id: story.id } as const };
    story.does(PostObligation, { ...correction, amount: story.money(-5_000_00), corrects: true }, systemActor);
    expect([owed(story), story.balance('loss')]).toEqual([0, 0]);
  });
});
