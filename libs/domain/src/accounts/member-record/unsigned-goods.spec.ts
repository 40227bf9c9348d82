import { daysAfter, systemActor } from '@jointly/kernel';
import { etb, idIn, morning, Story } from '../../testing';
import { PostObligation } from '..';
import { member, passDays, trustIn } from '../trust.fixture';

/** A bill of 1,000 has 200 for goods that the member did not sign for. All is paid in time, but one payment bounces. */
function payAgain(bounced: number, dayCount: number, formulaVersion?: number) {
  const story = new Story();
  const bill = {
    itemId: 'bill',
    action: { kind: 'orderRound', id: 'round_1' } as const,
    amount: etb(1_000),
    unsigned: 200_00,
  };
  const party = { kind: 'MEMBER', id: member } as const;
  story.does(PostObligation, { party, ...bill, dueAt: daysAfter(morning, 10) }, systemActor);
  story.pay(member, 1_000_00 - bounced);
  const paymentId = idIn(story.pay(member, bounced), 'itemId');
  passDays(story, 20);
  story.reverse(member, paymentId);
  passDays(story, dayCount);
  story.pay(member, bounced);
  return trustIn(story, formulaVersion);
}

describe('A bill whose payment bounces after its due day', () => {
  it.each([2, 20])('stays kept if that was for unsigned goods, which are paid %d days later', (dayCount) => {
    expect(payAgain(200_00, dayCount).dueDates).toEqual([daysAfter(morning, 10)]);
  });

  it('counted neither way in version 6, which an audit repeats, if the unsigned goods were paid within a week', () => {
    const countObservations = (dayCount: number, version?: number) =>
      payAgain(200_00, dayCount, version).byAccount.commitments.k;
    expect([countObservations(2), countObservations(2, 6), countObservations(20, 6)]).toEqual([1, 0, 1]);
  });

  it('counts neither way if that was for signed goods too, and is paid again within a week', () => {
    expect(payAgain(201_00, 2).dueDates).toEqual([]);
  });
});
