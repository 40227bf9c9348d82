// How each event changes the state of a round.
import { omit } from 'es-toolkit';
import { Map } from 'immutable';
import {
  daysAfter,
  Decimal,
  ifSet,
  partId,
  type EnterpriseId,
  type EventId,
  type PersonId,
  type Instant,
} from '@jointly/kernel';
import { withUnconfirmedCommands } from '../../authority/unconfirmed-commands';
import { withWaiver } from '../../accounts/rules/waiver';
import { evolveByType, unchanged } from '../../framework/fold-table';
import { grossAmountsOf } from '../../invoices/decision-lines';
import { noProgress, withChangedPart, withToldProgress } from '../../parts/progress';
import type { RoundData, RoundEvent } from './events';
import {
  recountedArticles,
  withAcceptedFigure,
  withAnswer,
  withAsked,
  withExtra,
  withoutAsked,
  withoutBilledRecorders,
  withRecorderOf,
  withSkippedOrder,
} from './extras/folds';
import { withNewerPrices, withoutRepricingOf } from './newer-prices/state';
import { isPlanFixed } from './rules/allotment';
import { withCorrectedLines, withCorrectedOrder } from './rules/corrected-basket';
import { afterCorrection } from './rules/correction';
import { withMovedBasket } from './rules/moved-basket';
import { takenOf } from './rules/quantities';
import {
  withLeftOut,
  withPaper,
  withVoidedPaper,
  withWaitingCorrection,
  type Basket,
  type HandedOut,
  type Round,
  type RoundState,
} from './state';
import type { OrderFigures } from './rules/order';
import { withCorrectedCluster, withCorrectedTitle } from '../../parts/title';

const byArticle = <Line extends { readonly article: string }>(lines: readonly Line[]) =>
  Map(lines.map((line) => [line.article, line]));

/** Sets a member's basket. It gets the next number when it first has lines, and keeps that number from then on. */
function withBasket(round: Round, basket: Omit<Basket, 'number'>, eventId: EventId): Round {
  const earlierNumber = round.baskets.get(basket.enterpriseId)?.number ?? 0;
  const number = earlierNumber === 0 && basket.lines.length > 0 ? round.numbered + 1 : earlierNumber;
  const baskets = round.baskets.set(basket.enterpriseId, {
    ...basket,
    number,
    ...(number > 0 && { statedIn: eventId }),
  });
  return { ...withoutRepricingOf(round, basket.enterpriseId), baskets, numbered: Math.max(number, round.numbered) };
}

const pendingAllotment = (of: 'ORDER' | 'RECEIPT', articles: readonly string[]) =>
  articles.length > 0 ? { of, articles, done: 0 } : undefined;

export const withOrder = (round: Round, { lines, goods, freight, total }: OrderFigures, orderedAt: Instant): Round => ({
  ...round,
  status: 'ORDERED',
  order: { orderedAt, lines: byArticle(lines), goods, freight, total },
  allotting: pendingAllotment(
    'ORDER',
    lines.map(({ article }) => article),
  ),
});

export function withAllotment(round: Round, { article, of, shares, othersStay }: RoundData<'ArticleAllotted'>): Round {
  const field = of === 'ORDER' ? 'allotted' : 'replanned';
  const quantities = Map(shares.map(({ enterpriseId, quantity }) => [enterpriseId, quantity]));
  // After a corrected basket, articles are shared anew in one append, so none of them waits.
  const { articles = [], done = 0 } = round.allotting ?? {};
  const allotting = done + 1 < articles.length ? { of, articles, done: done + 1 } : undefined;
  // Late goods also go to a member whose hand-out was recorded before they came.
  const handOuts = round.handOuts.map((lines, member) =>
    lines.update(
      article,
      (line) => line && { ...line, quantity: Decimal.max(line.quantity, quantities.get(member) ?? 0).toFixed() },
    ),
  );
  const staying = othersStay && (round.replanned.get(article) ?? round.allotted.get(article));
  return {
    ...round,
    [field]: round[field].set(article, staying?.merge(quantities) ?? quantities),
    allotting,
    ...(of === 'RECEIPT' && { handOuts }),
  };
}

/** The goods of a basket that is taken out after the order become leftovers. */
const withoutPlan = (round: Round, member: EnterpriseId): Round => ({
  ...round,
  allotted: round.allotted.map((shares) => shares.delete(member)),
  replanned: round.replanned.map((shares) => shares.delete(member)),
});

