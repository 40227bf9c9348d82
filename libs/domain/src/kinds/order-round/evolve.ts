// How each event changes the state of a round. Members' baskets become one order, whose articles are then allotted:
// each member gets its share of an article. These shares are the "plan". They are allotted again after the receipt if
// other quantities arrive. A "paper" is a supplier's invoice or credit note. A "waiver" is an amount that a member need
// not pay ahead. The `words` are commands from signed papers or by phone that wait for confirmation.
import { omit } from 'es-toolkit';
import { Map } from 'immutable';
import {
  daysAfter,
  latest,
  Decimal,
  ifSet,
  type EnterpriseId,
  type EventId,
  type Instant,
  type PersonId,
} from '@jointly/kernel';
import { withUnconfirmedCommands } from '../../authority/unconfirmed-commands';
import { withWaiver } from '../../accounts/rules/waiver';
import { forInertEvents } from '../../framework/collect';
import { evolveByType, unchanged } from '../../framework/fold-table';
import { noProgress, withChangedPart, withToldProgress } from '../../parts/progress';
import { roundEvents, type RoundData, type RoundEvent } from './events';
import { withBill } from './evolve-bills';
import {
  asBilled,
  byArticle,
  findRecorder,
  withConfirmation,
  withEmpties,
  withHandOut,
  withTaker,
} from './evolve-hand-outs';
import {
  recountedArticles,
  withAcceptedFigure,
  withAnswer,
  withAsked,
  withExtra,
  withoutAsked,
  withoutBilledRecorders,
  withFigureRecorder,
  withSkippedOrder,
} from './extras/folds';
import { withNewerPrices, withoutPendingRepricing } from './newer-prices/state';
import { requireLastPaper } from './required-parts';
import { isPlanFixed } from './rules/allotment';
import { dateReceipt, redateBilling } from './rules/arrival';
import { withComparisons } from './rules/comparing-again';
import { withCorrectedLines, withCorrectedOrder } from './rules/corrected-basket';
import { forgetWeights } from './rules/freight';
import { withMovedBasket } from './rules/moved-basket';
import { dropEmptyPlaces, placeBasket } from './rules/ties';
import {
  withLeftOut,
  withPaper,
  withVoidedPaper,
  withWaitingCorrection,
  type Basket,
  type Round,
  type RoundState,
} from './state';
import type { OrderFigures } from './rules/order';
import { withCorrectedCluster, withCorrectedTitle } from '../../parts/title';
import { roundReference } from '../../parts/round-code';

/** Sets a member's basket. It gets the next number when it first has lines, and keeps that number from then on. */
function withBasket(round: Round, basket: Omit<Basket, 'number'>, eventId: EventId): Round {
  const earlierNumber = round.baskets.get(basket.enterpriseId)?.number ?? 0;
  const needsNumber = earlierNumber === 0 && basket.lines.length > 0;
  const number = needsNumber ? round.numbered + 1 : earlierNumber;
  const baskets = round.baskets.set(basket.enterpriseId, {
    ...basket,
    number,
    ...(number > 0 && { statedIn: eventId }),
  });
  return {
    ...withoutPendingRepricing(round, basket.enterpriseId),
    baskets,
    numbered: Math.max(number, round.numbered),
    tieOrder: placeBasket(round, { number, lines: basket.lines }),
  };
}

/** Notes the articles that remain to be allotted. Each gets an `ArticleAllotted` of its own, which `done` counts. */
const pendingAllotment = (stage: 'ORDER' | 'RECEIPT', articles: readonly string[]) =>
  articles.length > 0 ? { of: stage, articles, done: 0 } : undefined;

export const withOrder = (round: Round, { lines, goods, freight, total }: OrderFigures, orderedAt: Instant): Round => ({
  ...round,
  status: 'ORDERED',
  tieOrder: dropEmptyPlaces(round),
  order: { orderedAt, lines: byArticle(lines), goods, freight, total },
  allotting: pendingAllotment(
    'ORDER',
    lines.map(({ article }) => article),
  ),
});

