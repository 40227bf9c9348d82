import { coordinator, delegateOf, idIn, paper, secondTreasurer, treasurer } from '../testing';
import { codeOf, hers, markOf, other, outsider, own, SmallAssociation, typesOf } from './small-association.fixture';

const payout = { direction: 'OUT', evidence: paper };

/** The coordinator's firm has a credit of 10. */
function withCredit(story = new SmallAssociation(), approver = coordinator): SmallAssociation {
  story.decides(story.receives(treasurer), approver);
  return story;
}

describe.each([
  ['payout', payout, 0],
  ['payment without evidence', {}, -20_00],
])('The coordinator enters a %s for their own firm', (_, payment, balance) => {
  it('and it counts after the treasurer and another member’s delegate have approved it', () => {
    const story = withCredit();
    const entered = story.receives(coordinator, payment);
    expect(codeOf(story.decides(entered, outsider, other))).toBe('NOT_PERMITTED');
    expect(typesOf(story.decides(entered, treasurer))).toEqual(['ItemPartlyApproved']);
    expect(codeOf(story.decides(entered, treasurer, hers))).toBe('ALREADY_APPROVED');
    expect(codeOf(story.decides(entered, coordinator, own))).toBe('OWN_PAYMENT');
    for (const firm of [own, hers])
      expect(codeOf(story.decides(entered, delegateOf(firm), firm))).toBe('NOT_PERMITTED');
    expect(story.owes(own)).toBe(-10_00);
    expect(markOf(story.decides(entered, outsider, other))).toBe('DELEGATE');
    expect(story.owes(own)).toBe(balance);
  });

  it('and a third officer takes the delegate’s place', () => {
    const story = withCredit(new SmallAssociation([coordinator, treasurer, secondTreasurer]), secondTreasurer);
    const entered = story.receives(coordinator, payment);
    story.decides(entered, secondTreasurer);
    expect([codeOf(story.decides(entered, outsider, other)), story.owes(own)]).toEqual(['NOT_PERMITTED', -10_00]);
    expect([markOf(story.decides(entered, treasurer)), story.owes(own)]).toEqual([undefined, balance]);
  });

  it.each([
    [coordinator, own],
    [treasurer, hers],
    [outsider, other],
  ])('and %s can still stop it after the first approval', (person, firm) => {
    const story = withCredit();
    const entered = story.receives(coordinator, payment);
    story.decides(entered, treasurer);
    expect(typesOf(story.decides(entered, person, firm, 'reject'))).toEqual(['ItemRejected']);
  });
});

it('A payout to the firm of both bookkeepers is not approved by two delegates of one member', () => {
  const story = withCredit().appoint(treasurer, own).appoint(secondTreasurer, other);
  const entered = story.receives(coordinator, payout);
  expect(typesOf(story.decides(entered, outsider, other))).toEqual(['ItemPartlyApproved']);
  expect(codeOf(story.decides(entered, secondTreasurer, other))).toBe('ALREADY_APPROVED');
});

it('An officer can’t correct a payout to their own firm', () => {
  const story = withCredit();
  const entered = story.receives(treasurer, payout);
  story.decides(entered, outsider, other);
  expect(codeOf(story.receives(coordinator, { ...payout, replaces: idIn(entered, 'itemId') }))).toBe('OWN_PAYMENT');
});
