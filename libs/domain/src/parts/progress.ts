// Shows members how full a pool is, without revealing what any of them takes. Here a pool is the quantity that members
// want to buy or sell together, and a part is one member's quantity.
import { Map } from 'immutable';
import {
  daysAfter,
  defineEvent,
  quantityToDecimal,
  described,
  type Deadline,
  type Decimal,
  type EnterpriseId,
  type EventId,
  type EventOf,
  type RecordedEvent,
  type Instant,
  type Quantity,
} from '@jointly/kernel';
import { getOrThrow } from '../framework/get-or-throw';
import { integerBetween } from '../framework/schemas';
import type { Consent } from './evidence';

/**
 * How full a pool is, as all participants see it: one coarse step for everybody, updated one day after at least three
 * firms without a common delegate changed their parts. So nobody can change it alone, and trying different quantities
 * reveals nothing.
 */
export interface Progress {
  /** The published step, in percent of the target. */
  readonly told: number;
  /**
   * The enterprises that changed their part since then, with the delegate who did it. If it was recorded from a signed
   * paper, the enterprise itself takes the place of the delegate.
   */
  readonly changedBy: Map<EnterpriseId, string>;
  /**
   * The number of enterprises in `changedBy` for each delegate. The map's size is the number of independent changes.
   */
  readonly persons: Map<string, number>;
  /** When the next step is published. */
  readonly dueAt?: Instant;
}

export const progressSchema = described(
  integerBetween(0, 800),
  'How full the pool is, in percent of its target: 0, 25, 50, 75, 100, 200, 400 or 800. Members that have not committed yet count with their demand, so even a full pool needs every commitment. The step is updated a day after at least three enterprises changed their parts, so that it reveals no single part.',
);

/** Used by all kinds of joint action with a pool. */
export const PoolProgressTold = defineEvent(
  'PoolProgressTold',
  'The published step of how full the pool is was updated.',
  { progress: progressSchema },
);

export const noProgress: Progress = { told: 0, changedBy: Map(), persons: Map() };

const minIndependentChanges = 3;

interface PartChange {
  readonly enterpriseId: EnterpriseId;
  /** Absent if the part ended with the membership. */
  readonly consent?: Consent;
}

/**
 * Notes that a member changed its part. Once three independent firms have done so, the next step is due a day later.
 * Several firms with one delegate count as one.
 */
export function withChangedPart(progress: Progress, { data, metadata, occurredAt }: RecordedEvent): Progress {
  const { enterpriseId, consent } = data as unknown as PartChange;
  const author = consent?.how === 'DELEGATE' ? metadata.actor : enterpriseId;
  // Only the latest change of each enterprise counts.
  const earlierAuthor = progress.changedBy.get(enterpriseId);
  const countsWithoutEarlierChange =
    earlierAuthor === undefined ? progress.persons : decrementCount(progress.persons, earlierAuthor);
  const authorsCount = countsWithoutEarlierChange.get(author) ?? 0;
  // The maps are immutable, so `set` returns a changed copy.
  const persons = countsWithoutEarlierChange.set(author, authorsCount + 1);
  const isDue = progress.dueAt === undefined && persons.size >= minIndependentChanges;
  const changedBy = progress.changedBy.set(enterpriseId, author);
  return { ...progress, changedBy, persons, ...(isDue && { dueAt: daysAfter(occurredAt, 1) }) };
}

function decrementCount(persons: Progress['persons'], person: string): Progress['persons'] {
  const count = getOrThrow(persons, person);
  return count === 1 ? persons.delete(person) : persons.set(person, count - 1);
}

/** The steps stay coarse above 100 percent, since the target may be small. */
const steps = [800, 400, 200, 100, 75, 50, 25];

/**
 * Returns the highest step that the pool has reached. Each threshold is secretly raised by up to 5 %: the step 50 may
 * begin anywhere from 50 to 52.5 % of the target. The raise is derived from `secret`, an event id that no member knows.
 * So several members who act together can't find out exactly how much the others take.
 */
export function calculateProgressStep(pool: Decimal, target: Decimal, secret: EventId): number {
  // Eight hexadecimal digits are a number below 2 ** 32, so the shift is between 1 and 1.05.
  const secretNumber = Number.parseInt(secret.slice(0, 8), 16);
  const shift = 1 + (0.05 * secretNumber) / 2 ** 32;
  const thresholdOf = (step: number) => target.times(step / 100).times(shift);
  return steps.find((step) => pool.gte(thresholdOf(step))) ?? 0;
}

/** Converts the published step to a corrected target. The real quantities are not used, so nothing more is revealed. */
export function withRescaledStep(progress: Progress, former: Quantity, target: Quantity): Progress {
  const percentOfNewTarget = quantityToDecimal(former).times(progress.told).div(target.value);
  return { ...progress, told: steps.find((step) => percentOfNewTarget.gte(step)) ?? 0 };
}

export const progressDeadline = 'progress';

/** The deadline at which the next step is published. */
export const progressDeadlines = ({ progress: { dueAt: due } }: { readonly progress: Progress }): Deadline[] =>
  due === undefined ? [] : [{ name: progressDeadline, due }];

export const progressPublished = (
  pool: Decimal,
  target: Quantity,
  secret: EventId,
): EventOf<typeof PoolProgressTold> => ({
  type: 'PoolProgressTold',
  data: { progress: calculateProgressStep(pool, quantityToDecimal(target), secret) },
});

/** Folds `PoolProgressTold`. Changes are counted anew from then on. */
export const withToldProgress = <Action>(action: Action, { data }: EventOf<typeof PoolProgressTold>): Action => ({
  ...action,
  progress: { ...noProgress, told: data.progress },
});
