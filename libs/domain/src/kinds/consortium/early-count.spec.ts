import { allCommands } from '../../catalogue/catalogue';
import { ConsortiumStory, delegateOf, etb, idIn, memberId, paper, treasurer } from '../../testing';
import { CastBallot, CountVotes, GiveProxy, type Motion } from '.';

const agenda: Motion[] = [
  { subject: 'APPROVE_ACCOUNTS', amount: etb(80_000) },
  { subject: 'EXCLUDE', enterpriseId: memberId(3) },
];

function vote(terms: object, voters = [1, 2, 3]) {
  const story = new ConsortiumStory({ members: 3 });
  const called = story.calls(agenda, terms);
  const meetingId = idIn(called, 'meetingId');
  const items = story.begins(called);
  for (const item of items) story.votes(item, 'FOR', ...voters);
  return { story, meetingId, item: items[0]!, count: () => story.tries(CountVotes, { meetingId }) };
}

describe('An early count', () => {
  it('gives the results of a count at the end, and ends the voting', () => {
    const early = vote({ canEndEarly: true });
    const late = vote({});
    late.story.ends(late.item);
    early.count();
    const results = ({ story, meetingId }: typeof early) =>
      [...story.consortium.meetings.get(meetingId)!.items.values()].map(({ result }) => result);
    expect(results(early)).toEqual(results(late));
    expect(results(early)[0]?.outcome).toBe('PASSED');
    expect(early.count().refusal?.code).toBe('NOT_VOTED_ON');
    expect(early.story.votes(early.item, 'AGAINST', 1)[0]!.refusal?.code).toBe('NOT_VOTED_ON');
  });

  it.each([{}, { canEndEarly: true, byTellers: true }])('is refused for a meeting that was called with %j', (terms) => {
    expect(vote(terms).count().refusal?.code).toBe('VOTING_GOES_ON');
  });

  it.each(['ballot', 'proxy'])('waits until a second person has decided on a %s on paper', (kind) => {
    const { story, meetingId, item, count } = vote({ canEndEarly: true });
    const enterpriseId = memberId(3);
    const recorded =
      kind === 'ballot'
        ? story.does(CastBallot, { itemId: item, enterpriseId, choice: 'AGAINST', evidence: paper })
        : story.does(GiveProxy, { meetingId, enterpriseId, holderId: memberId(1), evidence: paper });
    expect(count().refusal?.code).toBe('PAPER_VOTES_WAIT');
    const confirmation = allCommands.find(({ type }) => type === 'ConfirmConsortiumWord')!;
    story.does(confirmation, { enterpriseId, wordId: idIn(recorded, 'wordId') }, treasurer);
    expect(count().refusal).toBeUndefined();
  });

  it('waits for the last member, who may vote by proxy', () => {
    const { story, meetingId, count } = vote({ canEndEarly: true }, [1, 2]);
    expect(count().refusal?.code).toBe('VOTING_GOES_ON');
    story.does(GiveProxy, { meetingId, enterpriseId: memberId(3), holderId: memberId(1) }, delegateOf(memberId(3)));
    expect(story.tries(CountVotes, { meetingId }, delegateOf(memberId(1))).refusal).toBeDefined();
    expect(count().refusal).toBeUndefined();
  });
});
