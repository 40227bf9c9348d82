import { groupBy, type Money } from '@jointly/kernel';
import { maxBy } from 'es-toolkit';
import type { Found, Observed, Step } from '../observed';
import { likeGoods } from './goods';
import { addUp, inPeriods, listAwards, toPart } from './rule';

/** Shorter than a month, so that goods that are bought every month are no finding. */
const withinDays = 21;

/** What one purchase or round bought of some goods. */
type Piece = Step &
  Pick<ReturnType<typeof listAwards>[number], 'id' | 'title' | 'goods' | 'supplierId' | 'value' | 'limits'>;

function listPieces(observed: Observed): Piece[] {
  const rounds = (observed.round ?? []).flatMap(({ order, ...round }) =>
    [...groupBy(order?.lines ?? [], ({ goods }) => likeGoods(goods)).values()].map((lines) => ({
      ...round,
      ...order!.step,
      ...lines[0]!,
      value: totalValue(lines),
    })),
  );
  return [...listAwards(observed), ...rounds];
}

const totalValue = (pieces: readonly { readonly value: Money }[]) => addUp(pieces.map(({ value }) => value));

/** Finds pieces that each stay within a limit and together exceed it. The limit for sealed bids is tried first. */
function findSplitPurchase(period: readonly Piece[]): Found | undefined {
  for (const variant of ['SEALED_BIDS', 'APPROVALS'] as const) {
    const pieces = period.filter(({ limits }) => limits[variant]);
    // A finding has to begin with the period's first piece. Each later piece begins a period of its own.
    if (pieces.length < 2 || pieces[0] !== period[0]) continue;
    const limit = maxBy(
      pieces.map(({ limits }) => limits[variant]!),
      ({ minor }) => minor,
    )!;
    const amount = totalValue(pieces);
    if (amount.minor <= limit.minor) continue;
    const { sequence, goods, supplierId } = pieces[0]!;
    return {
      key: `${sequence} ${likeGoods(goods)}`,
      steps: pieces,
      parts: pieces.map(toPart),
      variant,
      subject: goods,
      count: pieces.length,
      amount,
      limit,
      ...(pieces.every((piece) => piece.supplierId === supplierId) && { supplierId }),
    };
  }
  return undefined;
}

const splitBy = (keyOf: (piece: Piece) => string) => (observed: Observed) =>
  [...groupBy(listPieces(observed), (piece) => `${keyOf(piece)} ${piece.value.currency}`).values()].flatMap((pieces) =>
    inPeriods(pieces, withinDays, findSplitPurchase),
  );

export const splitPurchases = splitBy(({ goods }) => likeGoods(goods));

/** For the review: whatever the goods are called. */
export const splitBySupplier = splitBy(({ supplierId }) => supplierId);