/** A member that takes goods without having ordered gets an empty basket with the next number. */
function withTaker(round: Round, enterpriseId: EnterpriseId): Round {
  if (round.baskets.get(enterpriseId)?.number) return round;
  const number = round.numbered + 1;
  const baskets = round.baskets.set(enterpriseId, { enterpriseId, number, lines: [], goods: 0, limit: 0 });
  return { ...round, baskets, numbered: number };
}

function withHandOut(round: Round, data: RoundData<'RoundGoodsHandedOut'>, by: PersonId): Round {
  const unsigned = byArticle(data.unsigned ?? []);
  const stated = byArticle(data.lines).map(({ article, quantity }): HandedOut => ({
    quantity,
    by,
    ...ifSet({ unsigned: unsigned.get(article)?.quantity }),
  }));
  const handOuts = round.handOuts.update(data.enterpriseId, (earlier) => earlier?.merge(stated) ?? stated);
  const changed = data.lines.filter(({ article, quantity }) => quantity !== takenOf(round, data.enterpriseId, article));
  return withRecorderOf({ ...round, handOuts, isUnbilled: true }, [...byArticle(changed).keys()], by);
}

function withRecorder(
  entries: Round['handOuts'],
  member: EnterpriseId,
  confirmed: readonly { readonly article: string }[],
  by: PersonId,
): Round['handOuts'] {
  const codes = byArticle(confirmed);
  return entries.update(member, (lines) => lines?.map((line, code) => (codes.has(code) ? { ...line, by } : line)));
}

const asBilled = (entries: Round['handOuts']) => entries.map((lines) => lines.map(({ by: _by, ...line }) => line));

function withTaxedItem({ taxedItems = Map() }: Round, { enterpriseId, memberInvoice }: RoundData<'RoundMemberBilled'>) {
  const itemId = partId('item', memberInvoice.billingId, enterpriseId);
  return memberInvoice.taxes.length > 0 && { taxedItems: taxedItems.set(itemId, grossAmountsOf(memberInvoice)) };
}

