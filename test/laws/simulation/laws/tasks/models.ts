// The real read models, folded in memory while the log of a play is read.
import { History } from '@jointly/audit';
import { testAssociation } from '@jointly/domain/testing';
import { registry, type ReadModels } from '@jointly/installation';
import { parseStreamId, type Instant, type RecordedEvent, type StreamId } from '@jointly/kernel';
import { createSealer, deriveSecrets } from '@jointly/privacy';
import { MemoryKeyStore } from '@jointly/privacy/testing';
import type { Recorded } from '@jointly/projections';
import { ActionInMemory, accounts, batches, directory, disputes, distributions } from '@jointly/read-models';
import { facts, history, memberInvoices, networks, proposals, suggestions } from '@jointly/read-models';

const furtherModels = [
  ...[directory, accounts, proposals, disputes, distributions, batches],
  ...[facts, history, memberInvoices, networks, suggestions],
];

export class ModelsInMemory {
  private readonly folded = new ActionInMemory(furtherModels);
  private readonly states = new History();
  private readonly sealer = createSealer(new MemoryKeyStore(), deriveSecrets(Buffer.alloc(32, 1)));
  private eventCount = 0;

  constructor(private readonly log: readonly RecordedEvent[]) {}

  /** Returns the read models after this many events, which must be no fewer than at the last call. */
  at(eventCount: number, now: Instant): ReadModels {
    this.folded.fold(this.log.slice(this.eventCount, eventCount).map((event) => this.prepare(event)));
    return {
      ...this.folded.queries(testAssociation),
      association: testAssociation,
      clock: { now: () => now },
      load: async (stream: StreamId) => this.states.at(stream),
      cache: { answer: (_model: string, _question: string, read: () => unknown) => read() },
      head: async () => BigInt(eventCount),
      status: { position: () => BigInt(eventCount), waitFor: () => undefined, requireWhole: () => undefined },
      name: () => 'A name',
    } as unknown as ReadModels;
  }

  private prepare(played: RecordedEvent) {
    const data = this.sealer.seal(registry.definition(played.type), played.data, played);
    const event = { ...played, data, sequence: ++this.eventCount, position: 0n } as Recorded;
    return { event, category: parseStreamId(event.stream).category, states: this.states.add(event) };
  }
}
