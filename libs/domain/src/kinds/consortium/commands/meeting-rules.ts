// When a meeting can be called, moved and cancelled.
import type { Instant } from '@jointly/kernel';
import type { AssociationLookups } from '../../../authority';
import { requireExisting } from '../../../framework/existing';
import { noSuch } from '../../../framework/refusals';
import { calendarLater } from '../../../parts/time-zone';
import { refusal } from '../refusals';
import { neededRule, ruleValue } from '../state/statutes';
import type { ConsortiumRule } from './consortium-command';

export interface Times {
  readonly startsAt: Instant;
  readonly endsAt: Instant;
}

export const endsAfterItBegins: ConsortiumRule<Times> = (_consortium, { data }) =>
  data.endsAt > data.startsAt ? undefined : refusal('DEADLINES_OUT_OF_ORDER', { field: 'endsAt' });

export const isTimely: ConsortiumRule<Times, AssociationLookups> = (consortium, command, known) => {
  const { data, now } = command;
  const notice = neededRule(consortium, 'NOTICE_DAYS');
  const { timeZone } = requireExisting(known.association.state);
  if (data.startsAt < calendarLater(now, { days: ruleValue(notice) }, timeZone))
    return refusal('SHORT_NOTICE', { days: notice.value, clause: notice.clause });
  return endsAfterItBegins(consortium, command, known);
};

export interface OnMeeting {
  readonly meetingId: string;
}

export const hasNotBegun: ConsortiumRule<OnMeeting> = ({ meetings }, { data }) => {
  const meeting = meetings.get(data.meetingId);
  if (!meeting) return noSuch('meeting', 'meetingId');
  return meeting.opened ? refusal('MEETING_BEGAN') : undefined;
};