function withBill(round: Round, data: RoundData<'RoundMemberBilled'>): Round {
  const { enterpriseId, memberInvoice, sums } = data;
  const { billingId = memberInvoice.billingId, lines = [], unsigned: before = 0 } = round.bills.get(enterpriseId) ?? {};
  const unsigned = before + (data.unsigned ?? 0);
  const bill = {
    billingId,
    lines: afterCorrection(lines, memberInvoice.lines),
    sums,
    ...(unsigned > 0 && { unsigned }),
  };
  const billing = { ...round.billing!, done: round.billing!.done + 1 };
  return { ...round, billing, bills: round.bills.set(enterpriseId, bill), ...withTaxedItem(round, data) };
}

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
  TextEdited: unchanged,
  RoundDeadlineChanged: (round, { data: { closesAt } }) => ({
    ...round,
    status: 'OPEN',
    closesAt,
    firstClosesAt: round.firstClosesAt ?? round.closesAt,
  }),
  RoundCollectionChanged: (round, { data }) => ({ ...round, ...data }),
  RoundPlacesSet: (round, { data }) => ({ ...omit(round, ['places', 'pickUp']), ...data }),
  RoundPlaceChosen: unchanged,
  // It waits like a basket on paper, so the same commands confirm and reject it.
  PhoneOrderRecorded: (round, { data: { wordId, ...basket }, metadata: { actor: recordedBy } }) => {
    const word = {
      wordId,
      enterpriseId: basket.enterpriseId,
      command: 'SetBasket',
      said: { ...basket, byPhone: true },
    };
    return { ...round, words: round.words.set(wordId, { ...word, recordedBy }) };
  },
  PhoneOrderTold: (round, { data: { wordId }, occurredAt }) => ({
    ...round,
    phoneOrdersBindAt: (round.phoneOrdersBindAt ?? Map()).set(wordId, daysAfter(occurredAt, 1)),
  }),
  BasketSet: (round, event) => {
    const { enterpriseId, lines, goods, limit, waiver, byPhone } = event.data;
    const waived = withWaiver(round, enterpriseId, waiver?.amount.minor ?? 0);
    const basket = { enterpriseId, lines, goods: goods.minor, limit: limit.minor, ...ifSet({ byPhone }) };
    const next = withBasket(waived, basket, event.eventId);
    if (round.order) return withoutPlan(next, enterpriseId);
    // Only a changed amount counts towards publishing the progress. Otherwise a step could be published after just one
    // member has really changed its part.
    const isChanged = goods.minor !== (round.baskets.get(enterpriseId)?.goods ?? 0);
    return isChanged ? { ...next, progress: withChangedPart(round.progress, event) } : next;
  },
  RoundPricesChanged: (round, { data }) => withNewerPrices(round, data),
  BasketRepriced: (round, event) => {
    const { enterpriseId, lines, goods, limit, changes } = event.data;
    const earlier = round.repricing?.baskets.get(enterpriseId);
    const basket = { ...earlier, enterpriseId, lines, changes, goods: goods.minor, limit: limit.minor };
    const progress = goods.minor === earlier?.goods ? round.progress : withChangedPart(round.progress, event);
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
  RoundReceiptRecorded: (round, { data: { lines, replanned }, occurredAt, metadata }) => ({
    ...withRecorderOf(round, recountedArticles(round, lines), metadata.actor),
    status: round.billing ? 'BILLED' : 'RECEIVED',
    receipt: {
      receivedAt: round.receipt?.receivedAt ?? occurredAt,
      recordedBy: metadata.actor,
      differences: byArticle(lines).map(({ quantity }) => quantity),
      ...(round.invoices.length > 0 && { isRecounted: true as const }),
    },
    allotting: pendingAllotment('RECEIPT', replanned),
    ...(isPlanFixed(round) && replanned.length > 0 && (round.billing ?? round.invoices[0]) && { hasLateGoods: true }),
    isUnbilled: true,
  }),
  RoundGoodsHandedOut: (round, { data, metadata }) =>
    withHandOut(withTaker(round, data.enterpriseId), data, metadata.actor),
  RoundEmptiesReturned: (round, { data: { enterpriseId, lines }, metadata: { actor: by } }) => {
    const stated = byArticle(lines).map(({ quantity }): HandedOut => ({ quantity, by }));
    const empties = (round.empties ?? Map()).update(enterpriseId, (earlier) => earlier?.merge(stated) ?? stated);
    const ofExtras = [...stated.keys()].filter((code) => round.extras?.has(code));
    return { ...withRecorderOf(withTaker(round, enterpriseId), ofExtras, by), empties, isUnbilled: true };
  },
  RoundExtraSet: (round, { data, metadata }) => withExtra(round, data, metadata.actor),
  RoundTakingAsked: (round, { data, metadata }) => withAsked(withTaker(round, data.enterpriseId), data, metadata.actor),
  RoundTakingWithdrawn: (round, { data }) => withoutAsked(round, data.enterpriseId, data.articles),
  RoundTakingAnswered: (round, { data }) => withAnswer(round, data),
  RoundFigureAccepted: (round, { data }) => withAcceptedFigure(round, data),
  RoundOrderSkipped: (round, { occurredAt, metadata }) => withSkippedOrder(round, occurredAt, metadata.actor),
  RoundHandOutConfirmed: (round, { data: { enterpriseId, lines, empties }, metadata: { actor } }) => ({
    ...round,
    handOuts: withRecorder(round.handOuts, enterpriseId, lines, actor),
    ...(round.empties && { empties: withRecorder(round.empties, enterpriseId, empties, actor) }),
  }),
  RoundInvoiceRecorded: (round, { data, metadata: { actor: recordedBy, command } }) => {
    const { lines, freight, freeLines, grounds, corrects, ...owed } = omit(data, ['agreed', 'excess', 'evidence']);
    const approval = grounds.length > 0 && { approval: 'AWAITED' as const };
    const seen = command === 'ApproveOwnFirmChange' && { isSeenByTwo: true as const };
    const invoice = { owed, lines, freight: freight.minor, ...ifSet({ freeLines }), recordedBy, ...approval, ...seen };
    return corrects === undefined ? withPaper(round, invoice) : withWaitingCorrection(round, invoice, corrects);
  },
  // Only the last of the invoices can wait for approval.
  RoundInvoiceApproved: (round) => ({
    ...withCheckedReceipt(round),
    invoices: [...round.invoices.slice(0, -1), { ...omit(round.invoices.at(-1)!, ['replaces']), approval: 'GIVEN' }],
  }),
  RoundInvoiceVoided: (round, { data }) => withVoidedPaper(round, data.invoiceId),
  RoundBilled: (round, { data }) => ({
    ...withoutBilledRecorders(withCheckedReceipt(round)),
    status: 'BILLED',
    billing: { ...data, done: 0 },
    handOuts: asBilled(round.handOuts),
    ...(round.empties && { empties: asBilled(round.empties) }),
    isUnbilled: false,
  }),
  RoundMemberBilled: (round, { data }) => withBill(round, data),
  RoundBillingFinished: unchanged,
});

export const evolveRound = withUnconfirmedCommands(evolveRoundEvents);
