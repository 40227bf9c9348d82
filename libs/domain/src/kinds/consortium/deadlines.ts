import type { Deadline, Instant } from '@jointly/kernel';
import { requireExisting } from '../../framework/existing';
import type { ConsortiumEvent } from './events';
import { abandonedEvent, sharesRedeemedEvent } from './rules/decisions';
import { countVotes } from './rules/members';
import { voteEnded } from './rules/votes';
import type { Consortium, ConsortiumState } from './state/consortium';

/** A deadline with the events that are recorded when it passes. */
interface Due extends Deadline {
  readonly passed: (now: Instant) => ConsortiumEvent[];
}

/**
 * Everything that happens at a fixed time without a command: a meeting begins, its votes are counted, a member leaves,
 * a budget ends, or the time to register ends.
 */
function listDeadlines(consortium: Consortium): Due[] {
  const { consortiumId, status, enterpriseId, registrationDueAt, meetings, leaving, budget } = consortium;
  if (status === 'DISSOLVED' || status === 'ABANDONED') return [];
  const registration = { name: 'registration', due: registrationDueAt, passed: () => [abandonedEvent(consortium)] };
  const budgetEnded: ConsortiumEvent = { type: 'BudgetEnded', data: { consortiumId } };
  return [
    ...(enterpriseId === undefined ? [registration] : []),
    ...(budget ? [{ name: 'budget', due: budget.endsAt, passed: () => [budgetEnded] }] : []),
    ...[...meetings].flatMap(([meetingId, { opened, startsAt, endsAt, byTellers, items }]): Due[] => {
      if (!opened)
        return [{ name: meetingId, due: startsAt, passed: () => [meetingOpenedEvent(consortium, meetingId)] }];
      // Votes that tellers count in the room are decided when their count is confirmed, not at a fixed time.
      const undecidedItems = byTellers ? [] : [...items].filter(([, { result }]) => !result);
      return undecidedItems.map(([itemId]) => ({
        name: itemId,
        due: endsAt,
        passed: (now) => voteEnded(consortium, meetingId, itemId, now),
      }));
    }),
    ...[...leaving].map(([id, leavesAt]) => ({
      name: `leaving:${id}`,
      due: leavesAt,
      passed: (now: Instant) => [sharesRedeemedEvent(consortium, id, 'LEFT', now)],
    })),
  ];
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
): readonly ConsortiumEvent[] =>
  listDeadlines(requireExisting(state))
    .find((due) => due.name === name)!
    .passed(now);
