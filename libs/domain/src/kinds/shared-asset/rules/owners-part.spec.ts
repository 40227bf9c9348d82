import { AssetStory, custodian, idIn, memberId, tomorrow } from '../../../testing';
import { ChangeAccessRules, RecordPastUse } from '../commands';

const user = memberId(1);
const owner = { kind: 'ENTERPRISE', enterpriseId: memberId(3) } as const;
const use = { enterpriseId: user, startsAt: tomorrow(8), endsAt: tomorrow(10) };

const booked = (story: AssetStory) => story.uses(1, use.startsAt, use.endsAt);

function enteredFromLogbook(story: AssetStory) {
  story.wait(48);
  return idIn(story.does(RecordPastUse, use, custodian), 'bookingId');
}

describe.each([
  ['its own bill', false],
  ['a monthly invoice', true],
])('A use with %s keeps the fee of its first bill, although the fee changes', (_bill, isInvoicedMonthly) => {
  it.each([
    ['was booked', booked],
    ['comes from the logbook', enteredFromLogbook],
  ])('if it %s', (_origin, addUse) => {
    const story = new AssetStory({ owner, rules: { associationFee: '0.1', isInvoicedMonthly } });
    const corrects = addUse(story);
    story.wait(24 * 8);
    const { rules, rulesVersion } = story.asset;
    story.does(ChangeAccessRules, { rules: { ...rules, associationFee: '0.2' }, rulesVersion });
    story.does(RecordPastUse, { ...use, endsAt: tomorrow(11), corrects }, custodian);
    story.wait(24 * 31);
    expect([story.owes(user), story.owes(owner.enterpriseId)]).toEqual([600_00, -540_00]);
  });
});
