import { sumBy } from 'es-toolkit';
import * as domain from '@jointly/domain';
import { etb, kg, oilCluster, paper, price, supplierId, secondTreasurer, verifier } from '@jointly/domain/testing';
import { ifSet, type EnterpriseId } from '@jointly/kernel';
import { buyerId, members } from '../founding';
import { created, type Play } from '../play';
import { leave } from './association';
import { advance, anyBook, ending, reason, type Course, type Detours, type Moves } from './course';
import { settleAction } from './payments';
import { movePromise } from './sale-moving';
import { correctGatePrice } from './prices-alone';
import { payShort } from './sale-paid-short';
import { correctTaxRate, findSalesTax } from './sale-tax';
import { saleOf } from './sale-state';
import { approveAtDeadline, knownBuyerAt, weighOnSheet } from './sale-known-buyer';
import { receipt } from './record-statements';
import { correctWeighingDay } from './corrected-days';

const grade = 'ordinary';
const sellers = members.slice(0, 3);
const pricedAt = (amount: string) => ({ prices: [{ grade, unitPrice: price(amount) }], evidence: paper });

function openSale(play: Play, knownBuyer?: ReturnType<typeof knownBuyerAt>): string {
  const terms: domain.SaleTerms = {
    target: kg(200),
    grades: [grade],
    priceAlone: 'Two traders, on the day.',
    ...play.dice.maybe({ advance: '0.6' }),
    advancesFrom: play.dice.pick(['BUYER', 'RESERVE']),
    overpaid: play.dice.pick(['OWED', 'KEPT']),
    rejectsBorneBy: play.dice.pick(['DELIVERERS', 'GRADE']),
    countedWeight: 'FIRST',
    ...ifSet({ taxRate: findSalesTax(play) }),
  };
  const item = { name: 'Cocoa', unit: 'kg', unitDecimals: 3 };
  return created(
    play.officer(domain.OpenJointSale, {
      clusterId: oilCluster,
      title: 'Cocoa',
      item,
      terms,
      ...(knownBuyer && { knownBuyer }),
      ...anyBook(play),
    }),
    'saleId',
  );
}

function promise(play: Play, saleId: string): void {
  for (const enterpriseId of sellers)
    play.member(domain.PromiseToSell, { saleId, enterpriseId, promised: [{ grade, quantity: kg(100) }] });
}

function promiseByPhone(play: Play, saleId: string): void {
  const enterpriseId = play.dice.pick(members.toReversed());
  play.officer(domain.PromiseToSellByPhone, { saleId, enterpriseId, promised: [{ grade, quantity: kg(40) }] });
}

const noteGatePrice = (play: Play, saleId: string) =>
  play.officer(domain.NoteGatePrices, { saleId, ...pricedAt(play.dice.pick(['1.6', '2.9'])), notedAt: play.now });

function contract(play: Play, saleId: string): void {
  if (saleOf(play, saleId).knownBuyer) return approveAtDeadline(play, saleId);
  noteGatePrice(play, saleId);
  const times = { deliveryDueAt: play.inDays(60), expiresAt: play.inDays(30) };
  play.officer(domain.RecordSaleOffer, { saleId, buyerId, ...pricedAt('2.6'), ...times });
  play.officer(domain.ProposeSaleContract, { saleId, buyerId, reason: 'It pays most.' });
}

function weigh(play: Play, saleId: string, enterpriseId: EnterpriseId, correction?: { corrects: string }): void {
  const delivery = { grade, quantity: kg(play.dice.pick([100, 100, 61.5, 130])), weighedAt: play.now, evidence: paper };
  play.officer(domain.RecordSaleDelivery, { saleId, enterpriseId, ...delivery, ...correction });
}

function deliver(play: Play, saleId: string): void {
  if (saleOf(play, saleId).knownBuyer) return weighOnSheet(play, saleId);
  for (const enterpriseId of play.dice.most(sellers)) {
    weigh(play, saleId, enterpriseId);
    play.wait(play.dice.pick([0, 2]));
  }
}

function correctWeight(play: Play, saleId: string): void {
  const corrects = play.anyId(saleId, 'deliveryId');
  const delivery = saleOf(play, saleId).deliveries.get(corrects);
  if (delivery) weigh(play, saleId, play.dice.oneIn(3) ? play.dice.pick(sellers) : delivery.enterpriseId, { corrects });
}

