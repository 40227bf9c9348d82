// Earlier releases gave a person an interest in an enterprise as soon as an appointment was recorded, even if nobody
// confirmed it. Somebody else could then stand in for an officer who has no interest by today's rules.
import type { EnterpriseState } from '@jointly/domain';
import { parseStreamId, type StreamId, type StreamState } from '@jointly/kernel';
import type { History } from '../history';

/** Adds an ended mandate for each unconfirmed one. It gives its holder an interest, and no rights. */
function withEndedCopies(enterprise: EnterpriseState): EnterpriseState {
  if (enterprise.status === 'ABSENT') return enterprise;
  const copies = enterprise.mandates
    .filter(({ awaits }) => awaits !== undefined)
    .map(({ awaits: _, ...mandate }) => ({ ...mandate, endedAt: mandate.start }))
    .mapKeys((mandateId) => `${mandateId} ended`);
  return { ...enterprise, mandates: enterprise.mandates.merge(copies) };
}

/** A view of the history in which today's rules find the interests that earlier releases found. */
export function withFormerInterests(history: History): History {
  const at = (stream: StreamId): StreamState => {
    const known = history.at(stream);
    const isEnterprise = parseStreamId(stream).category === 'enterprise';
    return isEnterprise ? { ...known, state: withEndedCopies(known.state as EnterpriseState) } : known;
  };
  return Object.assign(Object.create(history) as History, { at });
}
