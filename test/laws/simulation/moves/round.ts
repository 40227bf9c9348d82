// A supply agreement, and an order round until its order.
import * as domain from '@jointly/domain';
import { article, basketLines, etb, oilCluster, paper, price, supplierId } from '@jointly/domain/testing';
import { members } from '../founding';
import { created, type Deed, type Play } from '../play';
import { leave } from './association';
import { advance, anyBook, bookField, ending, reason, type Course, type Detours } from './course';
import { payIn } from './payments';
import { correctShopPrice } from './prices-alone';
import { correctBasket } from './round-correcting';
import { otherPapers } from './round-papers';
import { assignPlace, choosePlaces } from './round-places';
import { repeatForSomeWeeks } from './round-repeating';
import { withDeposits } from './round-deposits';
import { extrasAfterBilling, sellFromShelfAfterFailure, sellFromShelfOnly, withExtras } from './round-extras';
import { articlesIn, changePrices } from './round-prices';
import { afterBilling, afterReceipt, handOut, invoiceAndBill, receive, roundOf } from './round-settling';
import { roundReturns } from './returns';

const articles = [
  article('FLOUR', '8', { priceAlone: price('10') }),
  article('OIL', '3.33', { priceAlone: price('4.5'), caseSize: '6', taxRate: '0.15', deposit: price('0.5') }),
  article('SALT', '1.2'),
];
/** Nobody orders it. */
const yeast = article('YEAST', '2', { priceAlone: price('3') });

type InBook = ReturnType<typeof anyBook>;

const importList = (play: Play, list: domain.Article[], inBook: InBook): string =>
  created(play.officer(domain.ImportPriceList, { supplierId, articles: list, isLast: true, ...inBook }), 'priceListId');

export function agree(
  play: Play,
  inBook: InBook,
  isAlwaysProven = false,
  ownTerms: Partial<domain.SupplyTerms> = {},
): void {
  const terms: domain.SupplyTerms = {
    freight: etb(play.dice.pick([0, 10])),
    freightTaxRate: '0',
    freightBy: 'VALUE',
    fillFrom: play.dice.pick(['1', '0.5']),
    paidAhead: play.dice.oneIn(6),
    ceiling: etb(1_000_000),
    payment: 'IN_30_DAYS',
    expiresAt: play.inDays(360),
    slipFrom: etb(100),
    ...ownTerms,
  };
  const proof = (isAlwaysProven || !play.dice.oneIn(6)) && { pricesAlone: { quotedAt: play.now, evidence: paper } };
  const priceListId = importList(play, [...articles, yeast], inBook);
  const version = { supplierId, code: 'MILL', priceListId, terms, replacesFee: true };
  play.officer(domain.ProposeSupplyTerms, { ...version, evidence: paper, ...proof });
}

/** Proposes the terms in force again, with their evidence, as the API does for a change of prices. */
function dropYeast(play: Play): void {
  const deeds = play.story.filter((deed): deed is Deed => typeof deed !== 'string' && deed.type.includes('Supply'));
  const [proposal, approval] = deeds.slice(-2);
  if (proposal?.type !== domain.ProposeSupplyTerms.type || approval?.type !== domain.ApproveSupplyTerms.type) return;
  const proposed = proposal.data as { priceListId: string };
  const others = [...articlesIn(play, proposed.priceListId).delete(yeast.code).values()];
  const priceListId = importList(play, others, bookField(proposed.priceListId));
  play.officer(domain.ProposeSupplyTerms, { ...proposed, priceListId } as never);
}

function findNextRound(play: Play, inBook: InBook) {
  const agreementId = domain.agreementIdOf(supplierId, inBook?.book);
  const opened = play.world.log.filter(
    ({ type, data }) => type === 'OrderRoundOpened' && data['agreementId'] === agreementId,
  );
  return { agreementId, number: opened.length + 1 };
}

export function openNextRound(play: Play, inBook: InBook): string {
  const opening = { ...findNextRound(play, inBook), clusterId: oilCluster, closesAt: play.inDays(20) };
  return created(play.officer(domain.OpenOrderRound, opening), 'roundId');
}

function open(play: Play): string {
  const inBook = anyBook(play);
  const { number } = findNextRound(play, inBook);
  if (number === 1 || play.dice.oneIn(4)) agree(play, inBook);
  else if (!play.dice.oneIn(2)) play.aside('an article that nobody orders leaves the list', () => dropYeast(play));
  return openNextRound(play, inBook);
}

const anyBasket = ({ dice }: Play) =>
  basketLines({ FLOUR: dice.pick([50, 7]), ...dice.maybe({ OIL: [5, 8] }), ...dice.maybe({ SALT: 3 }) });

