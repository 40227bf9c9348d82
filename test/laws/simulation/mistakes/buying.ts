import * as domain from '@jointly/domain';
import { basketLines, etb, kg, paper, price } from '@jointly/domain/testing';
import { addMoney, daysAfter, ifSet, type Money, type Quantity } from '@jointly/kernel';
import { Dice } from '../dice';
import { payDebts } from '../endings/ending';
import { members } from '../founding';
import { advance } from '../moves/course';
import { billMembers } from '../moves/entering-again';
import { purchase } from '../moves/purchase';
import { buyAtKnownPrice } from '../moves/purchase-known-price';
import { round } from '../moves/round';
import { roundOf } from '../moves/round-billing';
import { copyIn, corrects, courseOf, mistakeIn, reason, wrongAmount, wrongMember, wrongQuantity } from './mistake';
import type { Episode, Mistakes } from './mistake';

export const inPurchase = (detour?: string): Episode => ({ act: courseOf(purchase, detour), catchUp: billMembers });
const inRound = (detour?: string): Episode => ({ act: courseOf(round, detour), catchUp: billMembers });

/** Nobody is left out of the order, so the same goods are ordered whichever member has a basket. */
const withEveryBasket: Episode = {
  act(play) {
    const { dice } = play;
    const roundId = advance(play, round, round.open(play), 1);
    if (roundOf(play, roundId).terms.paidAhead) payDebts(play);
    play.dice = new Dice(0);
    advance(play, round, roundId, 2);
    play.dice = dice;
    return advance(play, round, roundId);
  },
  catchUp: billMembers,
};

const rejectTenMore = ({ accepted, rejected }: Record<'accepted' | 'rejected', Quantity>) => ({
  accepted: kg(Number(accepted.value) - 10),
  rejected: kg(Number(rejected.value) + 10),
  rejectionReason: 'QUALITY' as const,
});

const wrongLines = <Line extends { readonly amount: Money }>(
  { lines }: { lines: readonly Line[] },
  factor: number,
) => ({
  lines: lines.map((line) => ({ ...line, ...wrongAmount(line, factor) })),
});

const moreFreight = ({ freight = etb(0), total }: { readonly freight?: Money; readonly total: Money }) => ({
  freight: addMoney(freight, etb(5)),
  total: addMoney(total, etb(5)),
});

export const purchaseMistakes: Mistakes = {
  'a purchase has a wrong deadline': mistakeIn(domain.OpenBulkPurchase, {
    episode: inPurchase(),
    spoil: ({ terms }) => ({ terms: { ...terms, demandClosesAt: daysAfter(terms.demandClosesAt, -99) } }),
    correct: ({ play, recorded }, { terms: { demandClosesAt } }) =>
      play.officer(domain.MovePurchaseDates, { purchaseId: recorded('purchaseId'), demandClosesAt }),
    isReliedOn: true,
  }),
  'a known price is wrong': mistakeIn(domain.BuyAtKnownPrice, {
    episode: { act: buyAtKnownPrice, catchUp: billMembers },
    spoil: (_right, factor) => ({
      tiers: [{ from: '0', unitPrice: price(String(8 * factor)) }],
      priceAlone: price('20'),
    }),
    correct: ({ play, recorded }, right) =>
      play.officer(domain.BuyAtKnownPrice, { ...right, purchaseId: recorded('purchaseId') }),
    outlastsWithdrawal: true,
    isReliedOn: true,
  }),
  'a demand has a wrong quantity': mistakeIn(domain.RegisterDemand, {
    episode: inPurchase(),
    spoil: wrongQuantity,
    isReliedOn: true,
  }),
  'a demand is entered for the wrong member': mistakeIn(domain.RegisterDemand, {
    episode: inPurchase(),
    spoil: wrongMember,
    withdraw: ({ play, wrong: { purchaseId, enterpriseId } }) =>
      play.member(domain.WithdrawFromPurchase, { purchaseId, enterpriseId, reason }),
    isReliedOn: true,
    isOnePerMember: true,
  }),
  'an offer has a wrong price': mistakeIn(domain.RecordOffer, {
    episode: inPurchase(),
    spoil: (_right, factor) => ({ tiers: [{ from: '1', unitPrice: price(String(8 * factor)) }] }),
    correction: corrects('offerId'),
    isReliedOn: true,
  }),
  'a delivery has a wrong quantity': mistakeIn(domain.RecordDelivery, {
    episode: inPurchase(),
    spoil: wrongQuantity,
    correction: corrects('deliveryId'),
    copiedTo: copyIn(domain.InspectDelivery, (play, { purchaseId, ...found }) => {
      play.officer(domain.InspectDelivery, { ...found, purchaseId, deliveryId: play.anyId(purchaseId, 'deliveryId') });
      play.officer(domain.DeclareDeliveryComplete, { purchaseId });
    }),
  }),
  'a commitment has a wrong quantity': mistakeIn(domain.MakeCommitment, {
    episode: inPurchase(),
    spoil: wrongQuantity,
    isReliedOn: true,
  }),
  'a commitment is entered for a member that did not order': mistakeIn(domain.MakeCommitment, {
    episode: inPurchase(),
    spoil: ({ enterpriseId }) => ({ enterpriseId: members.at(-1) ?? enterpriseId }),
    correct: ({ play, wrong }, right) =>
      play.officer(domain.MovePurchaseOrder, { ...right, fromEnterpriseId: wrong.enterpriseId, evidence: paper }),
  }),
  'an inspection rejects good goods': mistakeIn(domain.InspectDelivery, {
    episode: inPurchase(),
    spoil: rejectTenMore,
    withdraw: ({ play, wrong: { purchaseId, deliveryId } }) =>
      play.officer(domain.WithdrawInspection, { purchaseId, deliveryId, reason }),
    copiedTo: copyIn(domain.DeclareDeliveryComplete, (play, right) =>
      play.officer(domain.DeclareDeliveryComplete, right),
    ),
  }),
  'an inspection is corrected': mistakeIn(domain.InspectDelivery, {
    episode: inPurchase(),
    spoil: rejectTenMore,
    correction: () => ({ isCorrection: true as const }),
  }),
  'an invoice is corrected': mistakeIn(domain.RecordInvoice, {
    episode: inPurchase(),
    spoil: wrongLines,
    correction: corrects('invoiceId'),
  }),
  'an invoice has a wrong amount': mistakeIn(domain.RecordInvoice, {
    episode: inPurchase(),
    spoil: wrongLines,
    withdraw: ({ play, wrong: { purchaseId }, recorded }) =>
      play.officer(domain.VoidInvoice, { purchaseId, invoiceId: recorded('invoiceId'), reason }),
  }),
  'a hand-out has wrong quantities': mistakeIn(domain.RecordHandOut, {
    episode: inPurchase('members took other quantities'),
    spoil: (right, factor) => ({
      members: right.members.map((taken) => ({ ...taken, ...wrongQuantity(taken, factor) })),
    }),
  }),
};

