import type { Instant } from '@jointly/kernel';
import type { MandateDocument } from '@jointly/read-models';

/** Whether a mandate was withdrawn, or its end date has passed. */
export const hasEnded = ({ end, endedAt }: MandateDocument, now: Instant): boolean =>
  endedAt !== null || (end !== null && end <= now);
