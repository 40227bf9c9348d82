import { defineEvent, defineInertEvent, type DomainEvent, type EventOf, type RecordedEvent } from '@jointly/kernel';
import { forInertEvents } from './collect';
import { ImpossibleHistory } from './existing';
import { evolveByType, unchanged, type FoldTable } from './fold-table';

type Lamp = { readonly status: 'ABSENT' } | { readonly status: 'ON' | 'OFF' };
type LampEvent = DomainEvent<'Hung'> | DomainEvent<'Dusted'> | DomainEvent<'Switched', { readonly to: 'ON' | 'OFF' }>;

const table: FoldTable<Lamp, LampEvent> = {
  Hung: { creates: () => ({ status: 'OFF' }) },
  Switched: (_lamp, { data }) => ({ status: data.to }),
  Dusted: unchanged,
};
const evolve = evolveByType<Lamp, LampEvent>(table);
const happened = (event: LampEvent) => event as RecordedEvent<LampEvent>;
const absent: Lamp = { status: 'ABSENT' };

describe('evolveByType', () => {
  it('applies the handler for each event’s type to the state', () => {
    const hung = evolve(absent, happened({ type: 'Hung', data: {} }));
    const on = evolve(hung, happened({ type: 'Switched', data: { to: 'ON' } }));
    expect([hung, on]).toEqual([{ status: 'OFF' }, { status: 'ON' }]);
    expect(evolve(on, happened({ type: 'Dusted', data: {} }))).toBe(on);
  });

  it('throws ImpossibleHistory for an event of a stream that was never opened', () => {
    expect(() => evolve(absent, happened({ type: 'Dusted', data: {} }))).toThrow(ImpossibleHistory);
  });

  it('does not compile with a missing or unknown event type', () => {
    const { Dusted: _, ...rest } = table;
    // @ts-expect-error -- a forgotten type
    evolveByType<Lamp, LampEvent>(rest);
    // @ts-expect-error -- an unknown event type
    evolveByType<Lamp, LampEvent>({ ...table, Stolen: unchanged });
    expect(Object.keys(rest)).toHaveLength(2);
  });
});

it('A waiting change stays when the event that created its stream comes again', () => {
  const evolveOpening = evolveByType<object, { type: 'Opened'; data: Record<string, never> }>({
    Opened: { creates: () => ({ status: 'OPEN' }) },
  });
  const state = { status: 'OPEN', changes: { change_1: { command: 'AddLateGrant' } } };
  expect(evolveOpening(state, { type: 'Opened' } as never)).toEqual(state);
});

it('An inert event needs no fold of its own, but any other event does', () => {
  const events = [defineInertEvent('Admired', 'It was admired.', {}), defineEvent('Broken', 'It broke.', {})];
  // @ts-expect-error -- `Broken` has no fold
  const evolveLamp = evolveByType<Lamp, EventOf<typeof events>>(forInertEvents(events, unchanged));
  const lamp: Lamp = { status: 'ON' };
  expect(evolveLamp(lamp, { type: 'Admired' } as never)).toBe(lamp);
  expect(() => evolveLamp(lamp, { type: 'Broken' } as never)).toThrow('the fold of the event type');
});
