// Mistakes in the prices that savings are measured against.
import * as domain from '@jointly/domain';
import { price } from '@jointly/domain/testing';
import { inPurchase } from './buying';
import { inCampaign, withMachine } from './funded';
import { corrects, mistakeIn, times, type Mistakes } from './mistake';
import { inSale, wrongPrices } from './selling';

export const priceAloneMistakes: Mistakes = {
  'a shop price is wrong': mistakeIn(domain.DeclareBaseline, {
    episode: inPurchase(),
    spoil: (_right, factor) => ({ schedule: [{ from: '0', unitPrice: price(String(12 * factor)) }] }),
    correction: corrects('baselineId'),
  }),
  'a hire rate is wrong': mistakeIn(domain.DeclareHireBaseline, {
    episode: withMachine(),
    spoil: (_right, factor) => ({ rate: price(String(300 * factor)) }),
    correction: corrects('baselineId'),
  }),
  'a gate price is wrong': mistakeIn(domain.NoteGatePrices, {
    episode: inSale(),
    spoil: wrongPrices,
    correction: ({ wrong }) => ({ wrongNotedAt: wrong.notedAt }),
  }),
  'a budget is wrong': mistakeIn(domain.ProposeCampaignBudget, {
    episode: inCampaign(),
    spoil: ({ lines }) => ({ lines: lines.map((line) => ({ ...line, alone: times(10, line.amount) })) }),
    isReliedOn: true,
  }),
};
