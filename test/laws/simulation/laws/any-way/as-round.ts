// Enters a purchase as a round under a supply agreement.
import * as domain from '@jointly/domain';
import { article, basketLines, etb, paper, supplierId } from '@jointly/domain/testing';
import { receipt } from '../../moves/record-statements';
import { openNextRound } from '../../moves/round';
import { created, type Play } from '../../play';
import { toMoney, toPrice, type Case, type Goods, type Way } from './cases';
import { sumInvoice } from './invoice';

const toArticle = (code: string, { unitPrice, priceAlone, taxRate }: Goods) =>
  article(code, toPrice(unitPrice).amount, { priceAlone: toPrice(priceAlone), taxRate });

function agree(play: Play, papers: Case): void {
  const { secondArticle, freight, freightTaxRate, isProven } = papers;
  const articles = [toArticle('SEED', papers), ...(secondArticle ? [toArticle('OIL', secondArticle)] : [])];
  const imported = play.officer(domain.ImportPriceList, { supplierId, articles, isLast: true });
  play.officer(domain.ProposeSupplyTerms, {
    supplierId,
    code: 'MILL',
    priceListId: created(imported, 'priceListId'),
    terms: {
      freight: toMoney(freight),
      freightTaxRate,
      freightBy: 'VALUE',
      fillFrom: '1',
      paidAhead: false,
      ceiling: etb(1_000_000),
      payment: 'IN_30_DAYS',
      expiresAt: play.inDays(360),
    },
    evidence: paper,
    ...(isProven && { pricesAlone: { quotedAt: play.now, evidence: receipt } }),
  });
}

function buy(play: Play, papers: Case): void {
  agree(play, papers);
  const roundId = openNextRound(play, undefined);
  for (const { enterpriseId, quantity, secondQuantity = 0 } of papers.rows) {
    const lines = basketLines({ SEED: quantity, ...(secondQuantity > 0 && { OIL: secondQuantity }) });
    play.member(domain.SetBasket, { roundId, enterpriseId, lines });
  }
  play.officer(domain.ChangeRoundDeadline, { roundId });
  play.officer(domain.PlaceRoundOrder, { roundId });
  play.officer(domain.RecordRoundReceipt, { roundId, lines: [] });
  const total = toMoney(sumInvoice(papers));
  play.officer(domain.RecordRoundInvoice, { roundId, number: '1', lines: [], total, evidence: paper });
  play.officer(domain.BillRound, { roundId });
}

export const asRound: Partial<Way> = { PURCHASE: buy };
