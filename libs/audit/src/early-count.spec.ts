import { CountVotes, type Motion } from '@jointly/domain';
import { ConsortiumStory, delegateOf, etb, idIn, memberId } from '@jointly/domain/testing';
import { entriesOf, exported, verified } from './testing/story-log';

const counter = delegateOf(memberId(1));
const election: Motion = { subject: 'ELECT', personId: counter, office: 'CHAIR' };
const accounts: Motion = { subject: 'APPROVE_ACCOUNTS', amount: etb(80_000) };

/** All members vote for every item. The coordinator who may count is the delegate of one of them. */
function vote(agenda: Motion[], setting: object) {
  const story = new ConsortiumStory({ members: 3, ...setting }).knows(counter);
  story.grant(counter, 'COORDINATOR');
  const called = story.calls(agenda, { canEndEarly: true });
  const items = story.begins(called);
  for (const item of items) story.votes(item, 'FOR', 1, 2, 3);
  return { story, items, meetingId: idIn(called, 'meetingId') };
}

const listEffects = ({ events }: ConsortiumStory) =>
  events.filter(({ type }) => type !== 'VotingEnded').map(({ type, data }) => [type, data['outcome'], data['amount']]);

it.each<[string, Motion[], object]>([
  ['the election of the person who counts', [election], {}],
  ['a payout to that person’s firm', [accounts, { subject: 'PAY_OUT', amount: etb(3_000) }], {}],
  ['an item after the consortium’s end', [{ subject: 'DISSOLVE' }, election], { until: 'FOUNDED' }],
])('An early count treats %s like a count at the end, and its log verifies', async (_, agenda, setting) => {
  const early = vote(agenda, setting);
  const late = vote(agenda, setting);
  early.story.does(CountVotes, { meetingId: early.meetingId }, counter);
  late.story.ends(late.items[0]!);
  expect(listEffects(early.story)).toEqual(listEffects(late.story));
  expect((await verified(exported(entriesOf(early.story.world.log)))).faults).toEqual([]);
});
