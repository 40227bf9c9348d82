import { ConfirmRecordedAction, MarkRepaid } from '@jointly/domain';
import { coordinator, delegateOf, etb, memberId, paper, RecordStory } from '@jointly/domain/testing';
import { entriesOf, exported, verified } from '../testing/story-log';

it.each([
  ['accepts a silent member’s repayment', {}, []],
  ['reports more than was owed', { total: etb(171) }, ['more is marked as repaid']],
  ['reports an officer’s mark for their own debt', { debtorId: memberId(3) }, ['was not allowed']],
])('The audit %s', async (_title, forged, expected) => {
  const story = new RecordStory().records({ paidBy: [{ enterpriseId: memberId(1), amount: etb(510) }] });
  story.does(ConfirmRecordedAction, { enterpriseId: memberId(3) }, delegateOf(memberId(3)));
  const repayments = [{ debtorId: memberId(2), total: etb(50) }];
  story.owns(coordinator, 3).does(MarkRepaid, { enterpriseId: memberId(1), repayments, evidence: paper }, coordinator);
  Object.assign(story.world.log.at(-1)!.data, forged);
  const { faults } = await verified(exported(entriesOf(story.world.log)));
  expect(faults.map(({ says }) => says)).toEqual(expected.map((text) => expect.stringContaining(text)));
});
