// Earlier releases gave a person an interest in an enterprise as soon as an appointment was recorded, even if nobody
// confirmed it. Somebody else could then stand in for an officer who has no interest by today's rules.
import type { EnterpriseState } from '@jointly/domain';
import { parseStreamId, type StreamId } from '@jointly/kernel';

/** Adds an ended mandate for each unconfirmed one. It gives its holder an interest, and no rights. */
function withEndedCopies(enterprise: EnterpriseState): EnterpriseState {
  if (enterprise.status === 'ABSENT') return enterprise;
  const copies = enterprise.mandates
    .filter(({ awaits }) => awaits !== undefined)
    .map(({ awaits: _, ...mandate }) => ({ ...mandate, endedAt: mandate.start }))
    .mapKeys((mandateId) => `${mandateId} ended`);
  return { ...enterprise, mandates: enterprise.mandates.merge(copies) };
}

/** Returns a stream's state in which today's rules find the interests that earlier releases found. */
export const withFormerInterests = (stream: StreamId, state: unknown): unknown =>
  parseStreamId(stream).category === 'enterprise' ? withEndedCopies(state as EnterpriseState) : state;
