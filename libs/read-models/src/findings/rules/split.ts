// The rule on split purchases: goods that are bought in several pieces, so that each piece stays below a limit.
// If sealed bids are needed above 1,000, two purchases of fertiliser for 600 each within three weeks are a finding.
import { groupBy, orThrow, type Money } from '@jointly/kernel';
import { compact, maxBy } from 'es-toolkit';
import type { Found, Observed, Step } from '../observed';
import { toLikeGoodsKey } from './goods';
import { listRecordedPurchases } from './records';
import { addUp, findInPeriods, listAwards, toPart } from './rule';

/** Pieces within so many days are added up. It is less than a month, so that monthly purchases are no finding. */
const withinDays = 21;

/** What one purchase, round or record bought of some goods. */
type Piece = Step &
  Pick<ReturnType<typeof listAwards>[number], 'id' | 'title' | 'goods' | 'value' | 'limits'> & {
    readonly supplierId: string | undefined;
    readonly hasSealedGoods?: true;
  };

function listPieces(observed: Observed): Piece[] {
  const piecesOfRounds = (observed.round ?? []).flatMap(splitRoundByGoods);
  return [...listAwards(observed), ...piecesOfRounds, ...listRecordedPurchases(observed)];
}

/** Splits a round's order into one piece for each kind of goods. A piece is named after its first line. */
function splitRoundByGoods({ order, ...round }: NonNullable<Observed['round']>[number]): Piece[] {
  if (!order) return [];
  const linesByGoods = groupBy(order.lines, ({ goods }) => toLikeGoodsKey(goods));
  return [...linesByGoods.values()].map((lines) => {
    const firstLine = orThrow(lines[0], 'the first line of some goods');
    return { ...round, ...order.step, ...firstLine, value: totalValue(lines) };
  });
}

const totalValue = (pieces: readonly { readonly value: Money }[]) => addUp(pieces.map(({ value }) => value));

/** Finds pieces that each stay within a limit and together exceed it. The limit for sealed bids is tried first. */
function findSplitPurchase(period: readonly Piece[], firstPiece: Piece): Found | undefined {
  for (const variant of ['SEALED_BIDS', 'APPROVALS'] as const) {
    // A piece's `limits` has only those limits that it stayed below.
    const pieces = period.filter(({ limits }) => limits[variant]);
    // A finding has to begin with the period's first piece. Each later piece begins a period of its own.
    if (pieces.length < 2 || pieces[0] !== firstPiece) continue;
    const keptLimits = compact(pieces.map(({ limits }) => limits[variant]));
    const highestLimit = maxBy(keptLimits, ({ minor }) => minor);
    const limit = orThrow(highestLimit, 'the limit of split purchases');
    const amount = totalValue(pieces);
    if (amount.minor <= limit.minor) continue;
    const { sequence, goods, supplierId } = firstPiece;
    return {
      key: `${sequence} ${toLikeGoodsKey(goods)}`,
      steps: pieces,
      parts: pieces.map(toPart),
      variant,
      subject: goods,
      count: pieces.length,
      amount,
      limit,
      ...(supplierId && pieces.every((piece) => piece.supplierId === supplierId) && { supplierId }),
    };
  }
  return undefined;
}

/** Looks for splits within each group of pieces that have the same key and currency. */
function findSplits(observed: Observed, toKey: (piece: Piece) => string): Found[] {
  const groups = groupBy(listPieces(observed), (piece) => `${toKey(piece)} ${piece.value.currency}`);
  // A period begins at each piece. After a finding, the other pieces of its period are skipped.
  return [...groups.values()].flatMap((pieces) => findInPeriods(pieces, withinDays, findSplitPurchase));
}

/** Groups by like goods. The goods of an expense that a member entered are encrypted, so they match no others. */
export const splitPurchases = (observed: Observed): Found[] =>
  findSplits(observed, ({ id, goods, hasSealedGoods }) => (hasSealedGoods ? id : toLikeGoodsKey(goods)));

/** The review also adds up what was bought from one supplier, whatever the goods are called. */
export const splitBySupplier = (observed: Observed): Found[] =>
  findSplits(observed, ({ id, supplierId }) => supplierId ?? id);
