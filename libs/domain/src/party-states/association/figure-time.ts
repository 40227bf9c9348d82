// The time by which figures are judged. It stands still while an association is closed, so that nobody becomes late.
import { endOfTime, ifSet, latest, type Instant, type RecordedEvent } from '@jointly/kernel';

export interface FigureTime {
  /** When the last event was recorded. It never runs backwards. */
  readonly asOf: Instant;
  /** The periods in which the association was closed, the latest first. */
  readonly closures?: readonly { readonly from: Instant; readonly until: Instant }[];
}

/** A moment at which the association was closed counts as the moment of that closing. */
export const findJudgingTime = (at: Instant, { closures = [] }: Pick<FigureTime, 'closures'>): Instant =>
  closures.find(({ from, until }) => from <= at && at < until)?.from ?? at;

export function advanceTime(time: FigureTime | undefined, { type, recordedAt }: RecordedEvent): FigureTime {
  const now = latest(recordedAt, time?.asOf ?? recordedAt);
  let closures = time?.closures;
  if (type === 'AssociationClosed') closures = [{ from: now, until: endOfTime }, ...(closures ?? [])];
  if (type === 'AssociationReopened')
    closures = closures?.map((closure) => (closure.until === endOfTime ? { ...closure, until: now } : closure));
  const closuresField = ifSet({ closures });
  return { asOf: findJudgingTime(now, closuresField), ...closuresField };
}
