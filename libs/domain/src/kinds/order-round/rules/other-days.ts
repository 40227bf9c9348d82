// Finds the parts of a round's billing that don't count in the books on the day when its goods arrived (`tradedAt`):
// - `deposits`: a supplier's credit for empty crates and bottles counts on the day of its paper.
// - `leftovers`: a sale from the shelf reverses the write-off of leftovers, but not before that was made.
// - `regained`: the same holds for deposits that were written off and came back.
// Amounts are in minor units.
import { clamp, sumBy, uniq } from 'es-toolkit';
import { groupBy, latest, sumMinor, type Instant } from '@jointly/kernel';
import type { DatedPart } from '../../../accounts/settlement/own-share';
import type { AccountState } from '../../../accounts/state/account';
import { requireItemDate, signedAmountLeft, type Item } from '../../../accounts/state/items';
import { listLostDeposits, listOtherLeftovers } from '../../../accounts/state/store';
import { actionOf } from '../action';
import type { RoundData } from '../events';
import type { Round } from '../state';
import { listDepositCredits } from './deposit-claim';

type Figures = Required<Pick<RoundData<'RoundBilled'>, 'deposits' | 'shelf'>>;

/**
 * Reverses an amount of write-offs as early as possible, but so that their sum is below zero on no day. If 10 were
 * written off on 1 March and 20 on 1 May, a sale of 25 on 1 April reverses 10 on that day and 15 on 1 May.
 */
function scheduleReversals(writeOffs: readonly Item[], amount: number, from: Instant) {
  if (amount <= 0) return [];
  const days = uniq(writeOffs.map((item) => latest(from, requireItemDate(item)))).sort();
  const balances = days.map((day) =>
    sumBy(writeOffs, (item) => (requireItemDate(item) <= day ? signedAmountLeft(item) : 0)),
  );
  // No more can be reversed up to a day than the lowest balance from that day on.
  const takenBy = (index: number) => (index < 0 ? 0 : clamp(Math.min(...balances.slice(index)), 0, amount));
  return days.map((datedAt, index) => ({ datedAt, minor: takenBy(index) - takenBy(index - 1) }));
}

/** The differences for each kind and day, without those of zero. */
function subtractParts(parts: readonly DatedPart[], earlierParts: readonly DatedPart[]): DatedPart[] {
  const signedParts = [...parts, ...earlierParts.map((part) => ({ ...part, minor: -part.minor }))];
  return [...groupBy(signedParts, ({ kind, datedAt }) => `${kind} ${datedAt}`).values()]
    .flatMap((group) => (group[0] ? { ...group[0], minor: sumMinor(group) } : []))
    .filter(({ minor }) => minor !== 0);
}

/**
 * Dates what the round's sales from the shelf reverse of other joint actions' write-offs (`recovered`), less what the
 * round writes off for its own leftovers (`unsold`).
 */
function listRecovered(round: Round, { shelf }: Figures, account: AccountState, tradedAt: Instant) {
  if (shelf.recovered === 0) return [];
  const writeOffs = listOtherLeftovers(account, actionOf(round));
  return scheduleReversals(writeOffs, shelf.recovered - shelf.unsold, tradedAt).map(
    ({ datedAt, minor }): DatedPart => ({
      kind: 'leftovers',
      datedAt,
      minor: -minor,
    }),
  );
}

/** Lists the round's parts that count on other days (`total`), and what this billing posts on those days (`change`). */
export function listOtherDays(round: Round, figures: Figures, account: AccountState, tradedAt: Instant | undefined) {
  if (!tradedAt) return { total: [], change: [] };
  const isOnOtherDay = ({ datedAt, minor }: DatedPart) => datedAt !== tradedAt && minor !== 0;
  const credits = listDepositCredits(round, figures.deposits);
  const total = [...credits, ...listRecovered(round, figures, account, tradedAt)].filter(isOnOtherDay);
  const change = subtractParts(total, round.billing?.otherDays ?? []);

  const newlyRegained = figures.deposits.regained - (round.billing?.deposits?.regained ?? 0);
  if (newlyRegained === 0) return { total, change };
  // Lost deposits come back with the latest of the suppliers' credits that this billing posts.
  const newCredits = change.filter(({ kind, minor }) => kind === 'deposits' && minor < 0);
  const creditedAt = newCredits.map(({ datedAt }) => datedAt).reduce(latest, tradedAt);
  const reversals = scheduleReversals(listLostDeposits(account), newlyRegained, creditedAt);
  const regained = reversals.map((part): DatedPart => ({ kind: 'regained', ...part }));
  return { total, change: [...change, ...regained.filter(isOnOtherDay)] };
}
