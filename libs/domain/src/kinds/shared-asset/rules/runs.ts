// A run is a joint production or test on an asset, which members join with a quantity. These rules say who takes part,
// and what each participant pays.
import {
  allocate,
  daysAfter,
  Decimal,
  orThrow,
  partId,
  quantityFromDecimal,
  quantityToDecimal,
  withUnit,
  type Command,
  type EnterpriseId,
  type Instant,
  type Money,
  type Quantity,
  type Refusal,
} from '@jointly/kernel';
import { dateTrade } from '../../../accounts/settlement/trade-day';
import { getRules, type AssociationLookups } from '../../../authority';
import { getOrThrow } from '../../../framework/get-or-throw';
import { noSuch } from '../../../framework/refusals';
import type { SharedAssetEvent } from '../events';
import { refusal } from '../refusals';
import type { Asset, Run, RunBill } from '../state/asset';
import { isUnderway } from '../state/phase';
import type { AssetRule } from './asset';
import { costRefusal } from './costs';

/** The most participants of a run, since one append lists all of them. */
export const mostParticipants = 300;

interface OfRun {
  readonly runId: string;
}

/** Makes a rule about the run that a command names. `runExists` must be checked before. */
export const onRun =
  <Data extends OfRun>(rule: (run: Run, command: Command<Data>) => Refusal | undefined): AssetRule<Data> =>
  ({ runs }, command) =>
    rule(getOrThrow(runs, command.data.runId), command);

export const runExists: AssetRule<OfRun> = ({ runs }, { data }) =>
  runs.has(data.runId) ? undefined : noSuch('run', 'runId');

export const runIsUnderway = onRun((run) => (isUnderway(run) ? undefined : refusal('RUN_IS_OVER')));

export const joiningIsOpen = onRun(({ joiningClosed }) => (joiningClosed ? refusal('JOINING_CLOSED') : undefined));

export function capacityRefusal({ capacity, minimum }: Pick<Run, 'capacity' | 'minimum'>): Refusal | undefined {
  if (quantityToDecimal(capacity).isZero()) return refusal('QUANTITY_NOT_POSITIVE', { field: 'capacity' });
  if (minimum && minimum.unit !== capacity.unit)
    return refusal('WRONG_UNIT', { unit: capacity.unit, field: 'minimum' });
  return minimum && quantityToDecimal(minimum).gt(capacity.value) ? refusal('MINIMUM_ABOVE_CAPACITY') : undefined;
}

/** Joining must end in the future, and at the run's start at the latest. */
export function joiningEndRefusal(
  { joiningEndsAt, start }: Pick<Run, 'joiningEndsAt' | 'start'>,
  now: Instant,
): Refusal | undefined {
  if (joiningEndsAt <= now) return refusal('DEADLINE_PASSED', { field: 'joiningEndsAt' });
  return joiningEndsAt > start ? refusal('DEADLINES_OUT_OF_ORDER', { field: 'joiningEndsAt' }) : undefined;
}

/**
 * Returns a refusal if the enterprise can't join the run with this quantity. The check ignores what others bring, since
 * a member could otherwise find that out by trying different quantities.
 */
export function joiningRefusal(run: Run, enterpriseId: EnterpriseId, quantity: Quantity): Refusal | undefined {
  const { capacity, participants } = run;
  if (quantity.unit !== capacity.unit) return refusal('WRONG_UNIT', { unit: capacity.unit });
  if (quantityToDecimal(quantity).isZero()) return refusal('QUANTITY_NOT_POSITIVE');
  if (!participants.has(enterpriseId) && participants.size >= mostParticipants)
    return refusal('RUN_FULL', { most: `${mostParticipants} members` });
  if (quantityToDecimal(capacity).gte(quantity.value)) return undefined;
  return refusal('RUN_FULL', { most: withUnit(capacity.value, capacity.unit), field: 'quantity' });
}

/** The event at the end of the time to join: the run takes place, or is cancelled because the quantity is too small. */
export function joiningEndedEvent({ assetId }: Asset, run: Run): SharedAssetEvent {
  const { runId, minimum, capacity } = run;
  const { members, quantity, leftOut } = fillCapacity(run);
  if (members === 0 || quantity.lt(minimum?.value ?? 0))
    return { type: 'RunCancelled', data: { assetId, runId, cause: 'BELOW_MINIMUM' } };
  const participation = { members, quantity: quantityFromDecimal(quantity, capacity.unit), leftOut };
  return { type: 'RunJoiningClosed', data: { assetId, runId, ...participation } };
}

