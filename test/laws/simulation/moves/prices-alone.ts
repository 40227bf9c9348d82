// Corrections of the prices that savings are measured against.
import { isEqual } from 'es-toolkit';
import * as domain from '@jointly/domain';
import { paper, price } from '@jointly/domain/testing';
import { saleOf } from './sale-state';
import type { Play } from '../play';
import { reason } from './course';
import { articlesIn } from './round-prices';
import { roundOf } from './round-settling';

/** Goes back over versions that differ only in an article that nobody orders. So an aside does not shorten the range. */
function findFirstEqualVersion(play: Play, agreementId: string, version: number): number {
  const stream = [...play.world.streams].find((name) => name.endsWith(`.${agreementId}`))!;
  const { priceListIds } = play.world.state<{ priceListIds: string[] }>(stream);
  const lists = priceListIds.slice(0, version).map((id) => articlesIn(play, id).delete('YEAST').toObject());
  const lastOtherVersion = lists.findLastIndex((list) => !isEqual(list, lists.at(-1))) + 1;
  return lastOtherVersion + 1;
}

export function correctShopPrice(play: Play, roundId: string): void {
  const { agreementId, priceListId, version } = roundOf(play, roundId);
  const wrongPrice = articlesIn(play, priceListId).get('FLOUR')?.priceAlone;
  if (!wrongPrice) return;
  const otherAmounts = ['9.25', '12', '7'].filter((amount) => amount !== wrongPrice.amount);
  const prices = { article: 'FLOUR', wrongPrice, priceAlone: price(play.dice.pick(otherAmounts)) };
  const range = play.dice.maybe({ fromVersion: findFirstEqualVersion(play, agreementId, version) });
  play.officer(domain.CorrectPriceAlone, { agreementId, priceListId, ...prices, ...range, reason });
}

export function correctGatePrice(play: Play, saleId: string): void {
  const [wrong] = saleOf(play, saleId).gatePrices;
  if (!wrong) return;
  const { notedAt } = wrong;
  const prices = wrong.prices.map(({ grade }) => ({ grade, unitPrice: price(play.dice.pick(['1.9', '3'])) }));
  play.officer(domain.NoteGatePrices, { saleId, prices, notedAt, wrongNotedAt: notedAt, evidence: paper });
  play.officer(domain.ShareSaleProceeds, { saleId });
}