function judge(play: Play, saleId: string): void {
  const sent = sumBy([...saleOf(play, saleId).deliveries.values()], ({ quantity }) => Number(quantity.value));
  const result = {
    accepted: kg(sent * play.dice.pick([1, 1, 0.75, 0.25])),
    ...play.dice.maybe({ deduction: etb(11) }),
  };
  play.officer(domain.RecordSaleLotResult, { saleId, lotId: play.anyId(saleId, 'lotId'), ...result, evidence: paper });
}

function send(play: Play, saleId: string): void {
  const standing = play.ids(saleId, 'deliveryId').filter((id) => saleOf(play, saleId).deliveries.has(id));
  const deliveries = standing.map((deliveryId) => ({ deliveryId }));
  play.officer(domain.SendSaleLot, { saleId, reference: 'Waybill', deliveries });
  if (play.officer(domain.CloseSaleDeliveries, { saleId }).refusal && play.dice.oneIn(2))
    play.world.passTime(saleOf(play, saleId).contract?.deliveryDueAt ?? play.now);
  judge(play, saleId);
}

function share(play: Play, saleId: string): void {
  settleAction(play, saleId);
  play.officer(domain.ShareSaleProceeds, { saleId });
  // A lot that awaits its corrected bill is shared only once that is issued and paid.
  if (!saleOf(play, saleId).lots.some(({ correctedContract }) => correctedContract !== undefined)) return;
  judge(play, saleId);
  settleAction(play, saleId);
  play.officer(domain.ShareSaleProceeds, { saleId });
}

function recordCost(play: Play, saleId: string): void {
  const cost = {
    what: 'Transport',
    amount: etb(play.dice.typed(50)),
    borneBy: play.dice.pick(['ALL', 'ALL', 'SHORT']),
  };
  play.officer(domain.RecordSaleCost, { saleId, ...cost, ...play.dice.maybe({ supplierId }), evidence: paper });
}

function correctPrice(play: Play, saleId: string): void {
  const offer = saleOf(play, saleId).offers.get(buyerId);
  if (!offer) return;
  const { deliveryDueAt, expiresAt } = offer;
  const corrected = { ...pricedAt(play.dice.pick(['2.8', '2.2', '3.1'])), deliveryDueAt, expiresAt };
  play.officer(domain.RecordSaleOffer, { saleId, buyerId, ...corrected, corrects: buyerId });
}

const afterContract: Detours = {
  'a promise is excused': (play, saleId) => {
    const excuse = { cause: 'WEATHER', isExcused: true, evidence: paper } as const;
    play.officer(domain.ExcuseSalePromise, { saleId, enterpriseId: play.dice.pick(sellers.toReversed()), ...excuse });
  },
  'it is called off': ending((play, saleId) => play.officer(domain.CancelJointSale, { saleId, reason })),
  'the gate price moves': noteGatePrice,
  'its costs are shared without any goods, and it is called off': ending((play, saleId) => {
    recordCost(play, saleId);
    play.world.passTime(saleOf(play, saleId).contract?.deliveryDueAt ?? play.now);
    play.officer(domain.ShareSaleProceeds, { saleId });
    play.officer(domain.CancelJointSale, { saleId, reason });
  }),
  'the target and the advance are corrected': (play, saleId) => {
    const kept = {
      unitDecimals: 3,
      grades: [{ name: grade, formerName: grade }],
      priceAlone: 'Two traders, on the day.',
    };
    play.officer(domain.CorrectSaleTerms, {
      saleId,
      ...kept,
      target: kg(300),
      advance: play.dice.pick(['0.4', '0.7']),
    });
  },
  'a promise is corrected': (play, saleId) => {
    const correction = { promised: [{ grade, quantity: kg(play.dice.pick([60, 130])) }], evidence: paper };
    play.officer(domain.CorrectSalePromise, {
      saleId,
      enterpriseId: play.dice.pick(sellers.toReversed()),
      ...correction,
    });
  },
  'the last day for deliveries moves': (play, saleId) => {
    play.officer(domain.MoveSaleDate, { saleId, deliveryDueAt: play.inDays(play.dice.pick([70, 40])) });
    for (const enterpriseId of play.dice.most(sellers))
      play.member(domain.AnswerSaleDate, { saleId, enterpriseId, keepsPromise: !play.dice.oneIn(3) });
  },
  'a forgotten promise is added': (play, saleId) => {
    const enterpriseId = play.dice.pick(members.slice(sellers.length));
    const promised = [{ grade, quantity: kg(40) }];
    play.officer(domain.CorrectSalePromise, { saleId, enterpriseId, promised, evidence: paper });
    if (!play.dice.oneIn(3)) weigh(play, saleId, enterpriseId);
  },
};

