import { orThrow, type Deadline, type Instant } from '@jointly/kernel';
import { requireExisting } from '../../framework/existing';
import type { ConsortiumEvent } from './events';
import { abandonedEvent, sharesRedeemedEvent } from './rules/decisions';
import { countVotes } from './rules/members';
import { voteEndedEvents } from './rules/votes';
import type { Consortium, ConsortiumState, Meeting } from './state/consortium';

/** A deadline with the events that are recorded when it passes. */
interface DeadlineWithEvents extends Deadline {
  readonly passed: (now: Instant) => ConsortiumEvent[];
}

/**
 * Everything that happens at a fixed time without a command: a meeting begins, its votes are counted, a member leaves,
 * a budget ends, or the time to register ends.
 */
function listDeadlines(consortium: Consortium): DeadlineWithEvents[] {
  const { consortiumId, status, enterpriseId, registrationDueAt, meetings, leaving, budget } = consortium;
  if (status === 'DISSOLVED' || status === 'ABANDONED') return [];
  const deadlines: DeadlineWithEvents[] = [];
  const isRegistered = enterpriseId !== undefined;
  if (!isRegistered)
    deadlines.push({ name: 'registration', due: registrationDueAt, passed: () => [abandonedEvent(consortium)] });
  if (budget)
    deadlines.push({
      name: 'budget',
      due: budget.endsAt,
      passed: () => [{ type: 'BudgetEnded', data: { consortiumId } }],
    });
  for (const [meetingId, meeting] of meetings) deadlines.push(...listMeetingDeadlines(consortium, meetingId, meeting));
  for (const [memberId, leavesAt] of leaving) {
    deadlines.push({
      name: `leaving:${memberId}`,
      due: leavesAt,
      passed: (now) => [sharesRedeemedEvent(consortium, memberId, 'LEFT', now)],
    });
  }
  return deadlines;
}

/** A meeting first waits for its beginning, and then for the count of each undecided item. */
function listMeetingDeadlines(consortium: Consortium, meetingId: string, meeting: Meeting): DeadlineWithEvents[] {
  const { opened, startsAt, endsAt, byTellers, items } = meeting;
  if (!opened) return [{ name: meetingId, due: startsAt, passed: () => [meetingOpenedEvent(consortium, meetingId)] }];
  // Votes that tellers count in the room are decided when their count is confirmed, not at a fixed time.
  if (byTellers) return [];
  const undecidedItems = [...items].filter(([, { result }]) => !result);
  return undecidedItems.map(([itemId]) => ({
    name: itemId,
    due: endsAt,
    passed: (now) => voteEndedEvents(consortium, meetingId, itemId, now),
  }));
}

const meetingOpenedEvent = (consortium: Consortium, meetingId: string): ConsortiumEvent => {
  const { consortiumId, shares } = consortium;
  const electorate = [...shares.keys()].map((id) => ({ enterpriseId: id, votes: countVotes(consortium, id) }));
  return { type: 'MeetingOpened', data: { consortiumId, meetingId, electorate } };
};

export const consortiumDeadlines = (state: ConsortiumState): readonly Deadline[] =>
  state.status === 'ABSENT' ? [] : listDeadlines(state).map(({ name, due }) => ({ name, due }));

export const passConsortiumDeadline = (
  state: ConsortiumState,
  { name }: Deadline,
  now: Instant,
): readonly ConsortiumEvent[] => {
  const deadline = listDeadlines(requireExisting(state)).find((candidate) => candidate.name === name);
  return orThrow(deadline, 'the deadline that has passed').passed(now);
};
