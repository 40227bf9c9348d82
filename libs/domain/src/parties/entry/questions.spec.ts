import { CastBallot, type Motion } from '../../kinds/consortium';
import { approvalsIn, ConsortiumStory, coordinator, delegateOf, etb, idIn, memberId, paper } from '../../testing';
import { CorrectEntry } from './commands';

const agenda: Motion[] = [
  { subject: 'RESOLUTION', text: 'Open on Sundys?' },
  { subject: 'APPROVE_ACCOUNTS', amount: etb(80_000) },
];

/** The meeting begins in eight days, and needs a notice of seven. */
function calledMeeting(more: object = {}) {
  const story = new ConsortiumStory();
  const called = story.calls(agenda, more);
  const partId = idIn(called, 'meetingId');
  const itemId = `${partId}_01`;
  const edits = (fields: object = {}, by = coordinator) =>
    story.world.ask(CorrectEntry, { id: story.id, partId, itemId, question: 'Open on Sundays?', ...fields }, by);
  const question = () => story.consortium.meetings.get(partId)?.items.get(itemId)?.motion.text;
  return { story, called, partId, itemId, edits, question };
}

describe('The wording of a question on a meeting’s agenda', () => {
  it('is edited by one person before the notice period, and the event keeps the old words', () => {
    const { story, partId, edits, question } = calledMeeting();
    expect(edits({}, delegateOf(memberId(1))).refusal?.code).toBe('NOT_PERMITTED');
    expect(edits().events).toMatchObject([{ type: 'TextEdited', data: { formerText: 'Open on Sundys?' } }]);
    expect([question(), story.consortium.meetings.get(partId)?.title]).toEqual(['Open on Sundays?', 'General meeting']);
    expect(edits().events).toEqual([]);
  });

  it('needs a second person’s approval to change during the notice period, and that person sees both wordings', () => {
    const { story, edits, question } = calledMeeting();
    story.wait(2);
    const proposed = edits({ former: { question: 'Open on Sundays?' } });
    expect(question()).toBe('Open on Sundys?');
    story.world.approved(proposed);
    expect(question()).toBe('Open on Sundays?');
    const changes = approvalsIn(story.world)
      .at(-1)
      ?.changes.filter(({ field }) => field === 'question');
    expect(changes).toMatchObject([{ before: [{ value: 'Open on Sundys?' }], after: [{ value: 'Open on Sundays?' }] }]);
  });

  it('can be edited after the meeting has ended only for a second call of the meeting, and with approval', () => {
    const { story, called, partId, itemId, edits } = calledMeeting();
    story.begins(called);
    story.ends(itemId);
    expect(edits().refusal?.code).toBe('VOTING_BEGAN');
    const secondId = idIn(story.calls([], { secondCallOf: partId }), 'meetingId');
    expect(edits({ partId: secondId, itemId: `${secondId}_01` }).events).toMatchObject([{ type: 'ChangeProposed' }]);
  });

  it('can’t be changed once a member has voted, even by an edit that was proposed before the vote', () => {
    const { story, called, itemId, edits, question } = calledMeeting();
    story.begins(called);
    const proposed = edits();
    expect(proposed.events).toMatchObject([{ type: 'ChangeProposed' }]);
    story.votes(itemId, 'FOR', 1);
    expect(edits().refusal?.code).toBe('VOTING_BEGAN');
    expect(() => story.world.approved(proposed)).toThrow('No treasurer can approve');
    expect(question()).toBe('Open on Sundys?');
  });

  it('can’t be edited while a paper ballot awaits confirmation, or once a vote counted by tellers may have begun', () => {
    const online = calledMeeting();
    const inRoom = calledMeeting({ byTellers: true });
    for (const { story, called } of [online, inRoom]) story.begins(called);
    const ballot = { itemId: online.itemId, enterpriseId: memberId(1), choice: 'FOR', evidence: paper } as const;
    expect(online.story.tries(CastBallot, ballot, coordinator).events).toMatchObject([{ type: 'WordRecorded' }]);
    expect([online.edits().refusal?.code, inRoom.edits().refusal?.code]).toEqual(['VOTING_BEGAN', 'VOTING_BEGAN']);
  });

  it('can’t be set for a motion of a kind that has no question, or for an unknown agenda item', () => {
    const { partId, edits } = calledMeeting();
    const codes = [`${partId}_02`, `${partId}_03`].map((itemId) => edits({ itemId }).refusal?.code);
    expect(codes).toEqual(['NO_SUCH_TEXT', 'NOT_FOUND']);
  });
});
