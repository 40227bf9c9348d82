import { daysAfter, daysBefore, type Instant } from '@jointly/kernel';

/** The period that a feed shows: one month back and half a year ahead. */
export const windowAround = (now: Instant): { readonly from: Instant; readonly until: Instant } => ({
  from: daysBefore(now, 31),
  until: daysAfter(now, 184),
});