function fillBaskets(play: Play, roundId: string): void {
  for (const enterpriseId of play.dice.most(members.slice(0, 3)))
    play.member(domain.SetBasket, { roundId, enterpriseId, lines: anyBasket(play) });
}

function order(play: Play, roundId: string): void {
  if (roundOf(play, roundId).terms.paidAhead)
    for (const id of play.dice.most(members)) payIn(play, id, 1000, bookField(roundId));
  play.officer(domain.ChangeRoundDeadline, { roundId });
  const leftOut = play.dice.oneIn(6) && { leftOut: [{ enterpriseId: play.dice.pick(members), reason }] };
  if (play.officer(domain.PlaceRoundOrder, { roundId, ...leftOut }).refusal)
    play.officer(domain.PlaceRoundOrder, { roundId });
}

/** The rounds that open by themselves go on like any other. */
function repeat(play: Play, roundId: string): void {
  for (const opened of repeatForSomeWeeks(play, roundOf(play, roundId).agreementId)) advance(play, round, opened, 1);
}

const whileOpen: Detours = {
  'the round takes a newer list': changePrices,
  'the supplier limits an article': (play, roundId) =>
    changePrices(play, roundId, { limit: play.dice.pick(['10', '55', '0']) }),
  'a member leaves the association': leave,
  'it is called off': ending((play, roundId) => play.officer(domain.CancelOrderRound, { roundId, reason })),
  'nothing is ordered, and a member buys from the shelf': ending(sellFromShelfOnly),
  'it fails, and then a member buys from the shelf': ending(sellFromShelfAfterFailure),
  'a member empties its basket': (play, roundId) =>
    play.member(domain.SetBasket, { roundId, enterpriseId: play.dice.pick(members), lines: [] }),
  'members choose among several places': choosePlaces,
  'the next rounds open by themselves': repeat,
  'a member orders by phone': (play, roundId) => {
    const enterpriseId = play.dice.pick(members.toReversed());
    play.officer(domain.RecordPhoneOrder, { roundId, enterpriseId, lines: basketLines({ FLOUR: 5, OIL: 6 }) });
  },
};

const anyBuyer = (play: Play) => play.dice.pick(members.slice(0, 3).toReversed());

function takeOutBasket(play: Play, roundId: string, enterpriseId = anyBuyer(play)): void {
  play.officer(domain.SetBasket, { roundId, enterpriseId, lines: [], evidence: paper });
}

/** After the delivery, a hand-out first says that the member took nothing. */
function takeOutDeliveredBasket(play: Play, roundId: string): void {
  const enterpriseId = anyBuyer(play);
  const ordered = roundOf(play, roundId).baskets.get(enterpriseId)?.lines ?? [];
  const lines = ordered.map((line) => ({ article: line.article, quantity: '0' }));
  play.officer(domain.RecordRoundHandOut, { roundId, members: [{ enterpriseId, lines }], evidence: paper });
  takeOutBasket(play, roundId, enterpriseId);
}

/** Members pay only what they signed for, and then the bills of the next round. They name no bill. */
function leaveUnsignedUnpaid(play: Play, roundId: string): void {
  const paySigned = (id: string) => {
    for (const [member, { sums, unsigned = 0 }] of roundOf(play, id).bills)
      payIn(play, member, (sums.total - unsigned) / 100, bookField(id));
  };
  handOut(play, roundId);
  paySigned(advance(play, round, roundId));
  paySigned(advance(play, round, open(play)));
}

function orderWithOwnFee(play: Play, roundId: string): void {
  agree(play, bookField(roundId), false, { fee: play.dice.pick(['0.1', '0']) });
  advance(play, round, openNextRound(play, bookField(roundId)));
}

export const round: Course = {
  kind: 'orderRound',
  open,
  stages: [
    [fillBaskets, whileOpen],
    [
      order,
      {
        'a basket is corrected after the order': correctBasket,
        'a basket is taken out after the order': takeOutBasket,
        'a shop price is corrected after the order': correctShopPrice,
      },
    ],
    [
      receive,
      {
        'an unsigned excess stays unpaid': leaveUnsignedUnpaid,
        ...afterReceipt,
        ...withExtras,
        ...otherPapers,
        'an officer enters where a member collects': assignPlace,
        'a basket is corrected after the delivery': correctBasket,
        'a basket is taken out after the delivery': takeOutDeliveredBasket,
      },
    ],
    [
      invoiceAndBill,
      {
        ...afterBilling,
        ...roundReturns,
        ...extrasAfterBilling,
        ...withDeposits,
        'the next round has the supplier’s own fee': orderWithOwnFee,
        'a basket is taken out after the bills': takeOutDeliveredBasket,
        'a shop price is corrected after the bills': correctShopPrice,
      },
    ],
  ],
};
