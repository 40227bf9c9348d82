// An export for a period hides the earlier events. The server sends opening values in their place, from which the
// period's figures can be recomputed. The reader of the export has to take these values as given.
import { plainSnapshot, withoutGaps, type AccountEvent, type AccountState, type EntryLine } from '@jointly/domain';
import type { ReliabilityState, ResultLine } from '@jointly/indicators';
import {
  listKindsWhere,
  type Currency,
  type Instant,
  type JsonValue,
  type RecordedEvent,
  type ResultFact,
  type StreamId,
  type StreamState,
} from '@jointly/kernel';
import type { LateEvent } from '../exports/scope';

export interface Opening {
  /** Events that were recorded from `start` until before `end` are the period's. Null for no limit. */
  readonly start: Instant | null;
  readonly end: Instant | null;
  /** The number of the last event that counts. */
  readonly sequence: number;
  /** The time at which commitments are judged. */
  readonly asOf: Instant;
  /** Set if the association was closed at `asOf`. Commitments are then judged at this time instead. */
  readonly closedAt?: Instant;
  readonly currency: Currency;
  /** The association's time zone, in which the due day of a bill ends. */
  readonly timeZone: string;
  /** The balances in minor units, by group of accounts and by party. All earlier income and expenses are one sum. */
  readonly balances: Readonly<Record<string, number>>;
  /** The states at the period's start, of the joint actions and accounts that have events both before and within it. */
  readonly streams: readonly { readonly stream: StreamId; readonly revision: number; readonly state: JsonValue }[];
  /** What was known of the results of the joint actions that go on in the period. */
  readonly facts: readonly ResultFact[];
  /** The earlier commitments in those joint actions that come due or change in the period, by action and enterprise. */
  readonly obligations: Readonly<Record<string, ReliabilityState>>;
  /** Results that count in the period but have no event in it, such as a bill that is due then and was paid earlier. */
  readonly lines: readonly ResultLine[];
  /** The later events that the export shows, if the permit covers late entries. Only statements count them. */
  readonly lateEvents?: readonly LateEvent[];
  /** The server's version of the results. A reader takes it from the version of the line. */
  readonly resultsVersion?: number;
  /** Set by the reader of a line of release 0.6. Absent for the present formula. */
  readonly reliabilityVersion?: number;
}

/** Writes the state of any stream as JSON, and reads it back. */
export const stateForm = plainSnapshot<unknown>(3);

export const openedStates = ({ streams }: Opening): StreamState[] =>
  streams.map((opened) => {
    const state = stateForm.fromJson(opened.state);
    const account = opened.stream.startsWith('account-') ? (state as AccountState) : undefined;
    return { ...opened, state: account?.status === 'OPEN' ? withoutGaps(account) : state };
  });

const carriedKinds = listKindsWhere({
  bulkPurchase: true,
  orderRound: true,
  sharedAsset: true,
  consortium: false,
  jointSale: true,
  campaign: true,
  recordedAction: true,
});

/** The categories of streams whose state the results follow from. */
export const carriedCategories: ReadonlySet<string> = new Set(['account', 'funding', ...carriedKinds]);

/** What an event posts to the association's own book. Items in the books of consortia name their `book`. */
export function postedLines(event: RecordedEvent): readonly EntryLine[] {
  const { type, data } = event as RecordedEvent<AccountEvent>;
  return type === 'ItemPosted' && data.book === undefined ? data.lines : [];
}
