// A price alone that was chosen by somebody who knew the joint price needs more proof than one that was fixed before.
import { instant, type Instant } from '@jointly/kernel';
import { localTime } from '../parts/time-zone';
import { oldestDays } from './baseline';

export interface SavingPapers {
  /** The paper with the joint price, such as a bill or an offer. */
  readonly evidence?: { readonly sha256: string } | undefined;
  /** The paper with the price alone. */
  readonly comparisonEvidence?: { readonly sha256: string } | undefined;
  /** The date of the price alone. */
  readonly comparedAt?: Instant | undefined;
  /** When the joint action took place, or was opened. */
  readonly happenedAt: Instant;
}

/** A saving is hard if each of the two prices has its own paper, and the price alone is from shortly before the action. */
export function hasProofOfSaving(papers: SavingPapers, timeZone: string): boolean {
  const { evidence, comparisonEvidence, comparedAt, happenedAt } = papers;
  if (!evidence || !comparisonEvidence || !comparedAt) return false;
  return evidence.sha256 !== comparisonEvidence.sha256 && isRecentPrice(comparedAt, happenedAt, timeZone);
}

/** Whether a price alone is from shortly before the action. */
export function isRecentPrice(comparedAt: Instant, happenedAt: Instant, timeZone: string): boolean {
  const oldest = localTime(happenedAt, timeZone).subtract({ days: oldestDays.STANDALONE ?? 0 });
  const firstDay = instant(oldest.startOfDay().epochMilliseconds);
  return firstDay <= comparedAt && comparedAt <= happenedAt;
}
