import { days, later, type PersonId } from '@jointly/kernel';
import { accountStream, associationStream } from '../../framework/streams';
import type { ActiveAssociation } from '../../party-states/association/state';
import {
  bills,
  delegateOf,
  Disputes,
  idIn,
  memberId,
  PurchaseStory,
  receipt,
  secondTreasurer,
  testAssociation,
  treasurer,
} from '../../testing';
import { AddPaymentEvidence, ConfirmPaymentEvidence, RejectPaymentEvidence } from '../commands/evidence';
import { listObligations, computePaymentReliability } from './payment-record';
import { getCounting } from './counting';

const member = memberId(1);
const party = { kind: 'MEMBER' as const, id: member };

/** The member has a bill of 100.00 that was due so many days ago. */
function dueSince(dayCount: number) {
  const story = new PurchaseStory();
  bills(story, member, 100_00, 0, 'bill');
  const dueAt = story.world.now;
  return { story: after(story, dayCount), dueAt };
}

function after(story: PurchaseStory, dayCount: number): PurchaseStory {
  story.wait(dayCount).world.tick(accountStream(testAssociation, member));
  return story;
}

const outcomes = (story: PurchaseStory) =>
  listObligations(story.account(member), getCounting('Africa/Addis_Ababa'))['bill']!.discharges.map(
    ({ outcome }) => outcome,
  );

describe('A payment that is entered late', () => {
  it.each([
    [7, '1'],
    [22, '0.5'],
    [47, '0'],
  ])(
    'without evidence, %d days after it was made, gets the reliability outcome %s (1 means on time)',
    (dayCount, outcome) => {
      const { story, dueAt: paidAt } = dueSince(dayCount);
      const [posted] = story.pay(member, 100_00, { paidAt }).events;
      expect([outcomes(story), posted!.data['paidAt']]).toEqual([[outcome], paidAt]);
      expect(posted!.data['countsFrom']).toBe(dayCount > 7 ? later(story.world.now, days(-7)) : undefined);
    },
  );

  it('counts as paid on its own date if it has evidence', () => {
    const { story, dueAt: paidAt } = dueSince(47);
    story.pay(member, 100_00, { paidAt, evidence: receipt });
    expect(outcomes(story)).toEqual(['1']);
  });

  it('counts the same for the member’s reliability however long its confirmation takes', () => {
    const { story, dueAt: paidAt } = dueSince(7);
    const entered = story.enter(member, 100_00, { paidAt });
    after(story, 40).confirm(entered);
    expect(outcomes(story)).toEqual(['1']);
  });

  it('counts as paid on its own date once one person has added evidence and another has confirmed it', () => {
    const { story, dueAt: paidAt } = dueSince(47);
    const payment = { party, itemId: idIn(story.pay(member, 100_00, { paidAt }), 'itemId') };
    const adds = () => story.tries(AddPaymentEvidence, { ...payment, evidence: receipt }, treasurer);
    const confirms = (evidenceId: string, by: PersonId) =>
      story.tries(ConfirmPaymentEvidence, { ...payment, evidenceId }, by).refusal?.code;
    const rejected = idIn(adds(), 'evidenceId');
    expect(adds().refusal?.code).toBe('HAS_EVIDENCE');
    story.does(
      RejectPaymentEvidence,
      { ...payment, evidenceId: rejected, reason: 'It shows no date.' },
      secondTreasurer,
    );
    const added = idIn(adds(), 'evidenceId');
    expect([confirms(rejected, secondTreasurer), confirms(added, treasurer), outcomes(story)]).toEqual([
      'NOT_FOUND',
      'SAME_PERSON',
      ['0'],
    ]);
    confirms(added, secondTreasurer);
    expect(story.world.facts().at(-1)).toMatchObject({ obligation: 'bill', outcome: '1', paidAt });
    expect([outcomes(story), adds().refusal?.code]).toEqual([['1'], 'HAS_EVIDENCE']);
  });
});

describe('A disputed bill', () => {
  function disputed(daysOverdue = 20) {
    const { story } = dueSince(daysOverdue);
    const disputes = new Disputes(story);
    const opens = () =>
      disputes.opens({ enterpriseId: member, lineId: 'bill', action: { kind: 'orderRound', id: 'round_bill' } });
    return { story, disputes, opens };
  }

  it('gets no longer grace period if it was overdue before the dispute', () => {
    const { story, opens } = disputed();
    opens();
    expect(outcomes(after(story, 15))).toEqual(['0']);
  });

  it('gets a longer grace period during its first dispute, but not during a second one', () => {
    const once = disputed(0);
    once.opens();
    expect(outcomes(after(once.story, 35))).toEqual([]);
    const twice = disputed(0);
    twice.disputes.withdraws(twice.opens(), delegateOf(member));
    twice.opens();
    expect(outcomes(after(twice.story, 35))).toEqual(['0']);
  });

  it('stops lowering the member’s reliability once mediators excuse the delay', () => {
    const { story, disputes, opens } = disputed();
    const { rules } = story.world.state<ActiveAssociation>(associationStream(testAssociation));
    const figure = () =>
      computePaymentReliability(
        story.account(member),
        member,
        story.world.now,
        rules,
        getCounting('Africa/Addis_Ababa'),
      );
    after(story, 15);
    const opened = opens();
    expect(figure()).toMatchObject({ n: 1, disputed: 1, overdue: 1 });
    disputes.decides(opened, { excused: true });
    expect(figure()).toMatchObject({ n: 0, disputed: 0, overdue: 1 });
    disputes.decides(opened, {});
    expect(figure().n).toBe(1);
  });
});