/**
 * Decides who takes part in the run. Enterprises get a place in the order in which they joined, if their quantity still
 * fits into the capacity. The others are `leftOut`.
 */
function fillCapacity({ participants, capacity }: Run) {
  const leftOut: EnterpriseId[] = [];
  let quantity = new Decimal(0);
  const inOrderOfJoining = participants.sortBy(({ joinedAt }, id) => `${joinedAt} ${id}`);
  for (const [enterprise, { quantity: broughtQuantity }] of inOrderOfJoining) {
    const total = quantity.plus(broughtQuantity.value);
    if (total.gt(capacity.value)) leftOut.push(enterprise);
    else quantity = total;
  }
  return { members: participants.size - leftOut.length, quantity, leftOut };
}

/**
 * Whether the cost exceeds the estimate by no more than the association's tolerance. Otherwise another person has to
 * approve it.
 */
function isAsEstimated({ estimatedCost }: Run, cost: Money, tolerance: string): boolean {
  const highestToleratedCost = new Decimal(estimatedCost.minor).times(new Decimal(1).plus(tolerance));
  return highestToleratedCost.gte(cost.minor);
}

function needsApproval(asset: Asset, run: Run, cost: Money, known: AssociationLookups): boolean {
  const { invoiceTolerance } = getRules(known.association);
  // A cost that another person has approved is corrected only with another approval.
  if (run.isCostApproved) return true;
  if (!isAsEstimated(run, cost, invoiceTolerance)) return true;
  // A consortium that owns the asset may spend only a limited amount on it.
  const exceedsOwnersLimit = costRefusal(asset, cost, known) !== undefined;
  return exceedsOwnersLimit;
}

interface StatedCost {
  readonly bill: RunBill;
  readonly known: AssociationLookups;
  /** The time to pay begins now, since nobody knew the amount before. */
  readonly now: Instant;
}

/** Records the cost of a run and, if nobody has to approve it, each participant's part. */
export function runCostStatedEvents(asset: Asset, run: Run, { bill, known, now }: StatedCost): SharedAssetEvent[] {
  const data = runCostData(asset, run, bill);
  if (needsApproval(asset, run, bill.cost, known))
    return [{ type: 'RunCostStated', data: { ...data, awaitsApproval: true } }];
  return [{ type: 'RunCostStated', data }, ...costSharedEvents(asset, run, bill, now)];
}

/** Returns the fields that the events about a run's cost have, including the earlier cost that this one replaces. */
export const runCostData = ({ assetId }: Asset, { runId, completed, bill: earlierBill }: Run, bill: RunBill) => ({
  assetId,
  runId,
  ...bill,
  // The cost counts on the day of the run's completion. A correction keeps the day of the earlier bill.
  ...dateTrade([completed?.at], earlierBill),
  ...(earlierBill && { replaces: { costId: earlierBill.costId, cost: earlierBill.cost } }),
});

/** Returns an event for each participant, with its part of the run's cost. The parts add up exactly. */
export function costSharedEvents(
  { assetId }: Asset,
  run: Run,
  { costId, cost }: RunBill,
  now: Instant,
): SharedAssetEvent[] {
  const { runId, completed, paymentDueDays, reference } = run;
  const { at, absent } = orThrow(completed, 'the completion of the run');
  const members = [...run.participants.keys()].sort();
  const weights = members.map((id) => ({ id, weight: costWeight(run, id) }));
  const splitAmongMembers = (amount: Money) => allocate(amount, weights, { action: assetId, line: runId });
  const parts = splitAmongMembers(cost);
  const replacedParts = run.bill && splitAmongMembers(run.bill.cost);
  return members.map((enterpriseId): SharedAssetEvent => {
    const { quantity } = getOrThrow(run.participants, enterpriseId);
    const attendance = { quantity, at, attended: !absent.includes(enterpriseId), reference };
    const chargeId = partId('charge', costId, enterpriseId);
    const amount = orThrow(parts.get(enterpriseId), 'a member’s part of the cost');
    const charge = { chargeId, amount, dueAt: daysAfter(now, paymentDueDays), ...dateTrade([at], run.bill) };
    const replaces = replacedParts && {
      replaces: orThrow(replacedParts.get(enterpriseId), 'a member’s part of the earlier cost'),
      revises: true as const,
    };
    return { type: 'RunCostShared', data: { assetId, runId, enterpriseId, ...attendance, ...charge, ...replaces } };
  });
}

const costWeight = ({ sharing, participants }: Run, enterpriseId: EnterpriseId): Decimal =>
  sharing === 'EQUAL' ? new Decimal(1) : quantityToDecimal(getOrThrow(participants, enterpriseId).quantity);
