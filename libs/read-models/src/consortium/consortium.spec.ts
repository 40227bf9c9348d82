import { CancelMeeting, ConfirmVotes, GiveProxy, RecordMinutes, ReportVotes } from '@jointly/domain';
import {
  ConsortiumStory,
  delegateOf,
  etb,
  idIn,
  memberId,
  paper,
  secondTreasurer,
  theCompany,
  treasurer,
} from '@jointly/domain/testing';
import { later, type PersonId } from '@jointly/kernel';
import { lookAt } from '../testing/look-at';

const page = { first: 10 };

describe('The read model of a consortium', () => {
  it('shows its statutes, its officers and its phase', async () => {
    const story = new ConsortiumStory({ rulePackId: 'ethiopia_plc' }).elects();
    story.signs(memberId(1), 2);
    const [shown] = await lookAt(story, ({ consortia }) => consortia.consortiaById([story.id]));
    expect(shown).toMatchObject({
      title: 'REOP plc',
      phase: 'ACTIVE',
      enterpriseId: theCompany,
      members: 4,
      shares: 4,
      statutesVersion: 1,
      officers: [{ office: 'CHAIR' }],
      signatures: [{ enterpriseId: memberId(1), shares: 2 }],
    });
    expect(shown!.law).toContainEqual({ rule: 'MOST_MEMBERS', value: '50', clause: 'art. 510(2)' });
  });

  it('tells who held how many shares at any time', async () => {
    const story = new ConsortiumStory();
    const before = story.world.now;
    story.decides({ subject: 'EXCLUDE', enterpriseId: memberId(1) });
    const tables = await lookAt(story, async ({ consortia }) => [
      await consortia.capTable(story.id, later(before, -1)),
      await consortia.capTable(story.id, before),
      await consortia.capTable(story.id),
    ]);
    expect(tables.map(({ length }) => length)).toEqual([0, 4, 3]);
    const memberships = await lookAt(story, ({ consortia }) => consortia.memberships(story.id));
    expect(memberships.get(memberId(1))).toEqual([{ start: before, end: expect.any(String) }]);
    expect(memberships.get(memberId(2))).toEqual([{ start: before, end: null }]);
  });

  it('explains how each vote went, the latest meeting first', async () => {
    const story = new ConsortiumStory();
    story.decides({ subject: 'APPROVE_ACCOUNTS', amount: etb(80_000) });
    const called = story.calls([{ subject: 'DISSOLVE' }], { byTellers: true });
    const [itemId] = story.begins(called) as [string];
    story.does(ReportVotes, { itemId, votesFor: 1, votesAgainst: 2, abstained: 0, evidence: paper });
    story.does(RecordMinutes, { meetingId: idIn(called, 'meetingId'), evidence: paper });
    const { entries, hasNextPage } = await lookAt(story, ({ consortia }) => consortia.meetings(story.id, page));
    expect(hasNextPage).toBe(false);
    expect(entries).toMatchObject([
      {
        items: [{ result: null, reportId: expect.any(String), signedList: { sha256: paper.sha256 } }],
        minutes: { sha256: paper.sha256 },
      },
      {
        items: [
          { signedList: null, result: { outcome: 'PASSED', present: 4, quorum: { value: '1/2', clause: 'art. 5' } } },
        ],
        minutes: null,
      },
    ]);
    const waiting = await lookAt(story, ({ proposals }) => proposals.open({ first: 10 }));
    expect(waiting.entries).toMatchObject([{ kind: 'VOTE_COUNT' }]);
  });

  it('shows no election result while the votes for one of two candidates are still uncounted', async () => {
    const story = new ConsortiumStory().knows(treasurer).knows(secondTreasurer);
    story.grant(secondTreasurer, 'COORDINATOR');
    const stands = (personId: PersonId) => ({ subject: 'ELECT', personId, office: 'CHAIR' }) as const;
    const called = story.calls([treasurer, secondTreasurer].map(stands), { byTellers: true });
    const count = { itemId: story.begins(called)[0]!, votesFor: 3, votesAgainst: 0, abstained: 0, evidence: paper };
    story.does(ConfirmVotes, { reportId: idIn(story.does(ReportVotes, count), 'reportId') }, secondTreasurer);
    const { entries } = await lookAt(story, ({ consortia }) => consortia.meetings(story.id, page));
    const open = { result: null, reportId: null };
    expect(entries[0]!.items).toMatchObject([
      { ...open, standing: null },
      { ...open, standing: { present: 0 } },
    ]);
    expect((await lookAt(story, ({ proposals }) => proposals.open(page))).entries).toEqual([]);
  });

  it('says whether a meeting was called a second time, unless that call was cancelled', async () => {
    const story = new ConsortiumStory();
    const first = story.calls([{ subject: 'DISSOLVE' }]);
    story.ends(story.begins(first)[0]!);
    const isCalledAgain = async () => {
      const { entries } = await lookAt(story, ({ consortia }) => consortia.meetings(story.id, page));
      return entries.at(-1)!.isCalledAgain;
    };
    expect(await isCalledAgain()).toBe(false);
    const again = story.calls([], { secondCallOf: idIn(first, 'meetingId') });
    expect(await isCalledAgain()).toBe(true);
    story.does(CancelMeeting, { meetingId: idIn(again, 'meetingId') });
    expect(await isCalledAgain()).toBe(false);
  });

  it('lists the proxies of a meeting before it begins, and drops a withdrawn one', async () => {
    const story = new ConsortiumStory();
    const meetingId = idIn(story.calls([{ subject: 'DISSOLVE' }]), 'meetingId');
    const proxies = async () =>
      (await lookAt(story, ({ consortia }) => consortia.meetings(story.id, page))).entries[0]!.proxies;
    const enterpriseId = memberId(1);
    const holderId = memberId(2);
    story.does(GiveProxy, { meetingId, enterpriseId, holderId }, delegateOf(enterpriseId));
    expect(await proxies()).toEqual([{ enterpriseId, proxyId: holderId }]);
    story.does(GiveProxy, { meetingId, enterpriseId }, delegateOf(enterpriseId));
    expect(await proxies()).toEqual([]);
  });
});

it('The list of consortium laws gives the article, source and validity beside each legal figure', async () => {
  const story = new ConsortiumStory({ until: 'PROPOSED' });
  const packs = await lookAt(story, ({ consortia }) => consortia.rulePacks());
  const rules = packs.flatMap((pack) => pack.rules);
  expect(rules.length).toBeGreaterThan(10);
  for (const { clause, source, startsAt } of rules) expect([clause, source, startsAt]).not.toContain('');
});
