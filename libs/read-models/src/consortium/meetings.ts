// Keeps the documents of a consortium's meetings up to date. Most fields come from the consortium's state. The papers
// and the times of changes are not in the state, so they are kept from the stored document.
import { listBallotsOnItem, isCounted, calculateTurnout, type Consortium, type ConsortiumEvent } from '@jointly/domain';
import type { Documents, Recorded, RecordedOfType } from '@jointly/projections';
import { uniq } from 'es-toolkit';
import { ifSet, orThrow } from '@jointly/kernel';
import { withSealPlaces } from '../documents';
import type { MeetingDocument } from './documents';

export function storeMeeting(
  meetingId: string,
  event: Recorded<ConsortiumEvent>,
  meetings: Documents<MeetingDocument>,
  consortium: Consortium,
): void {
  const stored = meetings.get(meetingId);
  // A cancelled meeting is not in the consortium's state, so its stored document is used.
  const fromState = toMeeting(consortium, meetingId, collectSignedLists(event, stored));
  const meeting = fromState ?? orThrow(stored, 'the document of a cancelled meeting');

  const minutes = event.type === 'MinutesRecorded' ? withSealPlaces(event.data.evidence, event) : stored?.minutes;
  const movedAt = event.type === 'MeetingMoved' ? event.occurredAt : stored?.movedAt;
  const isCancelled = event.type === 'MeetingCancelled';
  meetings.put(meetingId, {
    ...meeting,
    consortiumId: consortium.consortiumId,
    minutes: minutes ?? null,
    isCancelled,
    ...ifSet({ movedAt, editedQuestion: stored?.editedQuestion, changedAgenda: findAgendaChange(event, stored) }),
    since: stored?.since ?? event.sequence,
  });

  // A second call repeats the items that had no quorum. The first meeting shows whether there is such a call.
  const firstMeetingId = meeting.secondCallOf;
  if (firstMeetingId !== undefined && (event.type === 'MeetingCalled' || isCancelled)) {
    meetings.update(firstMeetingId, { isCalledAgain: isCalledAgain(consortium, firstMeetingId) });
  }
}

/** Applies an edit of a meeting's title, or of a question on its agenda. */
export function editMeetingText(
  { data, occurredAt }: RecordedOfType<ConsortiumEvent, 'TextEdited'>,
  meetings: Documents<MeetingDocument>,
): void {
  const { partId: meetingId = '', itemId, text } = data;
  // The title of a meeting names its place too, so members are told of a new title as they are of a move.
  if (itemId === undefined) return meetings.update(meetingId, { title: text, movedAt: occurredAt });
  meetings.update(meetingId, ({ items }) => ({
    items: items.map((item) => (item.id === itemId ? { ...item, motion: { ...item.motion, text } } : item)),
    editedQuestion: { at: occurredAt, text },
  }));
}

/** Returns when the agenda last changed, and all members whose proxies have ended by a change. */
function findAgendaChange(event: Recorded<ConsortiumEvent>, stored: MeetingDocument | undefined) {
  if (event.type !== 'AgendaChanged') return stored?.changedAgenda;
  const proxies = stored?.proxies ?? [];
  const endedNow = event.data.endsProxies ? proxies.map(({ enterpriseId }) => enterpriseId) : [];
  const endedEarlier = stored?.changedAgenda?.endedProxies ?? [];
  return { at: event.occurredAt, endedProxies: uniq([...endedEarlier, ...endedNow]) };
}

/** Whether there is a second call of a meeting. A second call that was cancelled is not in the state. */
const isCalledAgain = ({ meetings }: Consortium, meetingId: string): boolean =>
  meetings.some(({ secondCallOf }) => secondCallOf === meetingId);

/** Collects the signed lists of the votes that tellers counted, by the id of the agenda's item. */
function collectSignedLists(event: Recorded<ConsortiumEvent>, stored: MeetingDocument | undefined) {
  const signedLists = new Map(stored?.items.map(({ id, signedList }) => [id, signedList]));
  if (event.type === 'VotesReported') signedLists.set(event.data.itemId, withSealPlaces(event.data.evidence, event));
  return signedLists;
}

function toMeeting(consortium: Consortium, id: string, signedLists: ReturnType<typeof collectSignedLists>) {
  const meeting = consortium.meetings.get(id);
  if (!meeting) return undefined;
  const { title, startsAt, endsAt, byTellers, secondCallOf, items, proxies, opened } = meeting;
  return {
    id,
    title,
    startsAt,
    endsAt,
    ...(byTellers && { byTellers }),
    isSecondCall: secondCallOf !== undefined,
    ...ifSet({ secondCallOf }),
    isCalledAgain: isCalledAgain(consortium, id),
    items: [...items].map(([itemId, item]) => ({
      id: itemId,
      motion: item.motion,
      result: item.result ?? null,
      reportId: isCounted(item) ? null : (item.report?.reportId ?? null),
      signedList: item.report ? (signedLists.get(itemId) ?? null) : null,
      ballots: opened ? listBallotsOnItem(consortium, meeting, item).map(toBallot) : [],
      // `standing` tells who is present. It is shown only while voting is open.
      standing: opened && !isCounted(item) ? calculateTurnout(consortium, meeting, item) : null,
    })),
    proxies: [...proxies].map(([enterpriseId, proxyId]) => ({ enterpriseId, proxyId })),
  };
}

const toBallot = ({ choice, proxyId, ...ballot }: ReturnType<typeof listBallotsOnItem>[number]) => ({
  ...ballot,
  choice: choice ?? null,
  hasVoted: choice !== undefined,
  ...ifSet({ proxyId }),
});
