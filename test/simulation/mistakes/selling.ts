import * as domain from '@jointly/domain';
import { kg, price } from '@jointly/domain/testing';
import { consortium } from '../moves/consortium';
import { settleAction } from '../moves/payments';
import { sale } from '../moves/sale';
import { courseOf, mistakeIn, scaled, times, wrongAmount, wrongMember, wrongQuantity } from './mistake';
import type { Episode, Mistakes } from './mistake';

const inSale = (detour?: string): Episode => ({
  act: courseOf(sale, detour),
  catchUp(play, saleId) {
    settleAction(play, saleId);
    play.officer(domain.ShareSaleProceeds, { saleId });
  },
});

const wrongPrices = <Priced>({ prices }: { readonly prices: readonly Priced[] }) => ({
  prices: prices.map((priced) => ({ ...priced, unitPrice: price('0.26') })),
});

export const saleMistakes: Mistakes = {
  'a promise has a wrong quantity': mistakeIn(domain.PromiseToSell, {
    episode: inSale(),
    spoil: ({ promised }) => ({ promised: promised.map((line) => ({ ...line, quantity: kg(400) })) }),
    isReliedOn: true,
  }),
  'a gate price is wrong': mistakeIn(domain.NoteGatePrices, { episode: inSale(), spoil: wrongPrices }),
  'a buyer’s offer has a wrong price': mistakeIn(domain.RecordSaleOffer, {
    episode: inSale(),
    spoil: wrongPrices,
    isReliedOn: true,
  }),
  'a delivery to a sale has a wrong weight': mistakeIn(domain.RecordSaleDelivery, {
    episode: inSale(),
    spoil: wrongQuantity,
    correction: ({ recorded }) => ({ corrects: recorded('deliveryId') }),
    isReliedOn: true,
  }),
  'a delivery to a sale is entered for the wrong member': mistakeIn(domain.RecordSaleDelivery, {
    episode: inSale(),
    spoil: wrongMember,
    withdraw: ({ play, wrong, recorded }) =>
      play.officer(domain.RecordSaleDelivery, { ...wrong, quantity: kg(0), corrects: recorded('deliveryId') }),
    isReliedOn: true,
  }),
  'a buyer’s result is wrong': mistakeIn(domain.RecordSaleLotResult, {
    episode: inSale(),
    spoil: ({ accepted = kg(0) }, factor) => ({ accepted: scaled(factor, accepted) }),
  }),
  'a sale’s cost is wrong': mistakeIn(domain.RecordSaleCost, {
    episode: inSale('transport is charged'),
    spoil: wrongAmount,
    correction: ({ recorded }) => ({ costId: recorded('costId') }),
  }),
};

const inConsortium = (detour?: string): Episode => ({ act: courseOf(consortium, detour) });

export const consortiumMistakes: Mistakes = {
  'a founder signs for a wrong number of shares': mistakeIn(domain.SignStatutes, {
    episode: inConsortium(),
    spoil: ({ shares }) => ({ shares: shares + 1 }),
    withdraw: ({ play, wrong: { consortiumId, enterpriseId } }) =>
      play.member(domain.LeaveConsortium, { consortiumId, enterpriseId }),
    isReliedOn: true,
  }),
  'a ballot is cast for the wrong side': mistakeIn(domain.CastBallot, {
    episode: inConsortium(),
    spoil: () => ({ choice: 'AGAINST' as const }),
    isReliedOn: true,
  }),
  'a guaranteed debt is wrong': mistakeIn(domain.RecordGuaranteedDebt, {
    episode: inConsortium('its guarantee for a member is called'),
    spoil: ({ debt }, factor) => ({ debt: times(factor, debt) }),
    isReliedOn: true,
  }),
};
