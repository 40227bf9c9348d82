// When a meeting can be called, moved and cancelled.
import type { Instant } from '@jointly/kernel';
import type { AssociationLookups } from '../../../authority';
import { requireExisting } from '../../../framework/existing';
import { noSuch } from '../../../framework/refusals';
import { calendarLater } from '../../../parts/time-zone';
import { refusal } from '../refusals';
import type { Consortium } from '../state/consortium';
import { requireStatutesRule, ruleValue } from '../state/statutes';
import type { ConsortiumRule } from './consortium-command';

export interface Times {
  readonly startsAt: Instant;
  readonly endsAt: Instant;
}

export const endsAfterItBegins: ConsortiumRule<Times> = (_consortium, { data }) =>
  data.endsAt > data.startsAt ? undefined : refusal('DEADLINES_OUT_OF_ORDER', { field: 'endsAt' });

/**
 * Checks whether a meeting at `startsAt` gives members the notice that the statutes require. Returns the required days
 * and their clause if it does not, and undefined if it does.
 */
export function findMissedNotice(consortium: Consortium, startsAt: Instant, now: Instant, known: AssociationLookups) {
  const noticeRule = requireStatutesRule(consortium, 'NOTICE_DAYS');
  const { timeZone } = requireExisting(known.association.state);
  const isMissed = startsAt < calendarLater(now, { days: ruleValue(noticeRule) }, timeZone);
  return isMissed ? { days: noticeRule.value, clause: noticeRule.clause } : undefined;
}

export const isTimely: ConsortiumRule<Times, AssociationLookups> = (consortium, command, known) => {
  const missedNotice = findMissedNotice(consortium, command.data.startsAt, command.now, known);
  return missedNotice ? refusal('SHORT_NOTICE', missedNotice) : endsAfterItBegins(consortium, command, known);
};

export interface OnMeeting {
  readonly meetingId: string;
}

export const hasNotBegun: ConsortiumRule<OnMeeting> = ({ meetings }, { data }) => {
  const meeting = meetings.get(data.meetingId);
  if (!meeting) return noSuch('meeting', 'meetingId');
  return meeting.opened ? refusal('MEETING_BEGAN') : undefined;
};
