import { CheckSplit, WithdrawSplit } from '@jointly/domain';
import { delegateOf, etb, memberId, SplitStory, treasurer } from '@jointly/domain/testing';
import type { RecordedEvent } from '@jointly/kernel';
import { entriesOf, exported, verified } from '../testing/story-log';

type Forge = (find: (type: string) => RecordedEvent) => unknown;

it.each<[string, Forge, string[]]>([
  ['accepts a split that was checked and withdrawn', () => undefined, []],
  [
    'reports a split that asks for too few checks',
    (find) => Object.assign(find('JointActionRecorded').data, { checksNeeded: 1 }),
    ['other checks'],
  ],
  [
    'reports a total that was not typed',
    (find) => Object.assign(find('JointActionRecorded').data, { total: etb(5) }),
    ['other totals'],
  ],
  [
    'reports a check by the payer',
    (find) => Object.assign(find('SplitChecked').metadata, { actor: delegateOf(memberId(1)) }),
    ['was not allowed'],
  ],
  [
    'reports a withdrawal for another member',
    (find) => Object.assign(find('RecordedActionWithdrawn').data, { splitBy: memberId(2) }),
    ['lacks an approval'],
  ],
])('The audit %s', async (_title, forge, expected) => {
  const story = new SplitStory({ splitsAtOnce: true });
  story.splits({ shopPrice: etb(150) });
  story.confirms(2);
  for (const mayCount of [true, false]) story.does(CheckSplit, { version: 1, mayCount }, treasurer);
  story.does(WithdrawSplit, { enterpriseId: memberId(1), reason: 'A mistake.' }, delegateOf(memberId(1)));
  forge((type) => story.world.log.findLast((event) => event.type === type)!);
  const { faults } = await verified(exported(entriesOf(story.world.log)));
  expect(faults.map(({ says }) => says).join()).toMatch(expected[0] ?? /^$/);
});

it('The audit reports a split without an approval, if the rule did not allow that', async () => {
  const story = new SplitStory({ splitsAtOnce: true });
  story.splits();
  for (const { data } of story.world.log) Object.assign(data['rules'] ?? {}, { splitsAtOnce: false });
  const { faults } = await verified(exported(entriesOf(story.world.log)));
  expect(faults.map(({ says }) => says).join()).toContain('lacks an approval');
});
