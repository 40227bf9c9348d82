// Limits how many splits of a member can wait for an officer or for a first answer, and how often it sends and corrects
// them. A split is an expense that a member paid and entered itself, to share it with others. These rules apply when it
// is sent, not when it is approved.
//
// A firm's splits are numbered in three lanes: 0, 3, 6…, then 1, 4, 7… and 2, 5, 8… A number can be used only once the
// one before it in its lane waits no more. Each number is an event stream that can start only once. So even concurrent
// requests can't make four splits wait.
import { lookUpFurther, type EnterpriseId, type Instant, type Policy } from '@jointly/kernel';
import { membersMayStart, type MemberLookups } from '../../../authority';
import { recordedActionStream } from '../../../framework/streams';
import type { RecordPart } from '../events';
import { refusal } from '../refusals';
import { isWaitingForFirstApproval, type RecordedActionState } from '../state';
import { isVouchedFor, type Checks } from './counting';
import { deriveSplitId, type SplitInput } from './entry';

export type SplitPolicy = Policy<SplitInput, RecordedActionState, MemberLookups>;

export const mostWaitingSplits = 3;

export const mostSplitsPerDay = 10;

export const tooManySplits = () => refusal('TOO_MANY_SPLITS', { most: mostWaitingSplits, daily: mostSplitsPerDay });

interface Sent extends Checks {
  readonly splitBy?: EnterpriseId;
  readonly isRefunded?: boolean;
  readonly parts: readonly Partial<Pick<RecordPart, 'enterpriseId' | 'answer' | 'objectionEndsAt'>>[];
}

/** Whether neither an officer nor another firm has reacted to a split, and the others are still asked to. */
export function isUnanswered(version: Sent, now: Instant): boolean {
  if (isVouchedFor(version) || version.isRefunded) return false;
  const others = version.parts.filter(({ enterpriseId }) => enterpriseId !== version.splitBy);
  return others.every(({ answer }) => answer === 'NONE') && others.some((part) => now < (part.objectionEndsAt ?? now));
}

/** A waiting correction holds up those of the officers, so a member can't send them without end. */
const mostCorrections = 5;

export const onlyOfficersCorrect = () =>
  refusal('NOT_PERMITTED', { who: 'somebody with the role coordinator or treasurer' });

/**
 * Finds the next number in the first lane in which nothing waits. If three splits wait, the command will refuse it.
 * @param isWaiting returns undefined for a split that does not exist
 */
export function findFreeSplitNumber(author: EnterpriseId, isWaiting: (id: string) => boolean | undefined): number {
  const waits = (splitNumber: number) => isWaiting(deriveSplitId(author, splitNumber));
  for (let lane = 0; ; lane++) {
    let next = lane;
    while (waits(next) !== undefined) next += mostWaitingSplits;
    if (!waits(next - mostWaitingSplits) || lane === mostWaitingSplits - 1) return next;
  }
}

const hasFreeNumber: SplitPolicy = ({ association, now, data: { enterpriseId, splitNumber = 0 } }, _state, known) => {
  if (splitNumber < mostWaitingSplits) return undefined;
  const stream = recordedActionStream(association, deriveSplitId(enterpriseId, splitNumber - mostWaitingSplits));
  const earlier = lookUpFurther<RecordedActionState>(known, { stream })['stream']?.state;
  if (earlier?.status !== 'ENTERED' || isWaitingForFirstApproval(earlier)) return tooManySplits();
  return earlier.current && isUnanswered(earlier.current, now) ? tooManySplits() : undefined;
};

export const isWithinLimits: SplitPolicy = (command, state, known) => {
  const { corrects, isRepeat } = command.data;
  if (state.status === 'ABSENT') return hasFreeNumber(command, state, known);
  if (!corrects) return isRepeat ? undefined : refusal('ALREADY_RECORDED');
  return (state.split?.requestCount ?? 0) > mostCorrections ? onlyOfficersCorrect() : undefined;
};

export const mayStartSplit: SplitPolicy = (command, state, known) =>
  state.status === 'ABSENT' ? membersMayStart(command, state, known) : undefined;
