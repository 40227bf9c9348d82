// Moves the items of a trade to its corrected day. They keep their ids, due dates and matches.
import { uniqBy } from 'es-toolkit';
import { accept, ifSet, latest, money, partId, type Instant } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import type { AccountEvent, Action } from '../events';
import { Draft } from '../rules/draft';
import { doubleEntryLines } from '../rules/lines';
import { dayMoveFields } from '../settlement/moved-days';
import { findItem, findOriginalItemId, type Match, type OpenAccount } from '../state/account';
import { getMatches } from '../state/balances';
import { isChangeByDispute } from '../state/item-ids';
import { itemsOfAction, requireItemDate, withItemDate, type Item, type Items } from '../state/items';
import { systemCommand } from './system-command';

export const RedateItems = systemCommand({
  type: 'RedateItems',
  description: 'The system moves what a joint action has posted to the corrected day of its trade.',
  fields: dayMoveFields,
  decide: ({ data: { action, sources, from, to } }, before) => {
    if (before.status === 'ABSENT') return accept();
    const events: AccountEvent[] = [];
    let account = before;
    for (const item of listItemsOfSources(before, action, sources)) {
      const datedAt = limitDate(account, item, to);
      if (item.datedAt !== limitDate(before, item, from) || item.datedAt === datedAt) continue;
      events.push(...redatingEvents(account, item, item.action ?? action, datedAt));
      account = { ...account, items: withItemDate(account.items, item.itemId, datedAt) };
    }
    return accept(...events);
  },
});

/** A decision that bills or credits many members derives an id for each. A dispute is no part of the trade. */
function listItemsOfSources({ items, whose }: OpenAccount, action: Action, sources: readonly string[]): Item[] {
  const prefixes = sources.flatMap((id) => [
    id,
    ...['charge', 'credit', 'item'].map((kind) => partId(kind, id, whose.party.id)),
  ]);
  return itemsOfAction(items, action)
    .filter((item) => action.part === undefined || item.action?.part === action.part)
    .filter((item) => !isChangeByDispute(item) && prefixes.some((prefix) => item.itemId.startsWith(prefix)));
}

/** A correction never counts before the item that it corrects. */
const limitDate = (account: OpenAccount, { undoes }: Item, day: Instant): Instant =>
  latest(day, findItem(account, undoes)?.datedAt ?? day);

function redatingEvents(account: OpenAccount, item: Item, action: Action, datedAt: Instant): AccountEvent[] {
  const { itemId, kind, minor, against, to } = item;
  const buildEntry = (sign: number) => {
    const posting = { itemId, kind, action, amount: money(sign * minor, account.currency), ...ifSet({ against, to }) };
    return { ...account.whose, itemId, action, lines: doubleEntryLines(new Draft(account, itemId), posting) };
  };
  const openChanges = kind === 'TRANSFER' ? [] : listOpenChanges(account, item, action, datedAt);
  return [
    { type: 'ItemRedated', data: { ...buildEntry(-1), step: 'OFF', datedAt: requireItemDate(item) } },
    { type: 'ItemRedated', data: { ...buildEntry(1), step: 'ON', datedAt, openChanges } },
  ];
}

/** Lists what the item opened or took back, and what was settled on a day that depends on it. */
function listOpenChanges(account: OpenAccount, item: Item, action: Action, to: Instant) {
  const { items } = account;
  const original = getOrThrow(items, findOriginalItemId(items, item.itemId));
  const minor = Math.sign(original.minor) * item.minor;
  const movedItems = withItemDate(items, item.itemId, to);
  const settlements = listSettlements(account, item, action).flatMap((match) => {
    const sides = [match.debit, match.credit];
    const dates = { from: dateMatch(items, match), to: dateMatch(movedItems, match) };
    const isLoss = sides.some((id) => getOrThrow(items, id).kind === 'WRITE_OFF');
    const stays = isLoss || match.minor === 0 || dates.from === dates.to;
    return stays ? [] : sides.map((itemId) => ({ itemId, minor: -match.minor, ...dates }));
  });
  return [{ itemId: original.itemId, minor, from: requireItemDate(item), to }, ...settlements];
}

/** Lists the matches around an item as they were first made, and what the action's corrections took off them. */
function listSettlements(account: OpenAccount, { itemId, changed }: Item, action: Action): Match[] {
  const { items } = account;
  const touchedIds = [findOriginalItemId(items, itemId), ...changed.flatMap(({ debit, credit }) => [debit, credit])];
  const matches = touchedIds.flatMap((id) => getMatches(account, id));
  const corrections = itemsOfAction(items, action).flatMap((correction) =>
    correction.changed.flatMap((change) => [
      { ...change, minor: -change.minor },
      { ...change, by: correction.itemId },
    ]),
  );
  return [...uniqBy(matches, ({ debit, credit, by }) => `${debit} ${credit} ${by}`), ...corrections];
}

const dateMatch = (items: Items, { debit, credit, by }: Match): Instant =>
  [debit, credit, by].flatMap((id) => items.get(id)?.datedAt ?? []).reduce(latest);
