// Finds the changes of open amounts that move with an item. For example, a bill of 5 January was paid on 28 December,
// so the two settled each other on 5 January. If the bill moves to 17 December, that settlement moves to 28 December.
import { uniqBy } from 'es-toolkit';
import { groupBy, latest, sumMinor, type Instant } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import { findOriginalItemId, type Match, type OpenAccount } from '../state/account';
import { getMatches } from '../state/balances';
import { allItems, requireItemDate, withItemDate, type Item, type Items } from '../state/items';

/** Lists what the item opened or took back, and what was settled on a day that depends on it. */
export function listOpenChanges(account: OpenAccount, item: Item, to: Instant) {
  const { items } = account;
  const original = getOrThrow(items, findOriginalItemId(items, item.itemId));
  const minor = Math.sign(original.minor) * item.minor;
  const movedItems = withItemDate(items, item.itemId, to);
  const changes = listSettlements(account, item)
    .filter((match) => isDatedByItems(items, match))
    .flatMap((match) => {
      const dates = { from: dateMatch(items, match), to: dateMatch(movedItems, match) };
      return [match.debit, match.credit].map((itemId) => ({ itemId, minor: -match.minor, ...dates }));
    });
  const sums = [...groupBy(changes, (change) => `${change.itemId} ${change.from} ${change.to}`).values()]
    .flatMap((group) => (group[0] ? { ...group[0], minor: sumMinor(group) } : []))
    .filter((change) => change.minor !== 0 && change.from !== change.to);
  return [{ itemId: original.itemId, minor, from: requireItemDate(item), to }, ...sums];
}

/**
 * Lists the matches around an item as they were first made, and each later change of them. The account keeps only the
 * present amount of a match, so each change is taken off it, and listed again under the item that made it.
 * If a payment of 100 bounced, its match is now 0. The list has +100 by the payment, and -100 by the reversal.
 */
function listSettlements(account: OpenAccount, { itemId, changed }: Item): Match[] {
  const { items } = account;
  const touchedIds = [findOriginalItemId(items, itemId), ...changed.flatMap(({ debit, credit }) => [debit, credit])];
  const matches = touchedIds.flatMap((id) => getMatches(account, id));
  if (matches.length === 0) return [];
  const laterChanges = allItems(items).flatMap((laterItem) =>
    laterItem.changed.flatMap((change) => [
      { ...change, minor: -change.minor },
      { ...change, by: laterItem.itemId },
    ]),
  );
  return [...uniqBy(matches, ({ debit, credit, by }) => `${debit} ${credit} ${by}`), ...laterChanges];
}

/** A write-off keeps its day. So does a match that no posting made, such as that of an advance which was freed. */
const isDatedByItems = (items: Items, { debit, credit, by }: Match): boolean =>
  items.has(by) && [debit, credit].every((id) => getOrThrow(items, id).kind !== 'WRITE_OFF');

const dateMatch = (items: Items, { debit, credit, by }: Match): Instant =>
  [debit, credit, by].map((id) => requireItemDate(getOrThrow(items, id))).reduce(latest);
