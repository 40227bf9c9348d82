import type { AnyAggregate, DomainEvent, NewFact, RefusalTable, ResultFact } from '@jointly/kernel';
import type { FactTable } from './fact-table';
import type { AnyProposals, ProposalsOf } from './proposals';
import type { defineProcessManager } from './process-manager';

/**
 * Everything that the catalogue needs to know about a kind of joint action, or about something that several kinds
 * share. Each kind is listed once, in `kinds.ts`.
 */
export interface Kind {
  /** Its title in the list of refusals, and its own refusals. */
  readonly refusals?: readonly [title: string, RefusalTable];
  readonly aggregates: readonly AnyAggregate[];
  /** Where histories list its events. The topic also decides which scope a program needs to read them in the feed. */
  readonly topic:
    | 'BUYING'
    | 'EQUIPMENT'
    | 'SELLING'
    | 'CONSORTIA'
    | 'MONEY'
    | 'DISPUTES'
    | 'PEOPLE'
    | 'RULES'
    | 'PLAN'
    | 'LOOKS'
    | 'OTHER';
  /** The module that exports its events, or a list of them. */
  readonly events: object;
  /** The facts that follow from each event type. The indicators are computed from them. */
  readonly facts: Readonly<
    Record<
      string,
      (before: never, event: never, after: never, timeZone: string, reliabilityVersion?: number) => readonly NewFact[]
    >
  >;
  /** What some of its event types say about results: who did something, and what a bill is compared with. */
  readonly results?: Readonly<
    Partial<Record<string, (before: never, event: never, after: never) => readonly ResultFact[]>>
  >;
  /** What a second person decides on. Without this, no proposal in its streams is listed. */
  readonly proposals?: AnyProposals;
  /** The commands on other streams that follow from its events. */
  readonly process?: ReturnType<typeof defineProcessManager>;
}

/** Declares a kind. It does not compile if an event type of its aggregate has no translation into facts. */
export const defineKind = <State, E extends DomainEvent>(
  kind: Omit<Kind, 'facts' | 'proposals'> & {
    readonly facts: FactTable<State, E>;
    readonly proposals?: ProposalsOf<E>;
  },
): Kind => kind;
