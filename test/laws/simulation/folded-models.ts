import { isMember } from '@jointly/domain';
import { aggregateOf, testAssociation } from '@jointly/domain/testing';
import type { ReadModels } from '@jointly/installation';
import { parseStreamId } from '@jointly/kernel';
import type { Instant, RecordedEvent, StreamId, StreamState } from '@jointly/kernel';

/** Stands in for the read models that `viewerActions` asks. Building the real ones before each command is too slow. */
export class FoldedModels {
  private readonly folded = new Map<StreamId, StreamState>();
  private readonly splitEntries = new Map<string, unknown>();

  add(event: RecordedEvent): void {
    const { stream, revision, type, data } = event;
    if (type === 'SplitEntered' || (type === 'ChangeProposed' && data['command'] === 'SplitExpense'))
      this.splitEntries.set(parseStreamId(stream).id, data['said']);
    this.folded.set(stream, { stream, revision, state: aggregateOf(stream).evolve(this.load(stream).state, event) });
  }

  at(now: Instant): ReadModels {
    const listEnterprises = () =>
      this.list('enterprise').map((enterprise) => ({
        id: enterprise.id,
        membership: isMember(enterprise as never) ? 'MEMBER' : 'FORMER',
      }));
    const directory = {
      suppliers: async () => ({ entries: this.list('supplier') }),
      enterprises: async () => ({ entries: listEnterprises() }),
      enterprisesById: async (ids: string[]) => listEnterprises().filter(({ id }) => ids.includes(id)),
      mandatesOfPerson: async () => this.list('enterprise').map(({ id }) => ({ enterpriseId: id })),
    };
    return {
      association: testAssociation,
      clock: { now: () => now },
      load: async (stream: StreamId) => this.load(stream),
      directory,
      recordedActions: {
        recordsById: async (ids: string[]) =>
          this.list('recordedAction')
            .filter(({ id }) => ids.includes(id))
            .map((record) => ({ ...record, splitEntry: this.splitEntries.get(record.id) })),
      },
    } as unknown as ReadModels;
  }

  private load(stream: StreamId): StreamState {
    return this.folded.get(stream) ?? { stream, revision: -1, state: aggregateOf(stream).initial };
  }

  private list(category: string) {
    return [...this.folded.values()]
      .filter(({ stream }) => parseStreamId(stream).category === category)
      .map(({ stream, state }) => ({ ...(state as object), id: parseStreamId(stream).id }));
  }
}
