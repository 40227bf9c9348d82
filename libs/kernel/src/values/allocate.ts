import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, concatBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import { NamedError } from '../named-error';
import { Decimal } from './decimal';
import { money, type Money } from './money';
import { orThrow } from './or-throw';

/** One party to a sharing: its id, and the weight that its part is measured by (a quantity, or 1 for equal parts). */
export interface Share {
  readonly id: string;
  readonly weight: Decimal;
}

/**
 * Names what is being shared. It decides ties, so that the same parties are ordered differently on every line of every
 * action.
 */
export interface TieBreak {
  readonly action: string;
  readonly line: string;
}

/**
 * Thrown when a sharing is impossible: there are no parties, one party is listed twice, or the weights are negative or
 * all zero.
 */
export class InvalidShares extends NamedError {}

/**
 * Shares an amount by weight, exact to the minor unit: the parts always add up to `total`. Uses the largest remainder
 * (Hamilton) method: everybody gets the floor of the exact quota, and the units left over go to the largest remainders.
 * Equal remainders are ordered by the SHA-256 of (action, line, id). So the order of `shares` has no effect, a replay
 * gives the same result, and no member is favoured every time. A negative total (a credit note) is shared as its
 * opposite.
 *
 * For example, 100 cents by the weights 1, 2 and 4 have the quotas 14.29, 28.57 and 57.14. The floors add up to 99. The
 * last cent goes to the largest remainder, 0.57, so the parts are 14, 29 and 57.
 * @throws InvalidShares
 */
export function allocate(total: Money, shares: readonly Share[], tie: TieBreak): ReadonlyMap<string, Money> {
  const parts = apportion(BigInt(total.minor), shares, tie);
  return mapValues(parts, (minor) => money(Number(minor), total.currency));
}

/**
 * Shares a quantity by weight, by the same rule, in units of 10^-`decimals`. If `total` is at most the sum of the
 * weights and the weights are whole numbers of such units, nobody gets more than its weight.
 * @throws InvalidShares also when `total` has more than `decimals` decimals
 */
export function allocateQuantity(
  total: Decimal,
  shares: readonly Share[],
  decimals: number,
  tie: TieBreak,
): ReadonlyMap<string, Decimal> {
  if (!total.isFinite() || total.decimalPlaces() > decimals)
    throw new InvalidShares(`${total.toFixed()} can't be shared in units of ${decimals} decimals.`);
  const parts = apportion(toWholeUnits(total, decimals), shares, tie);
  const unit = new Decimal(10).pow(-decimals);
  return mapValues(parts, (units) => unit.times(units.toString()));
}

function apportion(total: bigint, shares: readonly Share[], tie: TieBreak): Map<string, bigint> {
  const weights = toIntegerWeights(shares);
  const totalWeight = sumBigInts([...weights.values()]);
  if (totalWeight === 0n) throw new InvalidShares('There is nothing to share by: the weights add up to zero.');

  const sign = total < 0n ? -1n : 1n;
  const units = sign * total;
  const quotas = [...weights].map(([id, weight]) => {
    // The exact quota is this product divided by `totalWeight`. It is split into a whole number and a remainder.
    const product = units * weight;
    return { id, floor: product / totalWeight, remainder: product % totalWeight };
  });
  const leftoverUnits = units - sumBigInts(quotas.map(({ floor }) => floor));
  const quotasToRoundUp = new Set(pickLargestRemainders(quotas, Number(leftoverUnits), tie));

  const parts = new Map<string, bigint>();
  for (const quota of quotas) {
    const part = quotasToRoundUp.has(quota) ? quota.floor + 1n : quota.floor;
    parts.set(quota.id, sign * part);
  }
  return parts;
}

interface Quota {
  readonly id: string;
  readonly remainder: bigint;
}

/** Hashing is slow. So ranks are only calculated for equal remainders of which some are picked and some are not. */
function pickLargestRemainders(quotas: readonly Quota[], count: number, tie: TieBreak): Quota[] {
  const byRemainder = quotas.toSorted((a, b) => compare(b.remainder, a.remainder));
  const largestLeftOut = orThrow(byRemainder[count], 'a quota that is rounded down').remainder;
  const larger = byRemainder.filter(({ remainder }) => remainder > largestLeftOut);
  if (larger.length === count) return larger;
  const tied = byRemainder
    .filter(({ remainder }) => remainder === largestLeftOut)
    .map((quota) => ({ quota, rank: calculateTieRank(tie, quota.id) }))
    .toSorted((a, b) => compare(a.rank, b.rank));
  return [...larger, ...tied.map(({ quota }) => quota)].slice(0, count);
}

/** The weights as whole numbers of one common unit, so that quotas and remainders are exact. */
function toIntegerWeights(shares: readonly Share[]): Map<string, bigint> {
  for (const { id, weight } of shares)
    if (!weight.isFinite() || weight.lt(0)) throw new InvalidShares(`The weight of ${id} is ${weight.toFixed()}.`);
  const decimals = Math.max(0, ...shares.map(({ weight }) => weight.decimalPlaces()));
  const weights = new Map<string, bigint>();
  for (const { id, weight } of shares) {
    if (weights.has(id)) throw new InvalidShares(`${id} is named twice.`);
    weights.set(id, toWholeUnits(weight, decimals));
  }
  return weights;
}

/** With 2 decimals, 12.5 becomes 1250. */
const toWholeUnits = (value: Decimal, decimals: number): bigint => BigInt(value.toFixed(decimals).replace('.', ''));

/**
 * The rank of a party among those with equal remainders: a hash that nobody can choose. Each part is preceded by its
 * length (4 bytes, big-endian), so that two different triples never give the same bytes.
 */
function calculateTieRank({ action, line }: TieBreak, id: string): string {
  const parts = [action, line, id].flatMap((part) => {
    const bytes = utf8ToBytes(part);
    const length = new Uint8Array(4);
    new DataView(length.buffer).setUint32(0, bytes.length);
    return [length, bytes];
  });
  return bytesToHex(sha256(concatBytes(...parts)));
}

const sumBigInts = (values: readonly bigint[]): bigint => values.reduce((sum, value) => sum + value, 0n);

function compare<Value extends bigint | string>(a: Value, b: Value): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}

const mapValues = <From, To>(map: ReadonlyMap<string, From>, change: (value: From) => To): Map<string, To> =>
  new Map([...map].map(([key, value]) => [key, change(value)]));