/**
 * Raises the recorded hand-outs of an article to the members' new shares. So goods that arrive late also go to a member
 * whose hand-out was recorded before they came.
 */
function raiseHandOuts({ handOuts }: Round, article: string, quantities: Map<EnterpriseId, string>): Round['handOuts'] {
  return handOuts.map((lines, member) =>
    lines.update(
      article,
      (line) => line && { ...line, quantity: Decimal.max(line.quantity, quantities.get(member) ?? 0).toFixed() },
    ),
  );
}

/** Stores each member's share of one article: of what was ordered, or of what arrived. */
export function withAllotment(round: Round, data: RoundData<'ArticleAllotted'>): Round {
  const { article, of: stage, shares, othersStay } = data;
  const quantities = Map(shares.map(({ enterpriseId, quantity }) => [enterpriseId, quantity]));
  const earlierPlan = round.replanned.get(article) ?? round.allotted.get(article);
  // With `othersStay`, the members that the event does not list keep their earlier shares.
  const plan = othersStay && earlierPlan ? earlierPlan.merge(quantities) : quantities;
  // `allotting` is absent after the correction of a basket, because all its articles are allotted in one append.
  const { articles = [], done = 0 } = round.allotting ?? {};
  const hasMoreArticles = done + 1 < articles.length;
  const allotting = hasMoreArticles ? { of: stage, articles, done: done + 1 } : undefined;
  if (stage === 'ORDER') return { ...round, allotted: round.allotted.set(article, plan), allotting };
  const handOuts = raiseHandOuts(round, article, quantities);
  return { ...round, replanned: round.replanned.set(article, plan), allotting, handOuts };
}

/** Removes a member's shares when its basket is taken out after the order. Its goods become leftovers. */
const withoutPlan = (round: Round, member: EnterpriseId): Round => ({
  ...round,
  allotted: round.allotted.map((shares) => shares.delete(member)),
  replanned: round.replanned.map((shares) => shares.delete(member)),
});

function withReceipt(round: Round, data: RoundData<'RoundReceiptRecorded'>, at: Instant, recordedBy: PersonId): Round {
  const { lines, replanned, isCorrection } = data;
  const isBilledOrInvoiced = round.billing !== undefined || round.invoices.length > 0;
  const hasLateGoods = isPlanFixed(round) && replanned.length > 0 && isBilledOrInvoiced;
  const redated = redateBilling(round, data.arrivedAt);
  return {
    ...withFigureRecorder(round, recountedArticles(round, lines), recordedBy),
    status: round.billing ? 'BILLED' : 'RECEIVED',
    receipt: {
      ...dateReceipt(round, data.arrivedAt, at),
      recordedBy,
      differences: byArticle(lines).map(({ quantity }) => quantity),
      ...(round.invoices.length > 0 && { isRecounted: true as const }),
      ...ifSet({ isCorrection }),
      ...(data.freeGoods && { free: byArticle(data.freeGoods) }),
    },
    ...redated,
    ...(isCorrection && forgetWeights({ ...round, ...redated })),
    allotting: pendingAllotment('RECEIPT', replanned),
    ...(hasLateGoods && { hasLateGoods }),
    isUnbilled: true,
  };
}

/** Clears the mark of a corrected receipt. A second person has seen it, by approving an invoice or by billing. */
const withCheckedReceipt = (round: Round): Round =>
  round.receipt ? { ...round, receipt: omit(round.receipt, ['isRecounted']) } : round;

