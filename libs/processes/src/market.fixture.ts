// Two aggregates for tests of processes: a stall where things are sold until it closes, and the purses of the sellers.
import { createHash } from 'node:crypto';
import { Type } from '@sinclair/typebox';
import {
  accept,
  defineCommand,
  defineEvent,
  EventRegistry,
  instant,
  refuse,
  streamId,
  type Aggregate,
  type AssociationId,
  type Deadline,
  type EventOf,
  type PersonId,
  type Sealer,
} from '@jointly/kernel';
import { CommandExecutor, type EventStore } from '@jointly/event-store';
import { openMemoryEventStore } from '@jointly/event-store/testing';
import { ControlledClock } from './controlled-clock';
import type { ProcessManager } from './process';

/** The association of the stalls and purses. */
export const village = 'village' as AssociationId;
export const stallStream = (id: string) => streamId('stall', village, id);
const purseStream = (id: string) => streamId('purse', village, id);
/** The time at which the tests begin. */
export const opening = instant('2026-05-01T06:00:00Z');

const StallOpened = defineEvent('StallOpened', 'A stall opened, with the times at which something ends there.', {
  ends: Type.Array(Type.Object({ name: Type.String(), due: Type.String() })),
});
const Sold = defineEvent('Sold', 'Something of a seller was sold.', { seller: Type.String() });
const StallEnded = defineEvent('StallEnded', 'A time passed at which something ends.', { name: Type.String() });
const Credited = defineEvent('Credited', 'A coin went into a purse.', { purse: Type.String() });

type StallEvent = EventOf<typeof StallOpened> | EventOf<typeof Sold> | EventOf<typeof StallEnded>;
interface Stall {
  readonly ends: readonly Deadline[];
}

const openStall = defineCommand<
  { stall: string; ends: { name: string; due: string }[] },
  Stall,
  Record<string, never>,
  StallEvent
>({
  type: 'OpenStall',
  description: 'Somebody opens a stall. One person is enough: it is only a test.',
  input: Type.Object({ stall: Type.String(), ends: Type.Array(Type.Any()) }),
  stream: ({ data }) => stallStream(data.stall),
  policies: [],
  decide: ({ data }) => accept({ type: 'StallOpened', data: { ends: data.ends } }),
});
const sell = defineCommand<{ stall: string; sellers: string[] }, Stall, Record<string, never>, StallEvent>({
  type: 'Sell',
  description: 'A stall sells for several. One person is enough: it is only a test.',
  input: Type.Object({ stall: Type.String(), sellers: Type.Array(Type.String()) }),
  stream: ({ data }) => stallStream(data.stall),
  policies: [],
  decide: ({ data }) => accept(...data.sellers.map((seller) => ({ type: 'Sold' as const, data: { seller } }))),
});

const stall: Aggregate<Stall, StallEvent> = {
  category: 'stall',
  initial: { ends: [] },
  commands: [openStall, sell],
  evolve(state, event) {
    switch (event.type) {
      case 'StallOpened':
        return { ends: event.data.ends as Deadline[] };
      case 'Sold':
        return state;
      case 'StallEnded':
        return { ends: state.ends.filter(({ name }) => name !== event.data.name) };
    }
  },
  deadlines: ({ ends }) => ends,
  passDeadline: (_state, { name }) => [{ type: 'StallEnded', data: { name } }],
};

const credit = defineCommand<{ purse: string }, number, Record<string, never>, EventOf<typeof Credited>>({
  type: 'Credit',
  description: 'A purse is credited. One person is enough: it is only a test.',
  input: Type.Object({ purse: Type.String() }),
  stream: ({ data }) => purseStream(data.purse),
  policies: [],
  // Tests use a torn purse to have a command refused.
  decide: ({ data }) =>
    data.purse === 'torn'
      ? refuse({ code: 'TORN', message: 'Mend the purse.', remedy: 'REFRESH' })
      : accept({ type: 'Credited', data: { purse: data.purse } }),
});
const purse: Aggregate<number, EventOf<typeof Credited>> = {
  category: 'purse',
  initial: 0,
  commands: [credit],
  evolve: (coins) => coins + 1,
};

/** Each sale puts a coin into the seller's purse, and each `StallEnded` into the purse with the name of what ended. */
export const takings: ProcessManager = {
  name: 'takings',
  react({ type, association, data }) {
    const purse = type === 'Sold' ? data['seller'] : type === 'StallEnded' ? data['name'] : undefined;
    return purse === undefined ? [] : [{ type: 'Credit', association, data: { purse } }];
  },
};

export const plainSealer: Sealer = {
  seal: (_definition, data) => data,
  hash: (text) => createHash('sha256').update(text).digest(),
  fingerprint: (input) => input,
};

export const registry = new EventRegistry([StallOpened, Sold, StallEnded, Credited]);
export const aggregates = [stall, purse];

/** A log with a controlled clock, and short functions that send commands to it. */
export function market({ store = openMemoryEventStore() } = {}) {
  const clock = new ControlledClock(opening);
  // Several executors write to one log here, so each has to read new events before it decides.
  const shared = Object.create(store, { soleWriter: { value: false } }) as EventStore;
  /** Makes another server on the same log. */
  const node = (): CommandExecutor =>
    new CommandExecutor({ store: shared, registry, aggregates, sealer: plainSealer, clock });
  let key = 0;
  const say = (type: string, data: Parameters<CommandExecutor['execute']>[0]['data']) =>
    node().execute({ type, association: village, actor: 'amina' as PersonId, idempotencyKey: `${key++}`, data });
  return {
    store,
    registry,
    clock,
    aggregates,
    node,
    open: (id: string, ends: Record<string, string>) =>
      say('OpenStall', { stall: id, ends: Object.entries(ends).map(([name, due]) => ({ name, due: instant(due) })) }),
    sell: (...sellers: string[]) => say('Sell', { stall: 'a', sellers }),
    sellAt: (stall: string, ...sellers: string[]) => say('Sell', { stall, sellers }),
    coins: async (id: string) => (await node().load<number>(purseStream(id))).state,
    log: async () => {
      const events = [];
      for await (const batch of store.subscribe({ after: 0n, signal: new AbortController().signal })) {
        events.push(...batch.events);
        if (batch.caughtUp) break;
      }
      return events;
    },
  };
}
