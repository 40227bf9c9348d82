// Reads a round, and bills it.
import * as domain from '@jointly/domain';
import { testAssociation } from '@jointly/domain/testing';
import type { Play } from '../play';

export const roundOf = ({ world }: Play, roundId: string): domain.Round =>
  world.state(domain.orderRoundStream(testAssociation, roundId));

export function articlesOf(play: Play, roundId: string): domain.Articles {
  const round = roundOf(play, roundId);
  const list = play.world.state<domain.SupplierPriceList>(domain.priceListStream(testAssociation, round.priceListId));
  return domain.withExtras(round, list.articles);
}

/** The treasurer accepts all prices and differences with the billing. */
export function billRound(play: Play, roundId: string) {
  const round = roundOf(play, roundId);
  const figures = round.receipt ? domain.figuresToAccept(round, articlesOf(play, roundId)) : [];
  const accepting = figures.length > 0 && { accepts: figures.map(({ key }) => key) };
  return play.officer(domain.BillRound, { roundId, isBeforeInvoice: true, ...accepting });
}
