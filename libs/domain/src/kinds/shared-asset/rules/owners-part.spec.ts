import { AssetStory, custodian, memberId, tomorrow } from '../../../testing';
import { ChangeAccessRules, RecordPastUse } from '../commands';

const user = memberId(1);
const owner = { kind: 'ENTERPRISE', enterpriseId: memberId(3) } as const;

it.each([
  ['its own bill', false],
  ['a monthly invoice', true],
])('A use with %s keeps the fee of its first bill, although the fee changes', (_bill, isInvoicedMonthly) => {
  const story = new AssetStory({ owner, rules: { associationFee: '0.1', isInvoicedMonthly } });
  const use = { enterpriseId: user, startsAt: tomorrow(8), endsAt: tomorrow(10) };
  const corrects = story.uses(1, use.startsAt, use.endsAt);
  story.wait(24 * 8);
  const { rules, rulesVersion } = story.asset;
  story.does(ChangeAccessRules, { rules: { ...rules, associationFee: '0.2' }, rulesVersion });
  story.does(RecordPastUse, { ...use, endsAt: tomorrow(11), corrects }, custodian);
  story.wait(24 * 31);
  expect([story.owes(user), story.owes(owner.enterpriseId)]).toEqual([600_00, -540_00]);
});
