// Law 10. Every log that the product wrote verifies, and the verifier skips no rule about its actors.
// The other half of the law, that no forged actor passes, is in ../forgeries.
import { allChecks, Verification } from '@jointly/audit';
import { checkpointed, checkpointOf, entriesOf } from '@jointly/audit/testing';
import type { RecordedEvent } from '@jointly/kernel';
import { requireThat, type Law } from './law';

/** Verifies a log with sealed personal data, and returns its faults and notes. */
export function listRemarksOfAudit(log: readonly RecordedEvent[]): string[] {
  const entries = entriesOf(log);
  // Law 8 compares the server's figures.
  const verification = new Verification(allChecks(false));
  for (const entry of entries) verification.take({ is: 'event', entry });
  verification.take(checkpointed(checkpointOf(entries)));
  const { faults, remarks } = verification.verdict();
  return [...faults, ...remarks].map(({ sequence, says }) => {
    const event = log[sequence - 1];
    return `Event ${sequence}, ${event?.type} of ${event?.metadata.command ?? 'a deadline'}: ${says}`;
  });
}

export const verdict: Law = {
  title: 'Law 10, the verdict is right',
  async check({ play }) {
    const remarks = listRemarksOfAudit(play.world.log);
    requireThat(remarks.length === 0, remarks.join('\n'));
  },
};
