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

/** Returns the notice period with its clause if fewer days are left until `startsAt`. */
export function findMissedNotice(consortium: Consortium, startsAt: Instant, now: Instant, known: AssociationLookups) {
  const notice = requireStatutesRule(consortium, 'NOTICE_DAYS');
  const { timeZone } = requireExisting(known.association.state);
  const isMissed = startsAt < calendarLater(now, { days: ruleValue(notice) }, timeZone);
  return isMissed ? { days: notice.value, clause: notice.clause } : undefined;
}

export const isTimely: ConsortiumRule<Times, AssociationLookups> = (consortium, command, known) => {
  const missed = findMissedNotice(consortium, command.data.startsAt, command.now, known);
  return missed ? refusal('SHORT_NOTICE', missed) : endsAfterItBegins(consortium, command, known);
};

export interface OnMeeting {
  readonly meetingId: string;
}

export const hasNotBegun: ConsortiumRule<OnMeeting> = ({ meetings }, { data }) => {
  const meeting = meetings.get(data.meetingId);
  if (!meeting) return noSuch('meeting', 'meetingId');
  return meeting.opened ? refusal('MEETING_BEGAN') : undefined;
};
