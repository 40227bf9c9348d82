import { days, later } from '@jointly/kernel';
import {
  coordinator,
  ConsortiumStory,
  delegateOf,
  etb,
  idIn,
  memberId,
  officer,
  paper,
  rulesWith,
  secondTreasurer,
  treasurer,
} from '../../testing';
import {
  CancelMeeting,
  ConfirmVotes,
  FoundConsortium,
  GiveProxy,
  RecordMinutes,
  RejectVotes,
  ReportVotes,
  type Motion,
} from '.';

const accounts: Motion = { subject: 'APPROVE_ACCOUNTS', amount: etb(80_000) };
const resultOf = (story: ConsortiumStory) => story.events.findLast(({ type }) => type === 'VotesCounted')!.data;

describe('A meeting of a consortium', () => {
  it('needs the notice that the statutes require, and can be cancelled until it begins', () => {
    const story = new ConsortiumStory();
    const early = { startsAt: later(story.world.now, days(6)) };
    expect(story.calls([accounts], early).refusal).toMatchObject({
      code: 'SHORT_NOTICE',
      message: expect.stringContaining('at least 7 days before it begins (art. 4)'),
    });
    const called = story.calls([accounts]);
    story.does(CancelMeeting, { meetingId: idIn(called, 'meetingId') });
    const begun = story.calls([accounts]);
    story.begins(begun);
    expect(story.tries(CancelMeeting, { meetingId: idIn(begun, 'meetingId') }).refusal?.code).toBe('MEETING_BEGAN');
  });

  it('decides nothing without a quorum, and a second call takes up the undecided items', () => {
    const story = new ConsortiumStory({ members: 5 });
    const first = story.calls([accounts, { subject: 'DISSOLVE' }]);
    const [item, other] = story.begins(first) as [string, string];
    story.votes(item, 'FOR', 1, 2);
    story.votes(other, 'AGAINST', 1, 2, 3);
    expect(story.ends(item)).toEqual(['NO_QUORUM', 'REJECTED']);
    expect(story.consortium.accounts).toBeUndefined();

    const again = story.calls([], { secondCallOf: idIn(first, 'meetingId') });
    const items = story.begins(again);
    expect(items).toHaveLength(1);
    story.votes(items[0]!, 'FOR', 1);
    expect(story.ends(items[0]!)).toEqual(['PASSED']);
    expect(story.calls([], { secondCallOf: idIn(again, 'meetingId') }).refusal?.code).toBe('NO_SECOND_CALL');
    expect(story.calls([]).refusal?.code).toBe('NO_AGENDA');
  });

  it('has only one second call, unless that call is cancelled', () => {
    const story = new ConsortiumStory({ members: 5 });
    const first = story.calls([accounts]);
    story.ends(story.begins(first)[0]!);
    const callsAgain = () => story.calls([], { secondCallOf: idIn(first, 'meetingId') });
    const again = callsAgain();
    expect(callsAgain().refusal?.code).toBe('SECOND_CALL_ALREADY');
    story.does(CancelMeeting, { meetingId: idIn(again, 'meetingId') });
    expect(callsAgain().refusal).toBeUndefined();
  });

  it('needs exactly the majority that the statutes set for the subject, and names the clause', () => {
    const twoThirds = { rule: 'MAJORITY', subject: 'CHANGE_STATUTES', value: '2/3', clause: 'art. 12' } as const;
    const story = new ConsortiumStory({ members: 30, rules: rulesWith({}, twoThirds) });
    const proxies = [{ rule: 'PROXIES', value: '1', clause: 'art. 8' }] as const;
    const changes = (votesFor: number) => {
      const [item] = story.begins(story.calls([{ subject: 'CHANGE_STATUTES', rules: [...proxies] }]));
      const all = [...story.members.keys()].map((place) => place + 1);
      story.votes(item!, 'FOR', ...all.slice(0, votesFor));
      story.votes(item!, 'AGAINST', ...all.slice(votesFor));
      return story.ends(item!);
    };
    expect(changes(19)).toEqual(['REJECTED']);
    expect(changes(20)).toEqual(['PASSED']);
    expect(resultOf(story)).toMatchObject({
      electorate: 30,
      present: 30,
      votesFor: 20,
      votesAgainst: 10,
      majority: { value: '2/3', clause: 'art. 12' },
    });
    expect(story.consortium.version).toBe(2);
  });

  it('counts an abstention as present but not as a vote, and a tie as a no', () => {
    const story = new ConsortiumStory();
    const [item, other] = story.begins(story.calls([accounts, accounts]));
    story.votes(item!, 'ABSTAIN', 1);
    story.votes(item!, 'FOR', 2);
    for (const [member, choice] of [[1, 'FOR'], [2, 'AGAINST']] as const) story.votes(other!, choice, member); // prettier-ignore
    expect(story.ends(item!)).toEqual(['PASSED', 'REJECTED']);
  });

  it('gives no vote to a member that is admitted after it has begun', () => {
    const story = new ConsortiumStory({ members: 5 });
    const admitted: Motion = { subject: 'ADMIT', enterpriseId: memberId(6) };
    story.admit(memberId(6), { type: 'MemberAdmitted', data: { enterpriseId: memberId(6) } });
    story.signs(memberId(6));
    const items = story.begins(story.calls([admitted, accounts]));
    for (const item of items) story.votes(item, 'FOR', 1, 2, 3);
    expect(story.votes(items[1]!, 'AGAINST', 6)[0]!.refusal?.code).toBe('NO_VOTE');
    expect(story.ends(items[0]!)).toEqual(['PASSED', 'PASSED']);
    expect(story.owes(memberId(6))).toBe(20_000_00);
  });

  it('weighs votes by shares that are paid, where the statutes say so', () => {
    const rules = rulesWith({ VOTES_BY_SHARES: '1' });
    const story = new ConsortiumStory({ until: 'PROPOSED', rules });
    for (const [place, shares] of [10, 3, 2].entries()) story.signs(memberId(place + 1), shares);
    story.does(FoundConsortium, {});
    story.registers();
    story.pay(memberId(2), 60_000_00);
    const paid = story.pay(memberId(3), 40_000_00);
    const [item] = story.begins(story.calls([accounts]));
    expect(story.votes(item!, 'AGAINST', 1)[0]!.refusal?.code).toBe('NO_VOTE');
    story.votes(item!, 'FOR', 2);
    story.votes(item!, 'AGAINST', 3);
    expect(story.ends(item!)).toEqual(['PASSED']);
    expect(resultOf(story)).toMatchObject({ electorate: 5, votesFor: 3, votesAgainst: 2 });

    story.reverse(memberId(3), idIn(paid, 'itemId'));
    const [next] = story.begins(story.calls([accounts]));
    expect(story.votes(next!, 'FOR', 3)[0]!.refusal?.code).toBe('NO_VOTE');
  });

  it('counts the votes of a proxy holder for absent members, up to the limit on proxies', () => {
    const story = new ConsortiumStory({ members: 7 });
    const called = story.calls([accounts]);
    const proxy = (from: number, to?: number) =>
      story.tries(
        GiveProxy,
        {
          meetingId: idIn(called, 'meetingId'),
          enterpriseId: memberId(from),
          ...(to !== undefined && { holderId: memberId(to) }),
        },
        delegateOf(memberId(from)),
      ).refusal?.code;
    expect([2, 3, 4].map((from) => proxy(from, 1))).toEqual([undefined, undefined, 'TOO_MANY_PROXIES']);
    expect([proxy(4, 2), proxy(1, 5), proxy(3, 1)]).toEqual(['PROXY_HANDED_ON', 'HOLDS_PROXIES', undefined]);
    expect([proxy(5, 5), proxy(5, 9)]).toEqual(['NOT_A_SHAREHOLDER', 'NOT_A_SHAREHOLDER']);
    const [item] = story.begins(called);
    story.votes(item!, 'FOR', 1);
    story.votes(item!, 'AGAINST', 3);
    story.ends(item!);
    expect(resultOf(story)).toMatchObject({ present: 3, votesFor: 2, votesAgainst: 1 });
  });

  it('takes a proxy until it ends, and says so afterwards', () => {
    const story = new ConsortiumStory();
    const called = story.calls([accounts]);
    const proxy = { meetingId: idIn(called, 'meetingId'), enterpriseId: memberId(2), holderId: memberId(1) };
    const givesProxy = () => story.tries(GiveProxy, proxy, delegateOf(memberId(2))).refusal;
    const [item] = story.begins(called);
    expect(givesProxy()).toBeUndefined();
    story.ends(item!);
    expect(givesProxy()?.message).toContain('changed until the meeting ends');
  });

  it('excludes the member that an item is about from its votes, proxies and quorum', () => {
    const story = new ConsortiumStory();
    const called = story.calls([{ subject: 'EXCLUDE', enterpriseId: memberId(1) }]);
    const given = { meetingId: idIn(called, 'meetingId'), enterpriseId: memberId(2), holderId: memberId(1) };
    story.does(GiveProxy, given, delegateOf(memberId(2)));
    const [item] = story.begins(called);
    expect(story.votes(item!, 'AGAINST', 1)[0]!.refusal?.code).toBe('NO_VOTE');
    story.votes(item!, 'FOR', 3, 4);
    expect(story.ends(item!)).toEqual(['PASSED']);
    expect(resultOf(story)).toMatchObject({ electorate: 3, present: 2 });
    expect(story.consortium.shares.has(memberId(1))).toBe(false);
  });

  it('can have its votes counted by tellers, which another person compares with the signed list', () => {
    const story = new ConsortiumStory();
    const called = story.calls([accounts], { byTellers: true });
    const [itemId] = story.begins(called) as [string];
    expect(story.votes(itemId, 'FOR', 1)[0]!.refusal?.code).toBe('VOTED_ON_ELSEWHERE');
    const reports = (votesFor: number) =>
      story.tries(ReportVotes, { itemId, votesFor, votesAgainst: 1, abstained: 0, evidence: paper });
    expect(reports(4).refusal?.code).toBe('COUNT_TOO_HIGH');
    const reportId = idIn(reports(3), 'reportId');
    story.wait(2);
    expect(story.tries(ConfirmVotes, { reportId }, coordinator).refusal?.code).toBe('SAME_PERSON');
    // While there is no second coordinator, a treasurer could stand in.
    story.grant(secondTreasurer, 'COORDINATOR');
    expect(story.tries(ConfirmVotes, { reportId }, treasurer).refusal?.code).toBe('NOT_PERMITTED');
    story.does(RejectVotes, { reportId }, secondTreasurer);
    story.does(ConfirmVotes, { reportId: idIn(reports(2), 'reportId') }, secondTreasurer);
    expect(resultOf(story)).toMatchObject({ outcome: 'PASSED', votesFor: 2 });
    story.does(RecordMinutes, { meetingId: idIn(called, 'meetingId'), evidence: paper });
  });

  it.each<[string, Motion, string]>([
    ['without what it is about', { subject: 'EXCLUDE' }, 'WRONG_MOTION'],
    ['with more than it takes', { subject: 'DISSOLVE', amount: etb(1) }, 'WRONG_MOTION'],
    ['to exclude who is no member', { subject: 'EXCLUDE', enterpriseId: memberId(9) }, 'NOT_A_SHAREHOLDER'],
    ['to admit who never asked', { subject: 'ADMIT', enterpriseId: memberId(1) }, 'NOT_SIGNED'],
    ['to elect somebody unknown', { subject: 'ELECT', personId: officer, office: 'CHAIR' }, 'NOT_FOUND'],
    ['in another currency', { subject: 'APPROVE_ACCOUNTS', amount: { minor: 1, currency: 'XOF' } }, 'WRONG_CURRENCY'],
  ])('refuses a motion %s', (_how, motion, code) => {
    expect(new ConsortiumStory().calls([motion]).refusal?.code).toBe(code);
  });
});
