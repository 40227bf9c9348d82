// Notes what stood on each member's account over time, and what the product said about it then.
import { groupBy } from 'es-toolkit';
import type { RecordedAction } from '@jointly/domain';
import { aggregateOf, type PlainAccount } from '@jointly/domain/testing';
import { noteObligation, type Obligations } from '@jointly/indicators';
import { later, type Instant, type RecordedEvent } from '@jointly/kernel';
import { listClosures, type Closure } from '../../deeds/closures';
import type { SimulatedWorld } from '../../simulated-world';

export type Item = NonNullable<ReturnType<PlainAccount['items']['find']>>;

/** An account between two changes. What came and went within one moment was never shown. */
export interface Page {
  readonly from: Instant;
  /** Its last moment, or that of the closing if the next change is a reopening. */
  readonly to: Instant;
  readonly account: PlainAccount;
  /** The records that bill the member, with its answers. */
  readonly records: readonly RecordedAction[];
  /** The records to which the member objected at its first moment. Officers may have answered at once. */
  readonly objectedIds: readonly unknown[];
  /** The closures of the association that had ended by its first moment. */
  readonly closures: readonly Closure[];
  /** The product's word. No expectation is taken from it. */
  readonly obligations: Obligations;
}

/** The pages of one account, up to the moment at which it is judged. */
export type Diary = readonly Page[];

export function listDiaries(world: SimulatedWorld): Diary[] {
  return [...world.streams]
    .filter((stream) => stream.startsWith('account-'))
    .filter((stream) => world.state<PlainAccount>(stream).whose.party.kind === 'MEMBER')
    .map((stream) => writeDiary(world, stream, world.state(stream)));
}

const listObjectedIds = (events: SimulatedWorld['log'], memberId: unknown) =>
  events
    .filter(({ type, data }) => type === 'RecordedActionObjectedTo' && data['enterpriseId'] === memberId)
    .map(({ data }) => data['recordId']);

function writeDiary(world: SimulatedWorld, stream: string, { items, whose }: PlainAccount): Diary {
  const actionIds = new Set<unknown>([...items.values()].flatMap(({ action }) => action?.id ?? []));
  const isOfRecord = (event: RecordedEvent) =>
    event.stream.startsWith('recordedAction-') && actionIds.has(event.stream.split('.').at(-1));
  const events = world.log.filter(
    (event) => event.stream === stream || isOfRecord(event) || event.type === 'AssociationReopened',
  );
  const moments = Object.values(groupBy(events, ({ recordedAt }) => recordedAt));
  const closures = listClosures(world);
  const states: Record<string, unknown> = {};
  let obligations: Obligations = {};
  return moments.flatMap((eventsOfMoment, index) => {
    for (const event of eventsOfMoment.filter(({ type }) => type !== 'AssociationReopened')) {
      const { evolve, initial } = aggregateOf(event.stream);
      states[event.stream] = evolve(states[event.stream] ?? initial, event);
    }
    const facts = world.facts(eventsOfMoment.filter((event) => event.stream === stream));
    obligations = facts.filter((fact) => 'obligation' in fact).reduce(noteObligation, obligations);
    const { [stream]: account, ...records } = states;
    const nextChangeAt = moments[index + 1]?.[0]?.recordedAt;
    const from = eventsOfMoment[0]!.recordedAt;
    const closure = closures.find(({ reopenedAt }) => reopenedAt === nextChangeAt);
    const to = closure?.closedAt ?? (nextChangeAt ? later(nextChangeAt, -1) : world.now);
    if (!account) return [];
    return {
      from,
      to,
      closures: closures.filter(({ reopenedAt }) => reopenedAt <= from),
      account: account as PlainAccount,
      records: Object.values(records) as RecordedAction[],
      objectedIds: listObjectedIds(eventsOfMoment, whose.party.id),
      obligations,
    };
  });
}

/** Cuts a diary just after each change, and just before the next. */
export const listBeginnings = (diary: Diary): Diary[] =>
  diary.flatMap((page, index) => [page.from, page.to].map((to) => [...diary.slice(0, index), { ...page, to }]));
