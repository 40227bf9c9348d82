// What law 11 expects, and how it reads the log. Nothing in this folder uses facts or indicators.
import type * as domain from '@jointly/domain';
import type { Instant, RecordedEvent } from '@jointly/kernel';
import type { SimulatedWorld } from '../simulated-world';

/** A member took part in a joint action at this time. */
export interface Participation {
  readonly actionId: string;
  readonly member: string;
  readonly at: Instant;
}

/** A commitment whose result is known. `at` is its due date. */
export interface Commitment extends Participation {
  readonly isKept: boolean;
}

type KnownEvent = RecordedEvent<
  | domain.BulkPurchaseEvent
  | domain.CampaignEvent
  | domain.ConsortiumEvent
  | domain.DisputeEvent
  | domain.EnterpriseEvent
  | domain.FundingEvent
  | domain.JointSaleEvent
  | domain.RecordedActionEvent
  | domain.RoundEvent
  | domain.SharedAssetEvent
  | domain.SuggestionEvent
>;

export function listEvents<Type extends KnownEvent['type']>({ log }: SimulatedWorld, ...types: Type[]) {
  return log.filter(({ type }) => types.includes(type as Type)) as unknown as Extract<KnownEvent, { type: Type }>[];
}

export const listStates = <State>(world: SimulatedWorld, category: string): State[] =>
  [...world.streams].filter((stream) => stream.startsWith(`${category}-`)).map((stream) => world.state<State>(stream));

/** Lists the records that began as a member's split. */
export const listSplits = (world: SimulatedWorld) =>
  listStates<domain.RecordedAction>(world, 'recordedAction').filter(({ split }) => split);

export const countOfficersChecks = ({ checks = {} }: domain.Checks): number =>
  Object.values(checks).filter((mayCount) => mayCount).length;

/**
 * A part of a record counts unless its member objects. That of a split counts once its member and another firm agree,
 * and an officer has approved or checked it. No two firms of the simulation have a common delegate.
 */
export function isCounted(record: domain.RecordVersion, { answer }: domain.RecordPart): boolean {
  const { splitBy, parts, checksNeeded, total } = record;
  if (!splitBy) return answer !== 'OBJECTED';
  if (total.minor === 0 || (checksNeeded && countOfficersChecks(record) === 0)) return false;
  const hasAuthorRow = parts.some(({ enterpriseId }) => enterpriseId === splitBy);
  return answer === 'CONFIRMED' && (!hasAuthorRow || parts.filter((part) => part.answer === 'CONFIRMED').length > 1);
}

/** Keeps only the last entry with each key. */
export const keepLatest = <Entry>(entries: readonly Entry[], keyOf: (entry: Entry) => string): Entry[] => [
  ...new Map(entries.map((entry) => [keyOf(entry), entry])).values(),
];
