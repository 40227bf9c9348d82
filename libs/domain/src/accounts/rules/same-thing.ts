// An obligation corrects only items for the same thing: the same part of a joint action, and the same kind of cost or income.
import { isOfAction, itemsOfAction, type Item, type Items } from '../state/items';
import type { Obligation } from './obligation';

export const isForSameThing = (item: Item, { action, against }: Obligation): boolean =>
  item.kind === 'OBLIGATION' &&
  isOfAction(item, action) &&
  item.action?.part === action.part &&
  item.against === against;

/** Bills, credits and their corrections, in the order of posting. */
export const itemsForSameThing = (items: Items, obligation: Obligation): Item[] =>
  itemsOfAction(items, obligation.action).filter((item) => isForSameThing(item, obligation));

export const billsForSameThing = (items: Items, obligation: Obligation): Item[] =>
  itemsForSameThing(items, obligation).filter(({ undoes, minor }) => undoes === undefined && minor > 0);
