// An obligation corrects only items for the same thing: the same part of a joint action, and the same kind of cost or
// income.
import { intersection } from 'es-toolkit';
import { isOfAction, itemsOfAction, type Item, type Items } from './items';
import type { Action, NewItem } from '../events';

type Thing = Pick<NewItem, 'against'> & { readonly action: Action };
type Documents = Pick<NewItem, 'document' | 'formerDocuments'>;

export const isForSameThing = (item: Item, { action, against }: Thing): boolean =>
  item.kind === 'OBLIGATION' &&
  isOfAction(item, action) &&
  item.action?.part === action.part &&
  item.against === against;

/** Bills, credits and their corrections, in the order of posting. */
export const itemsForSameThing = (items: Items, obligation: Thing): Item[] =>
  itemsOfAction(items, obligation.action).filter((item) => isForSameThing(item, obligation));

/** Bills and credits, without their corrections. */
export const originalsForSameThing = (items: Items, obligation: Thing): Item[] =>
  itemsForSameThing(items, obligation).filter(({ undoes }) => undoes === undefined);

export const billsForSameThing = (items: Items, obligation: Thing): Item[] =>
  itemsForSameThing(items, obligation).filter(({ undoes, minor }) => undoes === undefined && minor > 0);

/**
 * Lists the number of an item's document, and the numbers of those that it credits or replaces. The first entry is
 * undefined for an item without a document, such as the difference after a hand-out.
 */
export const listDocumentNumbers = ({ document, formerDocuments = [] }: Documents) => [document, ...formerDocuments];

/** Whether both go back to the same invoice. */
export const sharesDocument = (item: Item, obligation: Documents): boolean =>
  item.document !== undefined && intersection(listDocumentNumbers(item), listDocumentNumbers(obligation)).length > 0;
