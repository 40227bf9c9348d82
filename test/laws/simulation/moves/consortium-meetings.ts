import * as domain from '@jointly/domain';
import { memberId, paper, testAssociation } from '@jointly/domain/testing';
import { members } from '../founding';
import { created, type Play } from '../play';
import type { Detours } from './course';

export const consortiumOf = ({ world }: Play, consortiumId: string): domain.Consortium =>
  world.state(domain.consortiumStream(testAssociation, consortiumId));

const question: domain.Motion = { subject: 'RESOLUTION', text: 'Shall we open on Sundays?' };

/** The meeting begins in two days, and takes three hours. */
function call(play: Play, consortiumId: string, agenda: domain.Motion[], byTellers = false) {
  const times = { startsAt: play.inDays(2), endsAt: play.inDays(2.125) };
  const called = play.officer(domain.CallMeeting, {
    consortiumId,
    title: 'Meeting',
    ...times,
    agenda,
    ...(byTellers ? { byTellers } : { canEndEarly: true }),
  });
  const meetingId = created(called, 'meetingId');
  return { meetingId, itemIds: [...(consortiumOf(play, consortiumId).meetings.get(meetingId)?.items.keys() ?? [])] };
}

/** Nearly all members vote for these motions. */
export function resolve(play: Play, consortiumId: string, ...agenda: domain.Motion[]): void {
  const { itemIds } = call(play, consortiumId, agenda);
  play.wait(2);
  for (const enterpriseId of members.filter(() => !play.dice.oneIn(8)))
    for (const itemId of itemIds) play.member(domain.CastBallot, { consortiumId, enterpriseId, itemId, choice: 'FOR' });
  play.wait(0.125);
}

export const meetingDetours: Detours = {
  'a meeting is moved, and then called off': (play, consortiumId) => {
    const { meetingId } = call(play, consortiumId, [question]);
    play.member(domain.GiveProxy, { consortiumId, meetingId, enterpriseId: memberId(1), holderId: memberId(3) });
    play.officer(domain.MoveMeeting, { consortiumId, meetingId, startsAt: play.inDays(3), endsAt: play.inDays(3.125) });
    play.officer(domain.CancelMeeting, { consortiumId, meetingId });
  },
  'an agenda is corrected before the meeting': (play, consortiumId) => {
    const { meetingId, itemIds } = call(play, consortiumId, [question]);
    const asking = (text: string) => ({ ...question, text });
    play.member(domain.GiveProxy, { consortiumId, meetingId, enterpriseId: memberId(1), holderId: memberId(3) });
    play.officer(domain.AddAgendaItems, { consortiumId, meetingId, agenda: [asking('Shall we paint the hall?')] });
    for (const itemId of itemIds.slice(0, 1)) {
      play.officer(domain.CorrectAgendaItem, { consortiumId, itemId, motion: asking('Shall we open on Saturdays?') });
      play.officer(domain.WithdrawAgendaItem, { consortiumId, itemId });
    }
    play.officer(domain.CancelMeeting, { consortiumId, meetingId });
  },
  'all vote at once, and the votes are counted early': (play, consortiumId) => {
    const { meetingId, itemIds } = call(play, consortiumId, [question]);
    play.wait(2);
    for (const enterpriseId of consortiumOf(play, consortiumId).shares.keys())
      for (const itemId of itemIds)
        play.member(domain.CastBallot, { consortiumId, enterpriseId, itemId, choice: 'FOR' });
    play.officer(domain.CountVotes, { consortiumId, meetingId });
  },
  'tellers count the votes': (play, consortiumId) => {
    const { meetingId, itemIds } = call(play, consortiumId, [question], true);
    const count = { votesFor: 2, votesAgainst: 0, abstained: 0, evidence: paper };
    play.wait(2);
    for (const itemId of itemIds) play.officer(domain.ReportVotes, { consortiumId, itemId, ...count });
    play.wait(0.125);
    play.officer(domain.RecordMinutes, { consortiumId, meetingId, evidence: paper });
  },
};
