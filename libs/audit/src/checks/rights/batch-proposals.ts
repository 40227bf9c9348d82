// The server approves a batch with the input that its proposal prescribes. That input names the members whose people
// must not approve. The approval's metadata names them too, but a forger could remove them there.
import { allProposals, lookUp } from '@jointly/domain';
import type { JsonObject, RecordedEvent } from '@jointly/kernel';

export class BatchProposals {
  private readonly inputs = new Map<string, JsonObject>();

  /** Remembers the proposal that the event opens, or returns the input of the one that it decides. */
  take(event: RecordedEvent): JsonObject | undefined {
    const { stream, data } = event;
    if (!stream.startsWith('batch-')) return undefined;
    const proposal = lookUp(allProposals.opened, event);
    if (!proposal) return this.inputs.get(`${stream} ${(data['reversalId'] ?? data['batchId']) as string}`);
    this.inputs.set(`${stream} ${proposal.id}`, proposal.data);
    return undefined;
  }
}
