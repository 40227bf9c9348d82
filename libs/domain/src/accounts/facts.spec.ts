import { days, later, systemActor, type NewFact } from '@jointly/kernel';
import { accountStream } from '../framework/streams';
import { idIn, memberId, PurchaseStory, receipt, testAssociation } from '../testing';
import { PostObligation } from '.';

const member = memberId(1);
const party = { kind: 'MEMBER' as const, id: member };
const onBooking = { kind: 'sharedAsset', id: 'asset_1', part: 'booking_1' } as const;

/** The first member owes 9,000.00 in thirty days. */
const charged = () => new PurchaseStory().charge();

const chargeOf = (story: PurchaseStory): string => story.account(member).items.first()!.itemId;

/** What stands of an obligation of the first member: its value, and each part with its outcome. */
function standing(story: PurchaseStory, obligation = chargeOf(story)) {
  const recordedFacts = story.world.facts().filter((fact) => 'obligation' in fact && fact.obligation === obligation);
  const since = recordedFacts.findLastIndex(({ fact }) => fact === 'obligationDue');
  const [due, ...discharges] = recordedFacts.slice(since) as [NewFact & { value: { minor: number } }, ...NewFact[]];
  return [due.value.minor, ...discharges.map((fact) => 'outcome' in fact && `${fact.share} ${fact.outcome}`)];
}

function corrects(story: PurchaseStory, minor: number, itemId = 'note'): void {
  const correction = {
    party,
    itemId,
    action: { kind: 'bulkPurchase', id: story.id } as const,
    amount: story.money(-minor),
  };
  story.does(PostObligation, { ...correction, corrects: true }, systemActor);
}

describe('the reliability facts of a member’s account, where outcome 1 means kept and 0 means missed', () => {
  it('a charge to a member is recorded as an obligationDue fact', () => {
    const facts = charged().world.facts();
    expect(facts.find((fact) => fact.fact === 'obligationDue' && fact.enterprise === member)).toMatchObject({
      of: 'PAYMENT',
      counterparty: testAssociation,
      graceDays: 30,
      value: { minor: 9_000_00 },
      unpaid: 9_000_00,
      action: { kind: 'bulkPurchase' } as const,
    });
  });

  it.each<[number, string]>([
    [0, '1'],
    [45, '0.5'],
    [70, '0'],
  ])('a payment after %d days has the outcome %s for the share that it pays', (after, outcome) => {
    const story = charged().wait(after);
    story.pay(member, 2_250_00);
    expect(standing(story)).toContain(`0.25 ${outcome}`);
  });

  it('a debt that is unpaid when its grace period ends has the outcome 0, also after a write-off', () => {
    const story = charged().wait(70);
    story.world.tick(accountStream(testAssociation, member));
    expect(standing(story)).toEqual([9_000_00, '1 0']);
    story.writeOff(member, chargeOf(story));
    expect(standing(story)).toEqual([9_000_00, '1 0']);
  });

  it('a punctual payment that is recorded late, with evidence, changes the outcome from 0 to 1', () => {
    const story = charged();
    const paidAt = later(story.world.now, days(10));
    story.wait(70).world.tick(accountStream(testAssociation, member));
    story.pay(member, 2_250_00, { paidAt, evidence: receipt });
    expect(standing(story)).toEqual([9_000_00, '0.25 1', '0.75 0']);
    story.pay(member, 6_750_00, { paidAt, evidence: receipt });
    expect(standing(story)).toEqual([9_000_00, '0.25 1', '0.75 1']);
  });

  it('a bill that a guarantor pays has the outcome 0 for the member at once', () => {
    const story = charged();
    story.pay(member, 9_000_00, { obligationId: chargeOf(story), payer: { kind: 'MEMBER', id: memberId(2) } });
    const seen = story.world.facts().findLast(({ fact }) => fact === 'obligationDischarged');
    expect(seen).toMatchObject({ outcome: '0', share: '1', observedAt: story.world.now });
  });

  it('a payment that bounced does not count as paid', () => {
    const story = charged();
    const paid = idIn(story.pay(member, 9_000_00), 'itemId');
    story.reverse(member, paid);
    expect(standing(story)).toEqual([9_000_00]);
  });

  it('a correction lowers the obligation, so that paying the rest counts as paying in full', () => {
    const story = charged();
    story.pay(member, 2_250_00);
    corrects(story, 6_750_00);
    expect(standing(story)).toEqual([2_250_00, '1 1']);
    corrects(story, 2_250_00, 'rest');
    expect(standing(story)).toEqual([9_000_00, '1 NEUTRAL']);
  });

  it('an overdue debt that is corrected to zero counts as neutral', () => {
    const story = charged().wait(90);
    story.world.tick(accountStream(testAssociation, member));
    expect(standing(story)).toEqual([9_000_00, '1 0']);
    corrects(story, 9_000_00);
    expect(standing(story)).toEqual([9_000_00, '1 NEUTRAL']);
  });

  it('a bill settled from the member’s credit is neutral, unless the member paid that credit in advance', () => {
    const story = charged();
    const owes = { party, action: onBooking, amount: story.money(500_00) };
    const credit = { ...owes, itemId: 'surplus', amount: story.money(-9_000_00) };
    story.does(PostObligation, credit, systemActor);
    expect(standing(story)).toEqual([9_000_00, '1 NEUTRAL']);
    story.pay(member, 500_00);
    story.wait(90).does(PostObligation, { ...owes, itemId: 'use' }, systemActor);
    expect(standing(story, 'use')).toEqual([500_00, '1 1']);
  });

  it('the facts of a booking’s bill name the booking, from posting to payment', () => {
    const story = charged();
    const use = { party, itemId: 'use', action: onBooking, amount: story.money(500_00) };
    story.does(PostObligation, use, systemActor);
    story.pay(member, 500_00, { obligationId: 'use' });
    const ofBooking = story.world.facts().filter(({ action }) => action.part === 'booking_1');
    expect(ofBooking.map(({ fact, action }) => [fact, action])).toEqual([
      ['obligationDue', onBooking],
      ['obligationDue', onBooking],
      ['obligationDischarged', onBooking],
    ]);
  });
});