const afterDelivery: Detours = {
  'a weight is corrected': correctWeight,
  'a promise is moved to another member': movePromise,
  'any member delivers more': (play, saleId) => weigh(play, saleId, play.dice.pick(members)),
  'transport is charged': recordCost,
  'the rate of tax is corrected': correctTaxRate,
  'the share of all advances is corrected': (play, saleId) => {
    const { target, priceAlone } = saleOf(play, saleId).terms;
    const kept = { target, priceAlone, unitDecimals: 3, grades: [{ name: grade, formerName: grade }] };
    play.officer(domain.CorrectSaleTerms, {
      saleId,
      ...kept,
      advance: play.dice.pick(['0.5', '0.8']),
      correctsAdvances: true,
    });
  },
};

const afterSending: Detours = {
  'the buyer pays too little': payShort,
  'a delivery is corrected after a part was shared': (play, saleId) => {
    payShort(play, saleId);
    play.dice.pick([correctWeight, movePromise])(play, saleId);
    if (!play.dice.oneIn(3)) play.officer(domain.ShareSaleProceeds, { saleId });
  },
  'the contract’s price is corrected': correctPrice,
};

const afterSharing: Detours = {
  'a cost arrives after the sharing': recordCost,
  'the rate of tax is corrected after the sharing': correctTaxRate,
  'a weight is corrected after the sharing': correctWeight,
  'the buyer corrects its result': (play, saleId) => {
    judge(play, saleId);
    share(play, saleId);
  },
  'a promise is moved after the sharing': movePromise,
  'the contract’s price is corrected after the sharing': (play, saleId) => {
    correctPrice(play, saleId);
    share(play, saleId);
  },
  'the gate price is corrected after the sharing': correctGatePrice,
  'the day of the weighing is corrected': correctWeighingDay,
  'the proceeds are shared again': share,
  'the gain is rejected after a late cost': (play, saleId) => {
    recordCost(play, saleId);
    settleAction(play, saleId);
    play.send(domain.ShareSaleProceeds, { saleId }, [secondTreasurer]);
    play.send(domain.RejectSaleGain, { saleId, shareId: play.anyId(saleId, 'shareId') }, [verifier]);
    share(play, saleId);
  },
};

export const sale: Course = {
  kind: 'jointSale',
  open: openSale,
  stages: [
    [promise, { 'a member leaves the association': leave, 'a member promises by phone': promiseByPhone }],
    [contract, afterContract],
    [deliver, afterDelivery],
    [send, afterSending],
    [share, afterSharing],
  ],
};

const startWithKnownBuyer = (play: Play, stages?: number) =>
  advance(play, sale, openSale(play, knownBuyerAt(play)), stages);

/** The other moves go on with a sale that these leave unfinished. */
export const knownBuyerMoves: Moves = {
  'the buyer is known': (play) => startWithKnownBuyer(play, play.dice.pick([2, 1, 3])),
  'a known buyer gets a second sheet': (play) => weighOnSheet(play, startWithKnownBuyer(play)),
  'a weighing sheet is rejected, and sent again': (play) => {
    const saleId = startWithKnownBuyer(play, 2);
    const deliveries = sellers.map((enterpriseId) => ({ enterpriseId, grade, quantity: kg(100) }));
    play.interception = { type: 'RecordSaleDeliveries', instead: (data, sendIn) => sendIn(data, 'after a rejection') };
    play.officer(domain.RecordSaleDeliveries, { saleId, deliveries, weighedAt: play.now, evidence: paper });
  },
  'a sale to a known buyer is corrected': (play) => {
    const saleId = startWithKnownBuyer(play);
    play.dice.pick([noteGatePrice, ...Object.values(afterSharing)])(play, saleId);
  },
  'the prices of a sale to a known buyer are rejected': (play) => {
    const saleId = startWithKnownBuyer(play, 2);
    play.send(domain.NoteGatePrices, { saleId, ...pricedAt('0.5'), notedAt: play.now, evidence: receipt }, [verifier]);
    play.officer(domain.RejectSalePrices, { saleId, checkId: play.anyId(saleId, 'checkId'), reason });
    if (!play.dice.oneIn(2))
      play.officer(domain.NoteGatePrices, { saleId, ...pricedAt('1.5'), notedAt: play.now, evidence: receipt });
  },
};
