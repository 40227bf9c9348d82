import type { Aggregate } from '@jointly/kernel';
import { defineProjection, type Recorded, type StreamStates } from '../projection';
import { documents, rows, wholeAssociation } from '../tables';
import { documentProjection } from './document-projection';
import type { Counted } from './fixture-log';

interface Total {
  readonly stream: string;
  readonly sum: number;
  readonly events: number;
}

/** The sum of each stream. It is wrong if an event is folded twice or left out. */
export const totals = documentProjection<Counted, Total, 'sum'>({
  name: 'totals',
  foldVersion: 1,
  categories: ['counter'],
  columns: { sum: 'sum' },
  indexes: [['association', 'sum']],
  keys: ({ stream }) => [stream],
  evolve: (total, { stream, data }) => ({
    stream,
    sum: (total?.sum ?? 0) + data.amount,
    events: (total?.events ?? 0) + 1,
  }),
});

interface Sum {
  readonly sum: number;
}

/** The sum of each stream, and their total for each association. */
export const grandTotals = defineProjection({
  name: 'grand-totals',
  foldVersion: 1,
  categories: ['counter'],
  tables: {
    sums: documents<Sum>({ columns: {}, indexes: [] }),
    all: documents<Sum>({ columns: {}, indexes: [] }),
  },
  fold({ stream, data }: Recorded<Counted>, { sums }) {
    sums.put(stream, { sum: (sums.get(stream)?.sum ?? 0) + data.amount });
  },
  totals: {
    sums: ({ before, after }, { all }) =>
      all.put(wholeAssociation, { sum: (all.get(wholeAssociation)?.sum ?? 0) - (before?.sum ?? 0) + after.sum }),
  },
});

interface Ledger {
  readonly amount: number;
  readonly sumBefore: number;
  readonly sumAfter: number;
}

/** The amount that the aggregate can't fold. */
export const uncountable = 666;

export const counterAggregate: Aggregate<number, Counted> = {
  category: 'counter',
  initial: 0,
  evolve: (sum, { data }) => {
    if (data.amount === uncountable) throw new Error('Nobody can count this.');
    return sum + data.amount;
  },
  commands: [],
};

/** One row for each event, with the sum of its stream before and after the event. */
export const ledger = defineProjection({
  name: 'ledger',
  foldVersion: 1,
  categories: ['counter'],
  aggregates: [counterAggregate],
  tables: {
    entries: rows<Ledger>({ columns: ['amount', 'sumBefore', 'sumAfter'], indexes: [['association', 'sequence']] }),
  },
  fold(event: Recorded<Counted>, { entries }, { before, after }: StreamStates<number>) {
    entries.append({ amount: event.data.amount, sumBefore: before, sumAfter: after });
  },
});

/** A projection that fails at an amount of 13. */
export const superstitious = documentProjection<Counted, Total>({
  name: 'superstitious',
  foldVersion: 1,
  categories: ['counter'],
  columns: {},
  indexes: [],
  keys: ({ stream }) => [stream],
  evolve(total, event, key) {
    if (event.data.amount === 13) throw new Error('13 brings bad luck.');
    return { stream: key, sum: (total?.sum ?? 0) + event.data.amount, events: (total?.events ?? 0) + 1 };
  },
});

/** Counts how often a document was computed. */
export const derivations = { count: 0 };

/** The aggregate's state as a document, which is computed when the batch is written. */
export const derived = defineProjection({
  name: 'derived',
  foldVersion: 1,
  categories: ['counter'],
  aggregates: [counterAggregate],
  tables: { sums: documents<{ readonly sum: number }>({ columns: {}, indexes: [] }) },
  fold({ stream }: Recorded<Counted>, { sums }, { after }: StreamStates<number>) {
    sums.putLazily(stream, () => {
      derivations.count++;
      return { sum: after };
    });
  },
});
