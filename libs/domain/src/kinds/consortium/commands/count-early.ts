// A vote can be counted before its end, if it was called on that condition and all members have voted.
import { accept, described } from '@jointly/kernel';
import { isNotClusterAgent } from '../../../authority';
import { getOrThrow } from '../../../framework/get-or-throw';
import { noSuch } from '../../../framework/refusals';
import { idSchema } from '../../../framework/schemas';
import { refusal } from '../refusals';
import { isReadyToCount } from '../rules/early-count';
import { countInOrder, isCounted } from '../rules/votes';
import { consortiumCommand, isOfficerOrCoordinator, type ConsortiumRule } from './consortium-command';
import type { OnMeeting } from './meeting-rules';

const canBeCounted: ConsortiumRule<OnMeeting> = (consortium, { data }) => {
  const meeting = consortium.meetings.get(data.meetingId);
  if (!meeting) return noSuch('meeting', 'meetingId');
  if (!meeting.opened || meeting.items.some(isCounted)) return refusal('NOT_VOTED_ON', { field: 'meetingId' });
  return isReadyToCount(consortium, meeting) ? undefined : refusal('VOTING_GOES_ON');
};

/** A paper that waits can change a member's vote, and could not be confirmed after the count. */
const noPaperWaits: ConsortiumRule<OnMeeting> = ({ meetings, words: papers }, { data: { meetingId } }) => {
  const { items } = getOrThrow(meetings, meetingId);
  const isWaiting = papers.some(({ said }) => said['meetingId'] === meetingId || items.has(said['itemId'] as string));
  return isWaiting ? refusal('PAPER_VOTES_WAIT') : undefined;
};

export const CountVotes = consortiumCommand({
  type: 'CountVotes',
  description:
    'An officer or a coordinator ends a meeting at which all members have voted, if it was called with `canEndEarly`. The ballots are counted at once. One person is enough: only the members’ votes decide.',
  fields: { meetingId: described(idSchema, 'The meeting, by the id that it got when it was called.') },
  allowed: [isNotClusterAgent],
  rules: [isOfficerOrCoordinator, canBeCounted, noPaperWaits],
  decide: ({ data, now }, consortium) => {
    const { items } = getOrThrow(consortium.meetings, data.meetingId);
    const counts = countInOrder(consortium, data.meetingId, items.keys(), now);
    return accept({ type: 'VotingEnded', data: { ...data, endsAt: now } }, ...counts);
  },
});
