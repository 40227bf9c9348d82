import { days, later } from '@jointly/kernel';
import { ConsortiumStory, delegateOf, etb, idIn, memberId, officer, paper, treasurer } from '../../testing';
import * as consortia from '.';
import type { Motion } from '.';

const question: Motion = { subject: 'RESOLUTION', text: 'Open on Sundays?' };
const spending = (amount: number): Motion => ({
  subject: 'SPEND',
  amount: etb(amount),
  purpose: 'Stand',
  payee: 'Fair',
});
const candidate = (personId: typeof officer): Motion => ({ subject: 'ELECT', office: 'CHAIR', personId });

/** The meeting begins in eight days, and needs seven days' notice. The first member has given a proxy. */
function called(agenda: readonly Motion[] = [spending(5_000), question]) {
  const story = new ConsortiumStory().knows(officer).knows(treasurer);
  const call = story.calls(agenda);
  const meetingId = idIn(call, 'meetingId');
  const itemId = `${meetingId}_01`;
  story.does(
    consortia.GiveProxy,
    { meetingId, enterpriseId: memberId(1), holderId: memberId(2) },
    delegateOf(memberId(1)),
  );
  const meeting = () => story.consortium.meetings.get(meetingId);
  return {
    ...{ story, call, meetingId, itemId, meeting },
    motions: () => [...(meeting()?.items.values() ?? [])].map(({ motion }) => motion),
    corrects: (motion: Motion) => story.tries(consortia.CorrectAgendaItem, { itemId, motion }).refusal?.code,
    withdraws: (id = itemId) => story.tries(consortia.WithdrawAgendaItem, { itemId: id }).refusal?.code,
    adds: (...more: Motion[]) => story.tries(consortia.AddAgendaItems, { meetingId, agenda: more }).refusal?.code,
  };
}

it('Lowering a motion’s amount or withdrawing an agenda item needs no notice period, and keeps the proxies', () => {
  const { story, meetingId, meeting, motions, corrects, withdraws } = called();
  story.wait(6);
  expect([corrects(spending(500)), withdraws(`${meetingId}_02`)]).toEqual([undefined, undefined]);
  expect([motions(), meeting()?.proxies.size]).toEqual([[spending(500)], 1]);
  expect(withdraws()).toBe('LAST_AGENDA_ITEM');
});

type Change = (meeting: ReturnType<typeof called>) => string | undefined;

describe.each<[string, Motion[], Change]>([
  ['A higher amount', [spending(500)], ({ corrects }) => corrects(spending(501))],
  ['Another payee', [spending(500)], ({ corrects }) => corrects({ ...spending(5), payee: 'Mill' })],
  ['Another candidate', [candidate(officer)], ({ corrects }) => corrects(candidate(treasurer))],
  ['Withdrawing a rival', [candidate(officer), candidate(treasurer)], ({ withdraws }) => withdraws()],
  ['A new item', [question], ({ adds }) => adds(spending(5))],
  [
    'Lowering the net assets',
    [{ subject: 'APPROVE_ACCOUNTS', amount: etb(500) }],
    ({ corrects }) => corrects({ subject: 'APPROVE_ACCOUNTS', amount: etb(5) }),
  ],
])('%s', (_title, agenda, change) => {
  it('cancels the proxies that were given for the meeting, including those on paper', () => {
    const held = called(agenda);
    const proxy = { meetingId: held.meetingId, enterpriseId: memberId(3), holderId: memberId(4), evidence: paper };
    held.story.does(consortia.GiveProxy, proxy);
    expect([change(held), held.meeting()?.proxies.size, held.story.consortium.words.size]).toEqual([undefined, 0, 0]);
  });

  it('is refused without the full notice period, unless the meeting is moved to a later day', () => {
    const held = called(agenda);
    const startsAt = later(held.story.wait(2).world.now, days(8));
    expect(change(held)).toBe('AGENDA_NEEDS_NOTICE');
    held.story.does(consortia.MoveMeeting, { meetingId: held.meetingId, startsAt, endsAt: later(startsAt, days(1)) });
    expect(change(held)).toBeUndefined();
  });
});

it('An agenda can’t be changed once the meeting has begun', () => {
  const { story, call, corrects, withdraws, adds } = called();
  story.begins(call);
  expect([corrects(spending(5)), withdraws(), adds(spending(5))]).toEqual(Array(3).fill('MEETING_BEGAN'));
});

it('No agenda item can be added to the second call of a meeting', () => {
  const { story, meetingId: secondCallOf } = called();
  const meetingId = idIn(story.wait(9).calls([], { secondCallOf }), 'meetingId');
  expect(story.tries(consortia.AddAgendaItems, { meetingId, agenda: [spending(5)] }).refusal?.code).toBe(
    'SECOND_CALL_STAYS',
  );
});

it('A new motion is checked like one of the original agenda, and can’t be listed twice', () => {
  const { corrects, adds } = called();
  const codes = [corrects(spending(0)), adds(question), adds({ subject: 'APPROVE_EXCESS', amount: etb(1) })];
  expect(codes).toEqual(['AMOUNT_NOT_POSITIVE', 'ON_AGENDA_ALREADY', 'EXCESS_ITEM_STAYS']);
});

it('The accounts can’t be taken off a meeting’s agenda while a payout on that agenda depends on them', () => {
  const { withdraws } = called([
    { subject: 'APPROVE_ACCOUNTS', amount: etb(200_000) },
    { subject: 'PAY_OUT', amount: etb(100) },
  ]);
  expect(withdraws()).toBe('ABOVE_SURPLUS');
});

it('A member can’t change the agenda', () => {
  const { story, itemId } = called();
  expect(story.tries(consortia.WithdrawAgendaItem, { itemId }, delegateOf(memberId(1))).refusal).toBeDefined();
});
