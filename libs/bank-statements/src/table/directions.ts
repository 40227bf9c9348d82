// Finds out whether each payment came in or went out.
import { omit } from 'es-toolkit';
import { cameIn } from './balance';
import { AmbiguousList, type Direction, type PlacedRow } from '../list';

/** A booking on the bank’s list, as its line has it. */
type ParsedRow = Omit<PlacedRow, 'direction'> & {
  readonly direction?: Direction | undefined;
  /** Whether the amount has a minus. Then its direction is known. */
  readonly isNegative: boolean;
  readonly balance?: number | undefined;
};

/** A booking, or only a balance. */
export type Step = ParsedRow | { readonly balance: number };

/**
 * If some amounts have a minus, all others came in. If none has, the running balances show the direction. Without
 * balances, all came in. @throws AmbiguousList if a list shows the direction of some bookings only
 */
export function withDirections(steps: readonly Step[]): PlacedRow[] {
  const bookings = steps.filter((step) => 'day' in step);
  const hasDirectionOrBalance =
    bookings.some(({ direction }) => direction) || steps.some(({ balance }) => balance !== undefined);
  const hasMinus = bookings.some(({ isNegative }) => isNegative);
  const needsBalances = hasDirectionOrBalance && !hasMinus && bookings.some(({ direction }) => !direction);
  const isReceived = needsBalances ? byBalances(steps, bookings) : () => true;
  return steps.flatMap((step, index) => {
    if (!('day' in step)) return [];
    const row = omit(step, ['balance', 'isNegative']);
    const received = row.direction ? row.direction === 'IN' : isReceived(index);
    if (received === undefined) throw new AmbiguousList('COLUMNS', `${row.day} ${row.text} ${row.amount}`);
    return [{ ...row, direction: received ? 'IN' : 'OUT' }];
  });
}

function byBalances(steps: readonly Step[], bookings: readonly ParsedRow[]): (index: number) => boolean | undefined {
  const isNewestFirst = bookings.length > 0 && bookings[0]!.day > bookings.at(-1)!.day;
  const pairs = steps.map((step) => ['day' in step ? Number(step.amount) : 0, step.balance] as const);
  const received = cameIn(pairs, isNewestFirst);
  const known = received?.filter((isReceived, index) => isReceived !== undefined && 'day' in steps[index]!) ?? [];
  // Nothing shows the direction of rows before the first balance. A single such row came in if all others did.
  const allOthersCameIn = received !== undefined && known.length >= bookings.length - 1 && !known.includes(false);
  return (index) => received?.[index] ?? (allOthersCameIn ? true : undefined);
}
