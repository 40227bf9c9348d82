// The one rule for a bill that changes after a decision on its dispute: the member pays the decided amount, plus what
// the bill is higher than the disputed one. So the decision's reduction shrinks by what the bill is lower. The rule
// looks only at sums, so it gives the same amount in whatever order invoices and credit notes come and go.
import { sortBy, sumBy } from 'es-toolkit';
import { sumMinor } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import { originalIdOf } from '../state/account';
import { firstBill } from '../state/continued-bills';
import { findDecisionId, isChangeByDispute } from '../state/item-ids';
import { itemsOfDecisions, type Item, type Items } from '../state/items';
import { findCurrentBill, isBillTakenBack, isStandingDecision, reductionsOfDecision } from './dispute-reductions';
import type { Obligation } from './obligation';
import { billsForSameThing, isForSameThing, itemsForSameThing } from './same-thing';

/** The first reduction of a decision, which names the disputed bill. */
export type Decision = Item & { readonly undoes: string };

export interface ReductionChange {
  readonly decision: Decision;
  /** What has to be taken off the member's bills. Below zero if too much is taken off. */
  readonly missing: number;
}

/** The decisions that have lowered a bill for the same thing and were not replaced, the latest first. */
export const listDecisions = (items: Items, obligation: Obligation): Decision[] =>
  itemsOfDecisions(items)
    .filter((item): item is Decision => item.minor < 0 && item.undoes !== undefined)
    .filter((item) => isForSameThing(item, obligation) && isStandingDecision(items, item.itemId))
    .reverse();

/** @param unposted the part of the obligation's amount that is not on the account yet, in minor units */
export function listReductionChanges(items: Items, obligation: Obligation, unposted: number): ReductionChange[] {
  if (!obligation.corrects) return [];
  // What one reduction has lost by a lower bill, another one keeps.
  let lostByLaterDecisions = 0;
  return listDecisions(items, obligation).map((decision) => {
    const change = changeOfBill(items, obligation, decision, unposted) + lostByLaterDecisions;
    const decided = -decision.minor;
    const reduction = Math.max(0, decided + Math.min(change, voidedEarlierCredits(items, obligation, decision)));
    lostByLaterDecisions += Math.max(0, decided - reduction);
    const inForce = sumBy(reductionsOfDecision(items, decision.itemId), ({ left }) => left);
    return { decision, missing: reduction - inForce };
  });
}

/** A credit that corrects no bill, such as one for empties, changes none. */
const changesBill = (item: Item): boolean => !isChangeByDispute(item) && (item.minor > 0 || item.undoes !== undefined);

/** How much higher the disputed bill is than at the decision, with all that corrects or replaces it. */
function changeOfBill(items: Items, obligation: Obligation, decision: Decision, unposted: number): number {
  const { isRelated, replacing } = findDocuments(items, obligation, decision);
  const changes = itemsForSameThing(items, obligation).filter(
    (item) => changesBill(item) && isRelated(item) && (item.nth > decision.nth || replacing.includes(item.document)),
  );
  return sumMinor(changes) + (isRelated(obligation) ? unposted : 0);
}

/** A credit note from before the decision may turn out to be a mistake. The decided amount then still holds. */
function voidedEarlierCredits(items: Items, obligation: Obligation, decision: Decision): number {
  const restoresBill = ({ itemId, undoes }: Item) =>
    undoes !== undefined &&
    getOrThrow(items, undoes).nth < decision.nth &&
    originalIdOf(items, itemId) === decision.undoes;
  const raises = itemsForSameThing(items, obligation).filter(
    (item) => item.nth > decision.nth && item.minor > 0 && !isChangeByDispute(item),
  );
  return sumBy(raises.filter(restoresBill), ({ left }) => left);
}

type Documented = Pick<Obligation, 'document' | 'formerDocuments'>;

/**
 * The suppliers' documents that belong to the disputed bill: its own, and those that credit or replace it. An invoice for
 * something else, such as freight, does not. A bill without a document, such as a prepayment, stands for all of them.
 */
function findDocuments(items: Items, obligation: Obligation, decision: Decision) {
  const sameThing = itemsForSameThing(items, obligation);
  const disputed = getOrThrow(items, decision.undoes).document;
  if (disputed === undefined) return { isRelated: () => true, replacing: [] };

  // Items of earlier versions have no `formerDocuments`. What they did to the reduction shows where they belong.
  const changes = sameThing.filter(({ itemId, undoes = '' }) =>
    [itemId, undoes].map(findDecisionId).includes(decision.itemId),
  );
  const reducedBills = changes.flatMap(({ minor, undoes = '' }) => (minor < 0 ? getOrThrow(items, undoes) : []));
  const related = new Set([...changes, ...reducedBills].flatMap(({ document }) => document ?? []));
  const isRelated = ({ document, formerDocuments = [] }: Documented) =>
    document === undefined || [document, ...formerDocuments].some((number) => related.has(number));
  for (const item of sameThing) if (item.document !== undefined && isRelated(item)) related.add(item.document);

  // The right invoice can be approved before the wrong one is taken back, and even before the decision.
  const replacedBy = isRelated(obligation) && isBillTakenBack(items, decision.undoes) ? obligation.replacedBy : [];
  for (const number of replacedBy ?? []) related.add(number);
  const replacing = [...reducedBills.map(({ document }) => document), ...(replacedBy ?? [])];
  return { isRelated, replacing: replacing.filter((number) => number !== undefined && number !== disputed) };
}

/** Whether a bill is the one that has the decision's reduction, or continues it. */
export const isDecidedDebt = (items: Items, decision: Decision, bill: Item): boolean =>
  firstBill(items, bill).itemId === firstBill(items, getOrThrow(items, findCurrentBill(items, decision.undoes))).itemId;

/** The bills from which a missing reduction is taken, in this order: the disputed debt, related bills, all others. */
export function listBillsToReduce(items: Items, obligation: Obligation, decision: Decision): Item[] {
  const { isRelated } = findDocuments(items, obligation, decision);
  return sortBy(billsForSameThing(items, obligation), [
    (bill) => Number(!isDecidedDebt(items, decision, bill)),
    (bill) => Number(!isRelated(bill)),
    (bill) => -bill.nth,
  ]);
}