const evolveRoundEvents = evolveByType<RoundState, RoundEvent>({
  OrderRoundOpened: {
    creates: ({ data, eventId }) => ({
      ...data,
      status: 'OPEN',
      openedIn: eventId,
      words: Map(),
      progress: noProgress,
      baskets: Map<EnterpriseId, Basket>(),
      numbered: 0,
      allotted: Map(),
      replanned: Map(),
      handOuts: Map(),
      invoices: [],
      bills: Map(),
      isUnbilled: true,
    }),
  },
  ClusterCorrected: withCorrectedCluster,
  TitleCorrected: withCorrectedTitle,
  // The code is the only text of a round besides its title.
  TextEdited: (round, { data }) => ({ ...round, reference: roundReference(data.text, round.number) }),
  RoundDeadlineChanged: (round, { data: { closesAt } }) => ({
    ...round,
    status: 'OPEN',
    closesAt,
    firstClosesAt: round.firstClosesAt ?? round.closesAt,
  }),
  RoundCollectionChanged: (round, { data }) => ({ ...round, ...data }),
  RoundPlacesSet: (round, { data }) => ({ ...omit(round, ['places', 'pickUp']), ...data }),
  // An order by phone waits among the `words` like a basket on paper, so the same commands confirm and reject it.
  PhoneOrderRecorded: (round, { data: { wordId, ...basket }, metadata: { actor: recordedBy } }) => {
    const word = {
      wordId,
      enterpriseId: basket.enterpriseId,
      command: 'SetBasket',
      said: { ...basket, byPhone: true },
    };
    return { ...round, words: round.words.set(wordId, { ...word, recordedBy }) };
  },
  PhoneOrderTold: (round, { data: { wordId, toldAt }, occurredAt }) => {
    const bindsAt = latest(occurredAt, daysAfter(toldAt ?? occurredAt, 1));
    return { ...round, phoneOrdersBindAt: (round.phoneOrdersBindAt ?? Map()).set(wordId, bindsAt) };
  },
  PhoneOrderMessageLost: (round, { data: { wordId } }) => ({
    ...round,
    ...ifSet({ phoneOrdersBindAt: round.phoneOrdersBindAt?.delete(wordId) }),
  }),
  BasketSet: (round, event) => {
    const { enterpriseId, lines, goods, limit, waiver, byPhone } = event.data;
    const withNewWaiver = withWaiver(round, enterpriseId, waiver?.amount.minor ?? 0);
    const basket = { enterpriseId, lines, goods: goods.minor, limit: limit.minor, ...ifSet({ byPhone }) };
    const next = withBasket(withNewWaiver, basket, event.eventId);
    const isOrderPlaced = round.order !== undefined;
    if (isOrderPlaced) return withoutPlan(next, enterpriseId);
    // Only a changed amount counts towards publishing the progress. Otherwise a step could be published after just one
    // member has really changed its part.
    const isChanged = goods.minor !== (round.baskets.get(enterpriseId)?.goods ?? 0);
    return isChanged ? { ...next, progress: withChangedPart(round.progress, event) } : next;
  },
  RoundPricesChanged: (round, { data }) => withNewerPrices(round, data),
  BasketRepriced: (round, event) => {
    const { enterpriseId, lines, goods, limit, changes } = event.data;
    const earlierBasket = round.repricing?.baskets.get(enterpriseId);
    const basket = { ...earlierBasket, enterpriseId, lines, changes, goods: goods.minor, limit: limit.minor };
    const progress = goods.minor === earlierBasket?.goods ? round.progress : withChangedPart(round.progress, event);
    return { ...withBasket(round, basket, event.eventId), progress };
  },
  BasketDropped: (round, { data: { enterpriseId }, eventId }) =>
    withBasket(withWaiver(round, enterpriseId, 0), { enterpriseId, lines: [], goods: 0, limit: 0 }, eventId),
  BasketCorrected: (round, { data: { enterpriseId, lines, goods, limit }, eventId }) => {
    const basket = { enterpriseId, lines, goods: goods.minor, limit: limit.minor };
    return withBasket(withCorrectedLines(round, basket), basket, eventId);
  },
  RoundOrderCorrected: (round, { data }) => withCorrectedOrder(round, data),
  BasketMoved: (round, { data, eventId }) => withMovedBasket(round, data, eventId),
  PoolProgressTold: withToldProgress,
  BasketsClosed: (round) => ({ ...round, status: 'CLOSED' }),
  BasketLeftOut: (round, { data }) => withLeftOut(round, [data.enterpriseId]),
  RoundOrderPlaced: (round, { data, occurredAt }) => withOrder(round, data, occurredAt),
  ArticleAllotted: (round, { data }) => withAllotment(round, data),
  OrderRoundCancelled: (round) => ({ ...round, status: 'CANCELLED' }),
  OrderRoundFailed: (round) => ({ ...round, status: 'FAILED' }),
  RoundReceiptRecorded: (round, { data, occurredAt, metadata }) => withReceipt(round, data, occurredAt, metadata.actor),
  RoundGoodsHandedOut: (round, { data, metadata }) =>
    withHandOut(withTaker(round, data.enterpriseId), data, metadata.actor),
  RoundEmptiesReturned: (round, { data, metadata }) => withEmpties(round, data, findRecorder(data, metadata)),
  RoundExtraSet: (round, { data, metadata }) => withExtra(round, data, metadata.actor),
  RoundTakingAsked: (round, { data, metadata }) => withAsked(withTaker(round, data.enterpriseId), data, metadata.actor),
  RoundTakingWithdrawn: (round, { data }) => withoutAsked(round, data.enterpriseId, data.articles),
  RoundTakingAnswered: (round, { data }) => withAnswer(round, data),
  RoundFigureAccepted: (round, { data }) => withAcceptedFigure(round, data),
  RoundOrderSkipped: (round, { occurredAt, metadata }) => withSkippedOrder(round, occurredAt, metadata.actor),
  RoundHandOutConfirmed: (round, { data, metadata }) => withConfirmation(round, data, metadata.actor),
  RoundInvoiceRecorded: (round, { data, metadata: { actor: recordedBy, command } }) => {
    const { lines, freight, freeLines, returned, isWhole, grounds, corrects, ...owed } = omit(data, [
      'agreed',
      'excess',
      'evidence',
    ]);
    // `grounds` are the reasons why a second person has to approve the invoice.
    const approval = grounds.length > 0 && { approval: 'AWAITED' as const };
    // An entry that favours the officer's own firm is recorded by the command with which a second person approves it.
    const seenByTwo = command === 'ApproveOwnFirmChange' && { isSeenByTwo: true as const };
    const invoice = {
      owed,
      lines,
      freight: freight.minor,
      ...ifSet({ freeLines, returned, isWhole }),
      recordedBy,
      ...approval,
      ...seenByTwo,
    };
    return corrects === undefined ? withPaper(round, invoice) : withWaitingCorrection(round, invoice, corrects);
  },
  // Only the last of the invoices can wait for approval.
  RoundInvoiceApproved: (round) => ({
    ...withCheckedReceipt(round),
    invoices: [...round.invoices.slice(0, -1), { ...omit(requireLastPaper(round), ['replaces']), approval: 'GIVEN' }],
  }),
  RoundInvoiceVoided: (round, { data }) => withVoidedPaper(round, data.invoiceId),
  RoundBilled: (round, { data }) => ({
    ...withoutBilledRecorders(withCheckedReceipt(round)),
    status: 'BILLED',
    billing: { ...data, done: 0 },
    ...(data.tradedAt && { postingIds: [...(round.postingIds ?? []), data.billingId] }),
    handOuts: asBilled(round.handOuts),
    ...(round.empties && { empties: asBilled(round.empties) }),
    isUnbilled: false,
  }),
  RoundMemberBilled: (round, { data }) => withBill(round, data),
  RoundComparedAgain: (round, { data }) => withComparisons(round, data.members),
  RoundBillingFinished: unchanged,
  ...forInertEvents(roundEvents, unchanged),
});

export const evolveRound = withUnconfirmedCommands(evolveRoundEvents);
