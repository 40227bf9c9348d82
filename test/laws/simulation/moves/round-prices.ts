// An order round takes a newer list, and members answer to its higher prices.
import * as domain from '@jointly/domain';
import { paper, price, supplierId, testAssociation } from '@jointly/domain/testing';
import { created, type Play } from '../play';
import { bookField } from './course';
import { roundOf } from './round-settling';

const withPrice = (article: domain.Article, factor: number): domain.Article => ({
  ...article,
  tiers: [
    {
      from: '0',
      unitPrice: price(String(Math.round(Number(domain.listPriceOf(article).amount) * factor * 100) / 100)),
    },
  ],
});

export const articlesIn = (play: Play, priceListId: string): domain.Articles =>
  play.world.state<domain.SupplierPriceList>(domain.priceListStream(testAssociation, priceListId)).articles;

/** Flour has another price, and salt may be sold out. */
function takeNewerList(play: Play, roundId: string, flour: Partial<domain.Article>): void {
  const { priceListId: present, terms, agreementId } = roundOf(play, roundId);
  const factor = play.dice.pick([1.1, 0.9]);
  const soldOut = play.dice.oneIn(3) ? 'SALT' : '';
  const articles = [...articlesIn(play, present).delete(soldOut).values()].map((article) =>
    article.code === 'FLOUR' ? withPrice({ ...article, ...flour }, factor) : article,
  );
  const list = { supplierId, articles, isLast: true, ...bookField(roundId) };
  const priceListId = created(play.officer(domain.ImportPriceList, list), 'priceListId');
  const pricesAlone = { quotedAt: play.now, evidence: paper };
  play.officer(domain.ProposeSupplyTerms, {
    supplierId,
    code: 'MILL',
    priceListId,
    terms,
    evidence: paper,
    pricesAlone,
  });
  const { approved } = play.world.state<domain.Agreement>(domain.supplyAgreementStream(testAssociation, agreementId));
  if (approved) play.officer(domain.TakeNewerPrices, { roundId, version: approved.version });
}

export function changePrices(play: Play, roundId: string, flour: Partial<domain.Article> = {}): void {
  takeNewerList(play, roundId, flour);
  const { baskets, version } = roundOf(play, roundId);
  for (const basket of play.dice.most([...baskets.valueSeq().sortBy(({ number }) => number)])) {
    const accepts = domain.linesAwaitingYes(basket).map(({ article }) => article);
    if (accepts.length > 0)
      play.member(domain.AnswerNewPrices, { roundId, enterpriseId: basket.enterpriseId, version, accepts });
  }
}
