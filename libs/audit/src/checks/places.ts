import type { AssociationId, Instant, StreamId } from '@jointly/kernel';
import { fault, type Check, type Remark } from './check';

/** Checks that no event is missing, duplicated or out of order, and that none was recorded before its predecessor. */
export function places(): Check {
  const sequences = new Map<AssociationId, number>();
  const streams = new Map<StreamId, { readonly revision: number; readonly recordedAt: Instant }>();
  const check: Check = ({ sequence, place }) => {
    const { association, stream, revision, recordedAt } = place;
    const previous = streams.get(stream) ?? { revision: -1, recordedAt };
    const remarks = [
      ...gapFaults(sequence, (sequences.get(association) ?? 0) + 1, 'the sequence'),
      ...gapFaults(revision, previous.revision + 1, stream),
    ];
    if (recordedAt < previous.recordedAt)
      remarks.push(fault(`it is dated ${recordedAt}, before the previous event of ${stream} (${previous.recordedAt})`));
    if (!stream.includes(`-${association}.`)) remarks.push(fault(`${stream} does not belong to ${association}`));
    sequences.set(association, sequence);
    streams.set(stream, { revision, recordedAt });
    return remarks;
  };
  // `ofPlace` means that the events of a damaged log are checked too.
  return Object.assign(check, { ofPlace: true as const });
}

function gapFaults(actual: number, expected: number, where: string): Remark[] {
  if (actual === expected) return [];
  if (actual < expected)
    return [fault(`number ${actual} of ${where} is repeated or out of order: ${expected} was expected`)];
  const missing = actual - expected === 1 ? `number ${expected}` : `numbers ${expected} to ${actual - 1}`;
  return [fault(`${missing} of ${where} ${actual - expected === 1 ? 'is' : 'are'} missing before it`)];
}
