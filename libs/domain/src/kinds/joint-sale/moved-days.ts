// A joint sale counts in the books on the day when its goods were weighed. If that time is corrected, say from 5
// January to 17 December, all that it dated moves too: the member's advance, the buyer's bill for the lot, the costs
// and the shared proceeds. This file lists these moves. Each names the accounts (`parties`), the postings (`sourceIds`)
// and both days. `creditor(action)` is the book's own account.
// `followLast` recalculates a day that was the last of several weighings. With weighings of 3 and 9 May, and the second
// corrected to 1 May, it returns a move from 9 to 3 May.
import { compact } from 'es-toolkit';
import { groupBy } from '@jointly/kernel';
import { followLast, moveDays, withMovedDay } from '../../accounts/settlement/moved-days';
import type { DayChange, MovedDays, PossibleMove } from '../../accounts/settlement/moved-days';
import { creditor, memberParty, supplierParty } from '../../accounts/settlement/postings';
import type { SaleData } from './events';
import { actionOf, type Delivery, type Lot, type Sale } from './state';
import { getOrThrow } from '../../framework/get-or-throw';

type Weighing = Pick<SaleData<'SaleDelivered'>, 'corrects' | 'movedFrom' | 'weighedAt' | 'quantity'>;

/** The time of each delivery before and after the correction. */
type Weighings = ReadonlyMap<string, DayChange>;

/**
 * Returns the date fields for the event of a corrected delivery, or undefined if nothing moves. The wrong entry is
 * named in `corrects`, or in `movedFrom` if it was made for another member.
 */
export function followWeighing(sale: Sale, { corrects, movedFrom, weighedAt, quantity }: Weighing) {
  const wrongId = corrects ?? movedFrom;
  const wrongDelivery = sale.deliveries.get(wrongId ?? '');
  if (!wrongDelivery || wrongDelivery.weighedAt === weighedAt || quantity.value === '0') return undefined;
  const weighings = new Map(
    sale.deliveries.map(({ weighedAt: from }, id) => ({ from, to: id === wrongId ? weighedAt : from })),
  );
  const { enterpriseId, itemIds = [], tradedAt: from } = wrongDelivery;
  const advance = { parties: [memberParty(enterpriseId)], sourceIds: itemIds };
  return {
    ...(from && { tradedAt: weighedAt }),
    ...moveDays(actionOf(sale), [
      // The advance of a wrong member is taken back on its own day.
      ...(corrects && itemIds.length > 0 ? [{ ...advance, from, to: weighedAt }] : []),
      ...moveLots(sale, weighings),
      ...moveCosts(sale, weighings),
      ...moveProceeds(sale, weighings),
    ]),
  };
}

/** A lot is the deliveries that go to the buyer together. It has the day of the last one. */
const followLot = ({ result, deliveries }: Lot, weighings: Weighings): DayChange =>
  followLast(result?.tradedAt, compact(deliveries.map(({ deliveryId }) => weighings.get(deliveryId))));

function moveLots(sale: Sale, weighings: Weighings): PossibleMove[] {
  const action = actionOf(sale);
  const itemIds = groupBy([...sale.items.keys()].sort(), (itemId) => getOrThrow(sale.items, itemId).of);
  return [...sale.lots].map(([lotId, lot]) => ({
    parties: [creditor(action), ...compact([lot.contract?.buyerId]).map(supplierParty)],
    sourceIds: [lotId, ...(itemIds.get(lotId) ?? [])],
    ...followLot(lot, weighings),
  }));
}

function moveCosts(sale: Sale, weighings: Weighings): PossibleMove[] {
  const action = actionOf(sale);
  const costsWithoutDay = [...sale.costs.values()].filter(({ hasOwnDay }) => !hasOwnDay);
  return costsWithoutDay.map(({ supplierId, itemIds = [], tradedAt }) => ({
    parties: [creditor(action, supplierId)],
    sourceIds: itemIds,
    ...followLast(tradedAt, [...weighings.values()]),
  }));
}

function moveProceeds(sale: Sale, weighings: Weighings): PossibleMove[] {
  const { datedSharings, contract, credits } = sale;
  if (!datedSharings || !contract) return [];
  const action = actionOf(sale);
  const parties = [creditor(action), supplierParty(contract.buyerId), ...[...credits.keys()].sort().map(memberParty)];
  return datedSharings.map(({ shareId, tradedAt, lotIds }) => {
    const lotDays = compact(lotIds.map((lotId) => sale.lots.get(lotId))).map((lot) => followLot(lot, weighings));
    return { parties, sourceIds: [shareId], ...followLast(tradedAt, lotDays) };
  });
}

/** Applies the moves to the sale's own state, so that later corrections get the new days. */
export function withMovedDays(sale: Sale, moves: MovedDays | undefined): Sale {
  if (!moves) return sale;
  const { lots, costs, credits, datedSharings } = sale;
  return {
    ...sale,
    lots: lots.map((lot, id) => (lot.result ? { ...lot, result: withMovedDay(lot.result, id, moves) } : lot)),
    costs: costs.map((cost, id) => withMovedDay(cost, id, moves)),
    credits: credits.map(({ share, ...credit }) =>
      share ? { ...credit, share: withMovedDay(share, share.shareId, moves) } : credit,
    ),
    ...(datedSharings && {
      datedSharings: datedSharings.map((sharing) => withMovedDay(sharing, sharing.shareId, moves)),
    }),
  };
}

/** Adds the item that an event posts to the `itemIds` of its delivery. */
export function noteAdvanceItem(
  delivery: Delivery | undefined,
  { creditId, amount, tradedAt }: SaleData<'SaleDelivered' | 'SaleAdvanceCorrected'>,
) {
  const itemIds = [...(delivery?.itemIds ?? []), ...(tradedAt && amount.minor !== 0 ? [creditId] : [])];
  return itemIds.length > 0 && { itemIds };
}
