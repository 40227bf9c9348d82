// Moves an account's items to another accounting date, after the day of a delivery, weighing or use was corrected. For
// example, a bill was dated 5 January, but the goods came on 17 December. The bill then counts in the old year. It
// keeps its id, its due date and its payments. Each of the `moves` names the billing that posted the items
// (`sourceId`), the wrong day (`from`) and the right one (`to`).
import { accept, earliest, ifSet, latest, localDay, money, partId, type Instant } from '@jointly/kernel';
import type { AssociationLookups } from '../../authority';
import { withAssociation } from '../../framework/lookups';
import { requireExisting } from '../../framework/existing';
import { getOrThrow } from '../../framework/get-or-throw';
import { dayMovesSchema, type AccountEvent, type Action } from '../events';
import { Draft } from '../rules/draft';
import { doubleEntryLines } from '../rules/lines';
import { listLinkedItems, describeRevision } from '../rules/linked-items';
import { listWriteOffs } from '../rules/obligation-dates';
import { findItem, findOriginalItemId, type OpenAccount } from '../state/account';
import { hasOwnDay, isChangeByDispute } from '../state/item-ids';
import { itemsOfAction, requireItemDate, withItemDate, type Item } from '../state/items';
import { systemCommand } from './system-command';

export const RedateItems = systemCommand({
  type: 'RedateItems',
  description: 'The system moves what a joint action has posted to the corrected day of its trade.',
  fields: { moves: dayMovesSchema },
  lookups: withAssociation,
  decide: ({ data: { action, party, moves } }, before, { association }: AssociationLookups) => {
    if (before.status === 'ABSENT') return accept();
    const toDay = (at: Instant) => localDay(at, requireExisting(association.state).timeZone);
    const sources = moves.map((move) => ({ ...move, prefixes: listIdPrefixes(move.sourceId, party.id) }));
    const events: AccountEvent[] = [];
    let account = before;
    for (const item of itemsOfAction(before.items, action).filter(followsTrade)) {
      const source = sources.find(({ prefixes }) => prefixes.some((prefix) => item.itemId.startsWith(prefix)));
      if (!source) continue;
      // An item's income follows the trade (`earnedAt`) even if the item itself can't move.
      const day = toDay(item.earnedAt ?? requireItemDate(item));
      const datedAt = postponeIfTooEarly(account, item, source.to);
      const wasOnWrongDay = day === toDay(source.from) || day === toDay(postponeIfTooEarly(before, item, source.from));
      if (!wasOnWrongDay || day === toDay(item.earnedAt ? source.to : datedAt)) continue;
      events.push(...redatingEvents(account, item, item.action ?? action, { datedAt, earnedAt: source.to }));
      account = { ...account, items: withItemDate(account.items, item.itemId, datedAt) };
    }
    return accept(...events);
  },
});

/** How the ids of a billing's items can begin: with its own id, or with one that it derived for this party. */
const listIdPrefixes = (sourceId: string, partyId: string): string[] => [
  sourceId,
  ...['charge', 'credit', 'item'].map((kind) => partId(kind, sourceId, partyId)),
];

/** A dispute's reduction stays where it is. So does an item with a day of its own, such as a credit for empties. */
const followsTrade = (item: Item): boolean => !isChangeByDispute(item) && !hasOwnDay(item.itemId);

/** A correction never counts before the item that it corrects, or before a write-off that came between them. */
function postponeIfTooEarly(
  account: OpenAccount,
  { kind, undoes, debtId, itemId, action, nth }: Item,
  day: Instant,
): Instant {
  // A reduction names its bill in `undoes`, and an increase in `debtId`. `nth` is the order of posting.
  const correctsBill = kind === 'OBLIGATION' && (undoes ?? debtId ?? itemId) !== itemId;
  const writeOffs = correctsBill && action ? listWriteOffs(account, action).filter((loss) => loss.nth < nth) : [];
  return [findItem(account, undoes), ...writeOffs].map((earlier) => earlier?.datedAt ?? day).reduce(latest, day);
}

type NewDates = Readonly<Record<'datedAt' | 'earnedAt', Instant>>;

/** One event reverses the double entry on the wrong day, and another repeats it on the right day. */
function redatingEvents(
  account: OpenAccount,
  item: Item,
  action: Action,
  { datedAt, earnedAt }: NewDates,
): AccountEvent[] {
  const { itemId, kind, minor, against, to } = item;
  const buildEntry = (sign: number) => {
    const posting = { itemId, kind, action, amount: money(sign * minor, account.currency), ...ifSet({ against, to }) };
    return { ...account.whose, itemId, action, lines: doubleEntryLines(new Draft(account, itemId), posting) };
  };
  const openField = kind !== 'TRANSFER' && describeOpenChange(account, item, datedAt);
  const { currency } = account;
  const earnedBefore = item.earnedAt && { earnedAt: item.earnedAt, currency };
  const earnedNow = item.earnedAt && { earnedAt, currency };
  return [
    { type: 'ItemRedated', data: { ...buildEntry(-1), step: 'OFF', datedAt: requireItemDate(item), ...earnedBefore } },
    { type: 'ItemRedated', data: { ...buildEntry(1), step: 'ON', datedAt, ...openField, ...earnedNow } },
  ];
}

/** The fields from which statements recalculate what was open between the two days. */
function describeOpenChange(account: OpenAccount, item: Item, to: Instant) {
  const { itemId, minor } = getOrThrow(account.items, findOriginalItemId(account.items, item.itemId));
  const from = requireItemDate(item);
  return {
    openChange: { itemId, minor: Math.sign(minor) * item.minor, from },
    ...describeRevision(listLinkedItems(account, [itemId], earliest(from, to))),
  };
}
