// The part of an account that later events build on. An auditor who may not see its earlier events starts from it.
import { Map, OrderedMap, Set as ImmutableSet } from 'immutable';
import { pick } from 'es-toolkit';
import { getOrThrow } from '../../framework/get-or-throw';
import { isJointAction } from '../chart';
import type { Match, OpenAccount } from './account';
import { billsOfSameDebt, ownCharges } from './continued-bills';
import { ownersPartId, paymentOfDifference, wholeBillId } from './item-ids';
import { allItems, type Item, type Items } from './items';

/** Whether its amount enters savings or kept commitments. That of dues, payments and expenses does not. */
export const entersResults = ({ kind, observed, action, undoes }: Item): boolean =>
  kind === 'OBLIGATION' && undoes === undefined && (observed !== undefined || (!!action && isJointAction(action)));

/** What tells how an item settled a bill, and how it is linked with other items. */
const outlineFields = [
  ...(['itemId', 'nth', 'kind', 'undoes', 'continues', 'continuedBy', 'dues', 'lapsed'] as const),
  ...(['paidAt', 'countsFrom', 'datedAt', 'guaranteed', 'payer'] as const),
];

/** An item without its amounts. Only their signs are left. */
function outlineOf(item: Item): Item {
  const { continues, ...links } = pick(item, outlineFields);
  const amounts = { minor: Math.sign(item.minor), left: Math.sign(item.left), open: 0, lost: 0 };
  return {
    ...links,
    ...amounts,
    ...(continues && { continues: { ...continues, minor: 1 } }),
    changed: [],
    matchedBy: [],
  };
}

/** A bill with its amounts, and without its texts. */
const billOf = (item: Item): Item => ({
  ...outlineOf(item),
  ...pick(item, ['minor', 'left', 'open', 'lost', 'matchedBy', 'action', 'against', 'observed']),
  ...pick(item, ['disputed', 'excused', 'decidedBy']),
});

/** These items, and all that they lead to. */
function reachedFrom(items: Items, ids: readonly string[], next: (item: Item) => (string | undefined)[]): Item[] {
  const reached = new Set(ids);
  for (const id of reached)
    for (const other of items.has(id) ? next(getOrThrow(items, id)) : []) if (other) reached.add(other);
  return [...reached].flatMap((id) => items.get(id) ?? []);
}

/** The items that change, or are stated again, together with this one. */
const changedWith = (items: Items, item: Item) => [
  item.undoes,
  ...ownCharges(items, item.itemId),
  ...billsOfSameDebt(items, item).map(({ itemId }) => itemId),
];

/** The items that the figures of a bill look at. */
const readWith = (items: Items, item: Item) => [
  ...changedWith(items, item),
  ...item.dues.map(({ by }) => by),
  paymentOfDifference(item.itemId),
];

/**
 * The bills of joint actions and loans that later events name keep their amounts, and how much of them was settled when.
 * Other items that these events or bills lead to lose their amounts, and the rest is left out.
 * @param named the ids that occur in the later events and their facts
 */
export function carriedAccount(account: OpenAccount, named: ReadonlySet<string>): OpenAccount {
  const changed = reachedFrom(account.items, [...named], (item) => changedWith(account.items, item));
  const bills = changed.filter(entersResults);
  const matches = Map(
    bills.flatMap(({ matchedBy }) => matchedBy).map((key) => [key, getOrThrow(account.matches, key)]),
  );
  const items = [...outlines(account, changed, matches), ...neighbours(account, changed, named)];
  return {
    ...pick(account, ['status', 'whose', 'currency']),
    items: OrderedMap([...items, ...bills.map(billOf)].map((item) => [item.itemId, item])),
    matches,
    open: ImmutableSet(),
    entered: Map(),
    rejected: Map(),
    prepaidBills: account.prepaidBills?.filter((id) => isAbout(id, changed, named)) ?? ImmutableSet(),
    notices: (account.notices ?? OrderedMap()).filter((_, id) => named.has(id)).map((one) => ({ ...one, minor: 1 })),
  };
}

const isAbout = (actionId: string, changed: readonly Item[], named: ReadonlySet<string>): boolean =>
  named.has(actionId) || changed.some(({ action }) => action?.id === actionId);

function outlines({ items }: OpenAccount, changed: readonly Item[], matches: Map<string, Match>): Item[] {
  const matched = [...matches.values()].flatMap(({ debit, credit }) => [debit, credit]);
  const ids = [...changed.map(({ itemId }) => itemId), ...matched];
  return reachedFrom(items, ids, (item) => readWith(items, item)).map((item) => ({
    ...outlineOf(item),
    // What is lost of an advance is a cost of its joint action.
    ...(item.kind === 'PAYMENT' && item.minor > 0 && pick(item, ['action', 'lost'])),
    matchedBy: item.matchedBy.filter((key) => matches.has(key)),
  }));
}

/** How a prepayment or a charge counts depends on whether its joint action has a bill, or a part for the owner. */
function neighbours({ items }: OpenAccount, changed: readonly Item[], named: ReadonlySet<string>): Item[] {
  const ownersParts = changed.flatMap(({ itemId }) => items.get(ownersPartId(wholeBillId(itemId))) ?? []);
  const billsOfPurchases = allItems(items)
    .filter(({ action, observed }) => observed && action?.kind === 'bulkPurchase' && isAbout(action.id, changed, named))
    .map((item) => ({ ...outlineOf(item), ...pick(item, ['action', 'observed']) }));
  return [...ownersParts.map(outlineOf), ...billsOfPurchases];
}
