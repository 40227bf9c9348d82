import type { MemberVisit } from '../../visit';

interface Mandate {
  readonly end: string | null;
  readonly endedAt: string | null;
}

/** The mandates of an enterprise that have not ended. The API also lists those that have. */
export const currentMandates = <LoadedMandate extends Mandate>(
  { format }: MemberVisit,
  { mandates }: { readonly mandates: readonly LoadedMandate[] },
): LoadedMandate[] => mandates.filter(({ end, endedAt }) => !endedAt && (!end || end > format.now));
