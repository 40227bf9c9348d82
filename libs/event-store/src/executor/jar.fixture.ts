// An aggregate for tests of the executor: a jar with a limit of coins and a deadline. Its rule looks up another stream,
// the shelf, which names the keeper of the jar.
import { createHash } from 'node:crypto';
import { Type } from '@sinclair/typebox';
import {
  accept,
  defineCommand,
  defineEvent,
  optional,
  refusals,
  refuse,
  streamId,
  type Aggregate,
  type AssociationId,
  type EventOf,
  type Instant,
  type StreamState,
  type Sealer,
} from '@jointly/kernel';

const CoinAdded = defineEvent('CoinAdded', 'A coin went into the jar.', { value: Type.Integer({ minimum: 1 }) });
const CoinTooMany = defineEvent('CoinTooMany', 'A coin was offered to a full jar.', { value: Type.Integer() });
const JarClosed = defineEvent('JarClosed', 'The closing time passed.', { due: Type.String() });
const ShelfNamed = defineEvent('ShelfNamed', 'The shelf got a keeper.', { keeper: Type.String() });

type JarEvent = EventOf<typeof CoinAdded> | EventOf<typeof CoinTooMany> | EventOf<typeof JarClosed>;
interface Jar {
  readonly coins: number;
  readonly limit: number;
  readonly closed: boolean;
}
interface Shelf {
  readonly keeper: string | null;
}

export const closingTime = '2026-06-01T00:00:00.000Z' as Instant;
export const village = 'village' as AssociationId;
export const jarStream = (id: string) => streamId('jar', village, id);
export const shelfStream = streamId('shelf', village, 'main');

const refusal = refusals({ NOT_THE_KEEPER: 'Ask the keeper.', CLOSED: 'The jar is closed.', FULL: 'The jar is full.' });

const addCoin = defineCommand<
  { jar: string; value: number; for?: string; weather?: string },
  Jar,
  { shelf: StreamState<Shelf> },
  JarEvent
>({
  type: 'AddCoin',
  description: 'Somebody puts a coin into a jar. One person is enough: it is only a test.',
  stream: ({ data }) => jarStream(data.jar),
  input: Type.Object({
    jar: Type.String({ pattern: '^[a-z]+$' }),
    value: Type.Integer(),
    for: optional(Type.String()),
    weather: optional(Type.String()),
  }),
  foundByServer: ['weather'],
  onBehalfOf: ({ data }) => data.for,
  lookups: () => ({ shelf: shelfStream }),
  policies: [
    (command, _state, { shelf }) =>
      shelf.state.keeper === null || shelf.state.keeper === command.actor ? undefined : refusal('NOT_THE_KEEPER'),
    (_command, state) => (state.closed ? refusal('CLOSED') : undefined),
  ],
  decide: ({ data }, state) => {
    if (data.value === 666) throw new Error('a bug in the rule');
    if (state.coins < state.limit) return accept({ type: 'CoinAdded', data: { value: data.value } });
    return { ...refuse(refusal('FULL')), events: [{ type: 'CoinTooMany', data: { value: data.value } }] };
  },
});

/**
 * Puts a coin into a jar for each jar in `like`. Each event records that the decision relied on that other jar. The
 * shelf is named twice, but must be recorded once.
 */
const fillJars = defineCommand<{ jar: string; like: string[] }, Jar, Record<string, StreamState>, JarEvent>({
  type: 'FillJars',
  description: 'A jar is filled as others are. One person is enough: it is only a test.',
  stream: ({ data }) => jarStream(data.jar),
  input: Type.Object({ jar: Type.String(), like: Type.Array(Type.String()) }),
  lookups: ({ data }) => ({ shelf: shelfStream, ...Object.fromEntries(data.like.map((id) => [id, jarStream(id)])) }),
  policies: [],
  decide: ({ data }) =>
    accept(
      ...data.like.map((id) => ({ type: 'CoinAdded' as const, data: { value: 1 }, reliesOn: ['shelf', 'shelf', id] })),
    ),
});

const nameShelf = defineCommand<{ keeper: string }, Shelf, Record<string, never>, EventOf<typeof ShelfNamed>>({
  type: 'NameShelf',
  description: 'The shelf gets a keeper. One person is enough: it is only a test.',
  input: Type.Object({ keeper: Type.String() }),
  stream: () => shelfStream,
  policies: [],
  decide: ({ data }) => accept({ type: 'ShelfNamed', data: { keeper: data.keeper } }),
});

export const jar = (limit: number): Aggregate<Jar, JarEvent> => ({
  category: 'jar',
  initial: { coins: 0, limit, closed: false },
  commands: [addCoin, fillJars],
  evolve(state, event) {
    switch (event.type) {
      case 'CoinAdded':
        return { ...state, coins: state.coins + 1 };
      case 'CoinTooMany':
        return state;
      case 'JarClosed':
        return { ...state, closed: true };
    }
  },
  deadlines: (state) => (state.closed ? [] : [{ name: 'closing', due: closingTime }]),
  passDeadline: (_state, { due }) => [{ type: 'JarClosed', data: { due } }],
});

export const shelf: Aggregate<Shelf, EventOf<typeof ShelfNamed>> = {
  category: 'shelf',
  initial: { keeper: null },
  commands: [nameShelf],
  evolve: (_state, event) => ({ keeper: event.data.keeper }),
};

export const jarEvents = [CoinAdded, CoinTooMany, JarClosed, ShelfNamed];

/** Seals nothing; its fingerprint is the input itself, so that a test can read it. */
export const plainSealer: Sealer = {
  seal: (_definition, data) => data,
  hash: (text) => createHash('sha256').update(text).digest(),
  fingerprint: (input) => input,
};
