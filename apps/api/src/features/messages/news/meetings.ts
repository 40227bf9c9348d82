// Tells shareholders what a meeting decided, that it was moved or cancelled, or that its agenda changed.
// In each piece of news, `became` names what happened. `version` is the time of a change, so each change is told once.
// A consortium's `capTable` lists the enterprises that hold its shares.
import type { MeetingDocument } from '@jointly/read-models';
import { flatMapAsync } from 'es-toolkit';
import { isRecent, startOfNews, type FindNews, type FoundNews } from '../../joint-actions/news';

/**
 * Tells shareholders that a coming meeting was cancelled, or what a meeting decided once all its items have a result.
 */
export const newsOfMeetings: FindNews = async (member, models) => {
  const meetings = await models.consortia.meetingsEndingAfter(startOfNews(models));
  const isMember = ({ enterpriseId }: { readonly enterpriseId: string }) => enterpriseId === member;
  return flatMapAsync(meetings, async (meeting): Promise<FoundNews[]> => {
    const { id: subjectId, consortiumId, title, endsAt, items, isCancelled } = meeting;
    if (isCancelled && endsAt > models.clock.now()) {
      const holdings = await models.consortia.capTable(consortiumId);
      return holdings.some(isMember) ? [{ subjectId, title, became: 'CANCELLED' }] : [];
    }
    const couldVote = items.some(({ ballots }) => ballots.some(isMember));
    const awaitsResult = items.some(({ result }) => !result);
    if (!couldVote || !isRecent(endsAt, models) || awaitsResult) return [];
    return [{ subjectId, title, became: summarizeResults(meeting) }];
  });
};

/** The outcome of a meeting whose items are all decided. `COUNTED` means that some passed and others did not. */
function summarizeResults({ items }: MeetingDocument): FoundNews['became'] {
  const passedCount = items.filter(({ result }) => result?.outcome === 'PASSED').length;
  if (passedCount === items.length) return 'PASSED';
  return passedCount === 0 ? 'REJECTED' : 'COUNTED';
}

export const newsOfEditedQuestions: FindNews = async (member, models) => {
  const meetings = await models.consortia.meetingsEndingAfter(models.clock.now());
  return flatMapAsync(meetings, async ({ id: subjectId, title, editedQuestion, ...meeting }): Promise<FoundNews[]> => {
    if (!editedQuestion || meeting.isCancelled || !isRecent(editedQuestion.at, models)) return [];
    const { at: version, text: wording } = editedQuestion;
    const holdings = await models.consortia.capTable(meeting.consortiumId);
    const isInvited = holdings.some(({ enterpriseId }) => enterpriseId === member);
    return isInvited ? [{ subjectId, title, became: 'QUESTION_EDITED', version, wording }] : [];
  });
};

export const newsOfChangedAgendas: FindNews = async (member, models) => {
  const meetings = await models.consortia.meetingsEndingAfter(models.clock.now());
  return flatMapAsync(meetings, async ({ id: subjectId, title, changedAgenda, ...meeting }): Promise<FoundNews[]> => {
    if (!changedAgenda || meeting.isCancelled || !isRecent(changedAgenda.at, models)) return [];
    const holdings = await models.consortia.capTable(meeting.consortiumId);
    if (!holdings.some(({ enterpriseId }) => enterpriseId === member)) return [];
    const hasProxy = meeting.proxies.some(({ enterpriseId }) => enterpriseId === member);
    // A change of the agenda can end a proxy. The member is told so, unless it has named a proxy again.
    const lostProxy = !hasProxy && changedAgenda.endedProxies.includes(member);
    return [{ subjectId, title, became: lostProxy ? 'PROXY_ENDED' : 'AGENDA_CHANGED', version: changedAgenda.at }];
  });
};

export const newsOfMovedMeetings: FindNews = async (member, models) => {
  const meetings = await models.consortia.meetingsEndingAfter(models.clock.now());
  return flatMapAsync(meetings, async ({ id: subjectId, title, movedAt, ...meeting }): Promise<FoundNews[]> => {
    if (!movedAt || meeting.isCancelled || !isRecent(movedAt, models)) return [];
    const holdings = await models.consortia.capTable(meeting.consortiumId);
    const isInvited = holdings.some(({ enterpriseId }) => enterpriseId === member);
    return isInvited ? [{ subjectId, title, became: 'MEETING_MOVED', version: movedAt, at: meeting.startsAt }] : [];
  });
};
