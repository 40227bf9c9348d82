// A mandate is a person's right to act for an enterprise, as its delegate. This file has what a mandate remembers if
// the person asked for it by the association's link. A coordinator passes such a request on, and the mandate names that
// coordinator in `awaits` until a second officer confirms it.
import type { EventOf, Instant, PersonId, RecordedEvent } from '@jointly/kernel';
import type { MandateEnded } from './events';

/**
 * Why a request gave no mandate: the coordinator took it back to assign it to another person or enterprise, a delegate
 * of the enterprise or an officer refused it, or nobody decided in time.
 */
type Ending = 'TAKEN_BACK' | 'REFUSED_BY_FIRM' | 'REFUSED' | 'LAPSED';

export interface MandateRequest {
  readonly requestId: string;
  readonly lapsesAt: Instant;
  /** Set if the confirmation also admits the enterprise as a member. */
  readonly admits?: boolean;
  /** Set if the coordinator passed the request on although a delegate had refused it. */
  readonly overrules?: boolean;
  /** Set once a delegate of the enterprise has agreed. */
  readonly isAgreed?: boolean;
  /** Set if the mandate ended before it was confirmed. */
  readonly ending?: Ending;
}

type Ended = RecordedEvent<EventOf<typeof MandateEnded>>;

function determineEnding({ data, metadata }: Ended, passedOnBy: PersonId, isByDelegate: boolean): Ending {
  if (data.isLapsed) return 'LAPSED';
  // Other commands end a mandate too, as when another request of the same person is confirmed.
  if (metadata.command !== 'EndMandate') return 'REFUSED';
  if (metadata.actor === passedOnBy) return 'TAKEN_BACK';
  return isByDelegate ? 'REFUSED_BY_FIRM' : 'REFUSED';
}

/** Notes why a mandate ends, if it was asked for and is not confirmed. */
export function withEnding<Mandate extends { readonly request?: MandateRequest; readonly awaits?: PersonId }>(
  mandate: Mandate,
  event: Ended,
  isByDelegate: boolean,
): Mandate {
  const { request, awaits } = mandate;
  if (!request || !awaits) return mandate;
  return { ...mandate, request: { ...request, ending: determineEnding(event, awaits, isByDelegate) } };
}
