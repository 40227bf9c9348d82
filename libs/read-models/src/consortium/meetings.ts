// Keeps the documents of a consortium's meetings up to date. Most fields come from the consortium's state. The papers
// and the times of changes are not in the state, so they are kept from the stored document.
import {
  listBallotsOnItem,
  isCounted,
  isReadyToCount,
  calculateTurnout,
  type Consortium,
  type ConsortiumEvent,
} from '@jointly/domain';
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
  const storedMeeting = meetings.get(meetingId);
  // A cancelled meeting is not in the consortium's state, so its stored document is used.
  const fromState = toMeeting(consortium, meetingId, collectSignedLists(event, storedMeeting));
  const meeting = fromState ?? orThrow(storedMeeting, 'the document of a cancelled meeting');

  const minutes =
    event.type === 'MinutesRecorded' ? withSealPlaces(event.data.evidence, event) : storedMeeting?.minutes;
  const movedAt = event.type === 'MeetingMoved' ? event.occurredAt : storedMeeting?.movedAt;
  const isCancelled = event.type === 'MeetingCancelled';
  meetings.put(meetingId, {
    ...meeting,
    consortiumId: consortium.consortiumId,
    minutes: minutes ?? null,
    isCancelled,
    ...ifSet({
      movedAt,
      isCountedEarly: event.type === 'VotingEnded' || storedMeeting?.isCountedEarly,
      editedQuestion: storedMeeting?.editedQuestion,
      changedAgenda: findAgendaChange(event, storedMeeting),
    }),
    since: storedMeeting?.since ?? event.sequence,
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
  const isTitleEdit = itemId === undefined;
  if (isTitleEdit) return meetings.update(meetingId, { title: text, movedAt: occurredAt });
  meetings.update(meetingId, ({ items }) => ({
    items: items.map((item) => (item.id === itemId ? { ...item, motion: { ...item.motion, text } } : item)),
    editedQuestion: { at: occurredAt, text },
  }));
}

/** Returns when the agenda last changed, and all members whose proxies have ended by a change. */
function findAgendaChange(event: Recorded<ConsortiumEvent>, storedMeeting: MeetingDocument | undefined) {
  if (event.type !== 'AgendaChanged') return storedMeeting?.changedAgenda;
  const proxies = storedMeeting?.proxies ?? [];
  const newlyEndedProxies = event.data.endsProxies ? proxies.map(({ enterpriseId }) => enterpriseId) : [];
  const earlierEndedProxies = storedMeeting?.changedAgenda?.endedProxies ?? [];
  return { at: event.occurredAt, endedProxies: uniq([...earlierEndedProxies, ...newlyEndedProxies]) };
}

/** Whether there is a second call of a meeting. A second call that was cancelled is not in the state. */
const isCalledAgain = ({ meetings }: Consortium, meetingId: string): boolean =>
  meetings.some(({ secondCallOf }) => secondCallOf === meetingId);

/** Collects the signed lists of the votes that tellers counted, by the id of the agenda's item. */
function collectSignedLists(event: Recorded<ConsortiumEvent>, storedMeeting: MeetingDocument | undefined) {
  const signedLists = new Map(storedMeeting?.items.map(({ id, signedList }) => [id, signedList]));
  if (event.type === 'VotesReported') signedLists.set(event.data.itemId, withSealPlaces(event.data.evidence, event));
  return signedLists;
}

/** Builds the fields of a meeting that come from the consortium's state. Returns undefined for a cancelled meeting. */
function toMeeting(consortium: Consortium, id: string, signedLists: ReturnType<typeof collectSignedLists>) {
  const meeting = consortium.meetings.get(id);
  if (!meeting) return undefined;
  const { title, startsAt, endsAt, byTellers, canEndEarly, secondCallOf, items, proxies, opened } = meeting;
  return {
    id,
    title,
    startsAt,
    endsAt,
    ...(byTellers && { byTellers }),
    ...(canEndEarly && { canEndEarly, isReadyToCount: isReadyToCount(consortium, meeting) }),
    isSecondCall: secondCallOf !== undefined,
    ...ifSet({ secondCallOf }),
    isCalledAgain: isCalledAgain(consortium, id),
    items: [...items].map(([itemId, item]) => {
      const isVotingOpen = opened && !isCounted(item);
      // A report is the tellers' count. It waits for another person's confirmation until the item is counted.
      const waitingReport = isCounted(item) ? undefined : item.report;
      return {
        id: itemId,
        motion: item.motion,
        result: item.result ?? null,
        reportId: waitingReport?.reportId ?? null,
        signedList: item.report ? (signedLists.get(itemId) ?? null) : null,
        ballots: opened ? listBallotsOnItem(consortium, meeting, item).map(toBallot) : [],
        // `standing` tells who is present.
        standing: isVotingOpen ? calculateTurnout(consortium, meeting, item) : null,
      };
    }),
    proxies: [...proxies].map(([enterpriseId, proxyId]) => ({ enterpriseId, proxyId })),
  };
}

const toBallot = ({ choice, proxyId, ...ballot }: ReturnType<typeof listBallotsOnItem>[number]) => ({
  ...ballot,
  choice: choice ?? null,
  hasVoted: choice !== undefined,
  ...ifSet({ proxyId }),
});
