// What an agenda may contain, and which of its changes members must hear of in time.
import { isEqual } from 'es-toolkit';
import { money, type Instant, type Refusal } from '@jointly/kernel';
import type { Motion } from '../events';
import { refusal } from '../refusals';
import type { Consortium, ListedItem } from '../state/consortium';
import { afterAccounts, shareCapital } from '../state/share-value';
import { amendedRules, requireStatutesRule } from '../state/statutes';
import { motionRefusal } from './motions';
import { freeSeats } from './votes';

/** Accounts that name no amount get the net assets that were last noted from the books. */
export function withNetAssets(consortium: Consortium, motion: Motion): Motion {
  const { bookSurplus, currency } = consortium;
  if (bookSurplus === undefined || motion.subject !== 'APPROVE_ACCOUNTS') return motion;
  return { amount: money(Math.max(0, bookSurplus + shareCapital(consortium).minor), currency), ...motion };
}

/** Gives the motions the ids `<prefix>_01`, `<prefix>_02`, and so on. */
export const numberAgendaItems = (prefix: string, motions: readonly Motion[]): ListedItem[] =>
  motions.map((motion, index) => ({ itemId: `${prefix}_${String(index + 1).padStart(2, '0')}`, motion }));

/** A payout can rest on accounts that an earlier item of the same meeting approves. */
export function itemRefusal(consortium: Consortium, agenda: readonly Motion[], motion: Motion, now: Instant) {
  const refused = motionRefusal(consortium, motion, now);
  const earlierMotions = agenda.slice(0, agenda.indexOf(motion));
  const accounts = earlierMotions.findLast(({ subject }) => subject === 'APPROVE_ACCOUNTS');
  return refused && accounts?.amount ? motionRefusal(afterAccounts(consortium, accounts.amount), motion, now) : refused;
}

/** An election to a full board is refused before the members vote, since no candidate could get a seat. */
export function seatsRefusal(consortium: Consortium, agenda: readonly Motion[]): Refusal | undefined {
  if (!agenda.some(({ office }) => office === 'BOARD')) return undefined;
  const rules = amendedRules(
    consortium.rules,
    agenda.flatMap((motion) => motion.rules ?? []),
  );
  const amended = { ...consortium, rules };
  const candidates = new Set(agenda.map(({ personId }) => personId));
  if (freeSeats(amended, 'BOARD', candidates) > 0) return undefined;
  const { value: seats, clause } = requireStatutesRule(amended, 'BOARD_SEATS');
  return refusal('BOARD_FULL', { most: seats, clause });
}

/** Accounts come before a payout, a dismissal before elections, and the officers' excess last. */
function comesBefore({ subject }: Motion, later: Motion): boolean {
  if (later.subject === 'PAY_OUT') return subject === 'APPROVE_ACCOUNTS';
  if (later.subject === 'ELECT') return subject === 'DISMISS' || subject === 'CHANGE_STATUTES';
  return later.subject === 'APPROVE_EXCESS';
}

/** A new item comes last, unless another one may depend on it. */
export function withItemAdded(items: readonly ListedItem[], added: ListedItem): ListedItem[] {
  const index = items.findIndex(({ motion }) => comesBefore(added.motion, motion));
  return items.toSpliced(index < 0 ? items.length : index, 0, added);
}

/**
 * Whether a motion is the one that members were given notice of, at most with a lower amount. The net assets in
 * accounts must stay the same, since lower ones lower the value of each share.
 */
function asksNoMore(noticed: Motion, motion: Motion): boolean {
  if (!noticed.amount || !motion.amount || motion.subject === 'APPROVE_ACCOUNTS') return isEqual(noticed, motion);
  return motion.amount.minor <= noticed.amount.minor && isEqual(noticed, { ...motion, amount: noticed.amount });
}

/**
 * Whether members who read the earlier agenda could be surprised by the new one. A lower amount and a withdrawn item
 * surprise nobody, except that a withdrawn candidate leaves the office to the others.
 */
export function needsNotice(before: readonly ListedItem[], after: readonly ListedItem[]): boolean {
  const isCovered = ({ itemId, motion }: ListedItem) =>
    before.some((noticed) => noticed.itemId === itemId && asksNoMore(noticed.motion, motion));
  const withdrawn = before.filter(({ itemId }) => !after.some((item) => item.itemId === itemId));
  const leavesRivals = ({ motion: { office } }: ListedItem) =>
    office !== undefined && after.some(({ motion }) => motion.office === office);
  return !after.every(isCovered) || withdrawn.some(leavesRivals);
}
