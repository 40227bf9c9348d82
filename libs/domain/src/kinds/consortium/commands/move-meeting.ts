import { isEqual, pick } from 'es-toolkit';
import { accept, described, optional, type Instant } from '@jointly/kernel';
import { isNotClusterAgent, type AssociationLookups } from '../../../authority';
import { requireExisting } from '../../../framework/existing';
import { getOrThrow } from '../../../framework/get-or-throw';
import { idSchema, nameSchema } from '../../../framework/schemas';
import { localTime } from '../../../parts/time-zone';
import { calledFields } from '../events';
import { consortiumCommand, isOfficerOrCoordinator, type ConsortiumRule } from './consortium-command';
import { endsAfterItBegins, hasNotBegun, isTimely, type OnMeeting, type Times } from './meeting-rules';

/**
 * Checks the new times of a meeting. A later time on the same day needs no new notice. Another day, or an earlier
 * beginning or end, needs the whole notice period again.
 */
const keepsItsNotice: ConsortiumRule<OnMeeting & Times, AssociationLookups> = (consortium, command, known) => {
  const { startsAt: announcedStart, endsAt: announcedEnd } = getOrThrow(consortium.meetings, command.data.meetingId);
  const { timeZone } = requireExisting(known.association.state);
  const toLocalDate = (instant: Instant) => localTime(instant, timeZone).toPlainDate();
  const { startsAt, endsAt } = command.data;
  const isNotEarlier = startsAt >= announcedStart && endsAt >= announcedEnd;
  const isCoveredByNotice = isNotEarlier && toLocalDate(startsAt).equals(toLocalDate(announcedStart));
  return isCoveredByNotice ? endsAfterItBegins(consortium, command, known) : isTimely(consortium, command, known);
};

export const MoveMeeting = consortiumCommand({
  type: 'MoveMeeting',
  description:
    'An officer or a coordinator gives a meeting another time or place before it begins. Its agenda and the proxies stay. Another day needs the whole notice period. One person is enough: only the members’ votes decide.',
  fields: {
    meetingId: described(idSchema, 'The meeting, by the id that it got when it was called.'),
    title: optional(nameSchema, 'The kind of the meeting, and its location. Absent if they stay.'),
    startsAt: calledFields.startsAt,
    endsAt: calledFields.endsAt,
  },
  allowed: [isNotClusterAgent],
  rules: [isOfficerOrCoordinator, hasNotBegun, keepsItsNotice],
  decide: ({ data }, { meetings }) => {
    const currentDetails = pick(getOrThrow(meetings, data.meetingId), ['title', 'startsAt', 'endsAt']);
    const newDetails = { ...currentDetails, ...data };
    const isUnchanged = isEqual(pick(newDetails, ['title', 'startsAt', 'endsAt']), currentDetails);
    return isUnchanged ? accept() : accept({ type: 'MeetingMoved', data: newDetails });
  },
});
