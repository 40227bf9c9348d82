import { groupBy, money, type Money } from '@jointly/kernel';
import { orderBy, sumBy } from 'es-toolkit';
import type { LimitsKept, Observed, Step } from '../observed';
import { likeGoods } from './goods';
import { inPeriods, toPart, standingPurchases, type Found, type Rule } from './rule';

/** Shorter than a month, so that goods that are bought every month are no finding. */
const withinDays = 21;

/** What one purchase or round bought of some goods. */
interface Piece extends Step {
  readonly id: string;
  readonly title: string;
  readonly goods: string;
  readonly supplierId: string;
  readonly value: Money;
  readonly limits: LimitsKept;
}

function listPieces(observed: Observed): Piece[] {
  const purchases = standingPurchases(observed).flatMap(({ id, title, goods, award }) =>
    award ? [{ ...award, id, title, goods }] : [],
  );
  const rounds = (observed.round ?? []).flatMap(({ order, ...round }) =>
    [...groupBy(order?.lines ?? [], ({ goods }) => likeGoods(goods)).values()].map((lines) => {
      const { sequence, at } = order!;
      return { ...round, sequence, at, goods: lines[0]!.goods, value: totalValue(lines) };
    }),
  );
  return [...purchases, ...rounds];
}

/** The cap keeps the total a safe integer, even with mistyped amounts. */
const totalValue = (pieces: readonly { readonly value: Money }[]): Money =>
  money(
    Math.min(
      1e15,
      sumBy(pieces, ({ value }) => value.minor),
    ),
    pieces[0]!.value.currency,
  );

/** Finds pieces that each stay within a limit and together exceed it. The limit for sealed bids is tried first. */
function findSplitPurchase(period: readonly Piece[]): Found | undefined {
  for (const variant of ['SEALED_BIDS', 'APPROVALS'] as const) {
    const pieces = period.filter(({ limits }) => limits[variant]);
    // A finding has to begin with the period's first piece. Each later piece begins a period of its own.
    if (pieces.length < 2 || pieces[0] !== period[0]) continue;
    const applicable = pieces.map(({ limits }) => limits[variant]!);
    const [limit] = orderBy(applicable, ['minor'], ['desc']);
    const amount = totalValue(pieces);
    if (amount.minor <= limit!.minor) continue;
    const { sequence, goods, supplierId } = pieces[0]!;
    return {
      key: `${sequence} ${likeGoods(goods)}`,
      steps: pieces,
      parts: pieces.map((piece) => ({ ...toPart(piece, piece), amount: piece.value })),
      variant,
      subject: goods,
      count: pieces.length,
      amount,
      limit: limit!,
      ...(pieces.every((piece) => piece.supplierId === supplierId) && { supplierId }),
    };
  }
  return undefined;
}

export const splitPurchases: Rule = (observed) => {
  const byGoods = groupBy(listPieces(observed), ({ goods, value }) => `${likeGoods(goods)} ${value.currency}`);
  return [...byGoods.values()].flatMap((pieces) => inPeriods(pieces, withinDays, findSplitPurchase));
};
