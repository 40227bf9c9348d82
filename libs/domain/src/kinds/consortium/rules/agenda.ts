// What an agenda may contain, and which of its changes members must hear of in time.
import { isEqual } from 'es-toolkit';
import { money, type Refusal } from '@jointly/kernel';
import type { Motion } from '../events';
import { refusal } from '../refusals';
import type { Consortium, ListedItem } from '../state/consortium';
import { afterAccounts, shareCapital } from '../state/share-value';
import { amendedRules, requireStatutesRule } from '../state/statutes';
import { motionRefusal, type When } from './motions';
import { freeSeats } from './votes';

/**
 * Fills in the amount of a motion to approve the annual accounts, unless the motion has one. The amount is the net
 * assets that were last noted from the books: the share capital plus the surplus. Other motions stay as they are.
 */
export function withNetAssets(consortium: Consortium, motion: Motion): Motion {
  const { bookSurplus, currency } = consortium;
  if (bookSurplus === undefined || motion.subject !== 'APPROVE_ACCOUNTS') return motion;
  const netAssets = money(Math.max(0, bookSurplus + shareCapital(consortium).minor), currency);
  // The motion's own amount, if it has one, overwrites the net assets.
  return { amount: netAssets, ...motion };
}

/** Gives the motions the ids `<prefix>_01`, `<prefix>_02`, and so on. */
export const numberAgendaItems = (prefix: string, motions: readonly Motion[]): ListedItem[] =>
  motions.map((motion, index) => ({ itemId: `${prefix}_${String(index + 1).padStart(2, '0')}`, motion }));

/**
 * Returns the refusal if this motion of the agenda is impossible. A payout can rest on accounts that an earlier item of
 * the same meeting approves. So a refused motion is checked again as if those accounts were approved.
 */
export function itemRefusal(consortium: Consortium, agenda: readonly Motion[], motion: Motion, when: When) {
  const presentRefusal = motionRefusal(consortium, motion, when);
  if (!presentRefusal) return undefined;
  const earlierMotions = agenda.slice(0, agenda.indexOf(motion));
  const netAssets = earlierMotions.findLast(({ subject }) => subject === 'APPROVE_ACCOUNTS')?.amount;
  if (!netAssets) return presentRefusal;
  return motionRefusal(afterAccounts(consortium, netAssets), motion, when);
}

/**
 * Refuses an agenda that elects somebody to a board without a free seat. The agenda can free seats itself, by
 * dismissing a member of the board or by raising the number of seats in the statutes.
 */
export function seatsRefusal(consortium: Consortium, agenda: readonly Motion[]): Refusal | undefined {
  if (!agenda.some(({ office }) => office === 'BOARD')) return undefined;
  const rules = amendedRules(
    consortium.rules,
    agenda.flatMap((motion) => motion.rules ?? []),
  );
  const amended = { ...consortium, rules };
  // The seat of a person whom the agenda dismisses, or who stands for election again, counts as free.
  const namedPeople = new Set(agenda.map(({ personId }) => personId));
  if (freeSeats(amended, 'BOARD', namedPeople) > 0) return undefined;
  const { value: seats, clause } = requireStatutesRule(amended, 'BOARD_SEATS');
  return refusal('BOARD_FULL', { most: seats, clause });
}

/**
 * Whether the first motion must be voted on before the `later` one. The accounts come before a payout. Dismissals and
 * changes of the statutes come before an election. The approval of spending above the officers' limit comes last.
 */
function comesBefore({ subject }: Motion, later: Motion): boolean {
  if (later.subject === 'PAY_OUT') return subject === 'APPROVE_ACCOUNTS';
  if (later.subject === 'ELECT') return subject === 'DISMISS' || subject === 'CHANGE_STATUTES';
  return later.subject === 'APPROVE_EXCESS';
}

/** Inserts a new item before the first item that must follow it, or else at the end. */
export function withItemAdded(items: readonly ListedItem[], added: ListedItem): ListedItem[] {
  const index = items.findIndex(({ motion }) => comesBefore(added.motion, motion));
  return items.toSpliced(index < 0 ? items.length : index, 0, added);
}

/**
 * Whether a motion is the one that was announced to the members, or differs from it only by a lower amount. The net
 * assets in a motion to approve the accounts must stay the same, since lower net assets lower the value of each share.
 */
function asksNoMore(announced: Motion, motion: Motion): boolean {
  if (!announced.amount || !motion.amount || motion.subject === 'APPROVE_ACCOUNTS') return isEqual(announced, motion);
  if (motion.amount.minor > announced.amount.minor) return false;
  const withAnnouncedAmount = { ...motion, amount: announced.amount };
  return isEqual(announced, withAnnouncedAmount);
}

/**
 * Whether members who read the earlier agenda could be surprised by the new one. A lower amount and a withdrawn item
 * surprise nobody, except that a withdrawn candidate leaves the office to the others.
 */
export function needsNotice(before: readonly ListedItem[], after: readonly ListedItem[]): boolean {
  const wasAnnounced = ({ itemId, motion }: ListedItem) =>
    before.some((announced) => announced.itemId === itemId && asksNoMore(announced.motion, motion));
  const withdrawnItems = before.filter(({ itemId }) => !after.some((item) => item.itemId === itemId));
  const leavesRivals = ({ motion: { office } }: ListedItem) =>
    office !== undefined && after.some(({ motion }) => motion.office === office);
  return !after.every(wasAnnounced) || withdrawnItems.some(leavesRivals);
}
