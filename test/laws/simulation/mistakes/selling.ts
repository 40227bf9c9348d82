import * as domain from '@jointly/domain';
import { kg, paper, price } from '@jointly/domain/testing';
import { daysAfter, type Quantity } from '@jointly/kernel';
import { Dice } from '../dice';
import { saleEnding } from '../endings/sale';
import { saleOf } from '../moves/sale-state';
import { consortium } from '../moves/consortium';
import { setUpMark } from '../moves/mark';
import { consortiumOf } from '../moves/consortium-meetings';
import { advance } from '../moves/course';
import { settleAction } from '../moves/payments';
import { sale } from '../moves/sale';
import type { Play } from '../play';
import { corrects, courseOf, mistakeIn, scaled, times, wrongAmount, wrongMember, wrongQuantity } from './mistake';
import type { Episode, Mistakes } from './mistake';

/** Members' parts are final only when the time for deliveries is over, and the buyer has paid. */
function complete(play: Play, saleId: string): void {
  advance(play, sale, saleId);
  play.world.passTime(saleOf(play, saleId).contract?.deliveryDueAt ?? play.now);
  saleEnding.proceed(play, saleId);
  settleAction(play, saleId);
  saleEnding.proceed(play, saleId);
  settleAction(play, saleId);
}

export const inSale = (detour?: string): Episode => ({ act: courseOf(sale, detour), catchUp: complete });

/** After the deliveries, the moves' choices depend on who has kept its promise. So the plainest ones are taken. */
const afterDeliveries: Episode = {
  act(play) {
    const stages = play.dice.pick([3, 4, 5]);
    const saleId = advance(play, sale, sale.open(play), 3);
    play.dice = new Dice(0);
    return advance(play, sale, saleId, stages);
  },
  catchUp: complete,
};

export const wrongPrices = <Priced>({ prices }: { readonly prices: readonly Priced[] }) => ({
  prices: prices.map((priced) => ({ ...priced, unitPrice: price('0.26') })),
});

const wrongPromise = <Line extends { readonly quantity: Quantity }>(
  { promised }: { promised: readonly Line[] },
  factor: number,
) => ({
  promised: promised.map((line) => ({ ...line, ...wrongQuantity(line, factor) })),
});

export const saleMistakes: Mistakes = {
  'a promise has a wrong quantity': mistakeIn(domain.PromiseToSell, {
    episode: inSale(),
    spoil: wrongPromise,
    isReliedOn: true,
  }),
  'a binding promise is corrected': mistakeIn(domain.PromiseToSell, {
    episode: afterDeliveries,
    spoil: wrongPromise,
    correct({ play }, right) {
      if (play.member(domain.PromiseToSell, right).refusal)
        play.officer(domain.CorrectSalePromise, { ...right, evidence: paper });
    },
  }),
  'a buyer’s offer has a wrong price': mistakeIn(domain.RecordSaleOffer, {
    episode: afterDeliveries,
    spoil: wrongPrices,
    correction: ({ wrong }) => ({ corrects: wrong.buyerId }),
  }),
  'a delivery to a sale has a wrong weight': mistakeIn(domain.RecordSaleDelivery, {
    episode: afterDeliveries,
    spoil: wrongQuantity,
    correct({ play, recorded }, right) {
      const { saleId } = right;
      // A lot can't weigh less than the buyer accepted of it, so its result is withdrawn first.
      for (const lotId of play.ids(saleId, 'lotId'))
        play.officer(domain.RecordSaleLotResult, { saleId, lotId, evidence: paper });
      play.officer(domain.RecordSaleDelivery, { ...right, corrects: recorded('deliveryId') });
    },
  }),
  'a delivery to a sale moves to the right member': mistakeIn(domain.RecordSaleDelivery, {
    episode: afterDeliveries,
    spoil: wrongMember,
    correction: corrects('deliveryId'),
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
    correction: corrects('costId'),
  }),
};

const inConsortium = (detour?: string): Episode => ({ act: courseOf(consortium, detour) });

export const markMistakes: Mistakes = {
  'the requirements of a quality mark have a typo': mistakeIn(domain.SetUpQualityMark, {
    episode: { act: setUpMark },
    spoil: () => ({ requirements: 'The oil is pressed old.' }),
    correct: ({ play, recorded }, { requirements }) =>
      play.officer(domain.EditMarkRequirements, { markId: recorded('markId'), criteriaVersion: 1, requirements }),
  }),
};

export const consortiumMistakes: Mistakes = {
  'a founder signs for a wrong number of shares': mistakeIn(domain.SignStatutes, {
    episode: inConsortium(),
    spoil: ({ shares }) => ({ shares: shares + 1 }),
    withdraw: ({ play, wrong: { consortiumId, enterpriseId } }) =>
      play.member(domain.LeaveConsortium, { consortiumId, enterpriseId }),
    isReliedOn: true,
  }),
  'a founder corrects its number of shares': mistakeIn(domain.SignStatutes, {
    episode: inConsortium(),
    spoil: ({ shares }) => ({ shares: shares + 1 }),
    correction: () => ({ corrects: true as const }),
    isReliedOn: true,
  }),
  'a meeting has a wrong day': mistakeIn(domain.CallMeeting, {
    episode: inConsortium(),
    spoil: ({ startsAt, endsAt }) => ({ startsAt: daysAfter(startsAt, 30), endsAt: daysAfter(endsAt, 30) }),
    correct: ({ play, recorded }, { consortiumId, startsAt, endsAt }) =>
      play.officer(domain.MoveMeeting, { consortiumId, meetingId: recorded('meetingId'), startsAt, endsAt }),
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
    correct({ play }, { consortiumId, guaranteeId, debt }) {
      const enterpriseId = consortiumOf(play, consortiumId).guarantees.get(guaranteeId)?.enterpriseId;
      if (enterpriseId) play.officer(domain.CorrectGuaranteedDebt, { consortiumId, guaranteeId, enterpriseId, debt });
    },
    isReliedOn: true,
  }),
};
