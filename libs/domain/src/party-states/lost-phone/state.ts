// What follows when a person has lost the phone with which they sign in. An officer reports it and a second person
// confirms it. A day later each of the two gets one half of a new code, so everybody has a day to object.
import { daysAfter, type Instant, type PersonId } from '@jointly/kernel';

export interface LostPhone {
  readonly reportId: string;
  readonly reportedBy: PersonId;
  readonly reportedAt: Instant;
  readonly confirmed?: { readonly by: PersonId; readonly at: Instant };
}

/** When the new code is valid. The end is exclusive. */
export const codePeriodAfter = (confirmedAt: Instant) => ({
  start: daysAfter(confirmedAt, 1),
  end: daysAfter(confirmedAt, 4),
});

export type LostPhoneStatus = 'REPORTED' | 'CONFIRMED' | 'CODE_READY' | 'OVER';

/** `OVER`: nobody confirmed the report within three days, or its code has expired. */
export function lostPhoneStatus({ reportedAt, confirmed }: LostPhone, now: Instant): LostPhoneStatus {
  if (!confirmed) return now < daysAfter(reportedAt, 3) ? 'REPORTED' : 'OVER';
  const { start, end } = codePeriodAfter(confirmed.at);
  if (now < start) return 'CONFIRMED';
  return now < end ? 'CODE_READY' : 'OVER';
}