const roundInvoice = copyIn(domain.RecordRoundInvoice, (play, right) => {
  const [wrongId] = play.ids(right.roundId, 'invoiceId');
  play.officer(domain.RecordRoundInvoice, { ...right, ...ifSet({ corrects: wrongId }) });
});

export const roundMistakes: Mistakes = {
  'a basket has a wrong quantity': mistakeIn(domain.SetBasket, {
    episode: inRound(),
    spoil: () => ({ lines: basketLines({ FLOUR: 500, SALT: 1 }) }),
    isReliedOn: true,
  }),
  'a basket is filled for the wrong member': mistakeIn(domain.SetBasket, {
    episode: inRound(),
    spoil: wrongMember,
    withdraw: ({ play, wrong }) => play.member(domain.SetBasket, { ...wrong, lines: [] }),
    isReliedOn: true,
    isOnePerMember: true,
  }),
  'a basket is filled for a member that did not order': mistakeIn(domain.SetBasket, {
    episode: withEveryBasket,
    spoil: ({ enterpriseId }) => ({ enterpriseId: members.at(-1) ?? enterpriseId }),
    correct: ({ play, wrong: { enterpriseId: fromEnterpriseId } }, { roundId, enterpriseId }) =>
      play.officer(domain.MoveRoundBasket, { roundId, fromEnterpriseId, enterpriseId, evidence: paper }),
  }),
  'a receipt has a wrong count': mistakeIn(domain.RecordRoundReceipt, {
    episode: inRound(),
    spoil: () => ({ lines: [{ article: 'FLOUR', quantity: '3' }] }),
    correction: () => ({ isCorrection: true }),
    copiedTo: roundInvoice,
  }),
  'a round’s invoice has too much freight': mistakeIn(domain.RecordRoundInvoice, {
    episode: inRound(),
    spoil: moreFreight,
    withdraw: ({ play, wrong: { roundId }, recorded }) =>
      play.officer(domain.VoidRoundInvoice, { roundId, invoiceId: recorded('invoiceId'), reason }),
  }),
  'a round’s invoice is corrected': mistakeIn(domain.RecordRoundInvoice, {
    episode: inRound(),
    spoil: moreFreight,
    correction: corrects('invoiceId'),
  }),
  'goods that are not listed have too high a price': mistakeIn(domain.RecordRoundExtra, {
    episode: inRound('a member takes goods that are not listed'),
    spoil: () => ({ unitPrice: price('600') }),
    correct: ({ play, recorded }, { enterpriseId: _member, quantity: _quantity, ...right }) =>
      play.officer(domain.RecordRoundExtra, { ...right, corrects: recorded('code') }),
    copiedTo: roundInvoice,
  }),
  'returned empties are miscounted': mistakeIn(domain.RecordRoundEmpties, {
    episode: inRound('a member returns empties'),
    spoil: (_right, factor) => ({ lines: [{ article: 'OIL', quantity: String(Math.ceil(4 * factor)) }] }),
    correction: () => ({ isCorrection: true }),
  }),
};
