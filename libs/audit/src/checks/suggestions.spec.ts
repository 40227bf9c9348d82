import { AnswerSuggestion, CloseSuggestion, SuggestJointAction } from '@jointly/domain';
import { delegateOf, memberId, Story } from '@jointly/domain/testing';
import { daysAfter, type RecordedEvent } from '@jointly/kernel';
import { entriesOf, exported, verified } from '../testing/story-log';

const story = new Story({ rules: { membersMayStart: true } });
const [closedId, openId] = [1, 1, 1, 2].map(memberId).map((enterpriseId) => {
  const { events } = story.does(
    SuggestJointAction,
    { enterpriseId, kind: 'FAIR', text: 'a fair' },
    delegateOf(enterpriseId),
  );
  return events[0]!.data['suggestionId'] as string;
});
story.does(CloseSuggestion, { suggestionId: closedId!, enterpriseId: memberId(1) });
story.does(AnswerSuggestion, { suggestionId: openId!, enterpriseId: memberId(3) }, delegateOf(memberId(3)));
const { log, now } = story.world;

const listFaults = async (events: RecordedEvent[]) =>
  (await verified(exported(entriesOf(events)))).faults.map(({ says }) => says);

it('The audit accepts suggestions, answers and closings', async () => {
  expect(await listFaults(log)).toEqual([]);
});

it.each([
  ['JointActionSuggested', { enterpriseId: memberId(1) }, 'too many suggestions'],
  ['JointActionSuggested', { disclosure: 'OPEN' }, 'disclosure does not follow'],
  ['JointActionSuggested', { authorHeldRole: true }, 'authorHeldRole does not follow'],
  ['JointActionSuggested', { expiresAt: daysAfter(now, 31) }, 'expiresAt does not follow'],
  ['SuggestionAnswered', { suggestionId: closedId! }, 'not open'],
])('The audit reports a forged %s (%#)', async (type, change, says) => {
  const at = log.findLastIndex((event) => event.type === type);
  const forged = log.with(at, { ...log[at]!, data: { ...log[at]!.data, ...change } });
  expect(await listFaults(forged)).toContainEqual(expect.stringContaining(says));
});
