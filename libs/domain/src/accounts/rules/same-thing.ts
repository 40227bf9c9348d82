// An obligation corrects only items for the same thing: the same part of a joint action, and the same kind of cost or
// income.
import { intersection } from 'es-toolkit';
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

/**
 * Lists the number of an item's document, and the numbers of those that it credits or replaces. The first entry is
 * undefined for an item without a document, such as the difference after a hand-out.
 */
export const listDocumentNumbers = ({
  document,
  formerDocuments = [],
}: Pick<Obligation, 'document' | 'formerDocuments'>) => [document, ...formerDocuments];

/** Whether both go back to the same invoice. */
export const sharesDocument = (item: Item, obligation: Obligation): boolean =>
  item.document !== undefined && intersection(listDocumentNumbers(item), listDocumentNumbers(obligation)).length > 0;
