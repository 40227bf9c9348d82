import type { Consortium, Meeting } from '../state/consortium';
import { calculateTurnout, isCounted } from './votes';

/** Whether a meeting may end early, and every member has voted on every item, itself or by proxy. */
export function isReadyToCount(consortium: Consortium, meeting: Meeting): boolean {
  if (!meeting.canEndEarly || meeting.byTellers || !meeting.opened) return false;
  return meeting.items.every((item) => {
    const { present, electorate } = calculateTurnout(consortium, meeting, item);
    return !isCounted(item) && present === electorate;
  });
}
