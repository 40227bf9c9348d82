// How the events of a round change its document, and the list of who has answered. A round's field `work` is 'WAITS'
// while an officer has a step to take. An answer's field `mended` records a correction that its member is told of.
import { roundReference, type RoundEvent } from '@jointly/domain';
import { parseStreamId, type EnterpriseId, ifSet } from '@jointly/kernel';
import type { Recorded, Change, RecordedOfType } from '@jointly/projections';
import { bookIdOf } from '../document';
import {
  changeFolds,
  dataWithSealPlaces,
  documentsUnchanged,
  withChangesWhere,
  withSealPlaces,
  type FoldsInto,
} from '../documents';
import { addBilledDeposits, moveDeposits, noteEmpties } from './deposits';
import type { AnswerDocument, OrderRoundDocument } from './documents';
import { setExtra } from './extras';
import { carryChoices, choosePlace, movePlace, setPlaces } from './places';
import type { RoundTables } from './tables';

type Event<Type extends RoundEvent['type']> = RecordedOfType<RoundEvent, Type>;

const updateRound = (
  { stream }: Recorded<RoundEvent>,
  { rounds }: RoundTables,
  change: Change<OrderRoundDocument>,
): void => rounds.update(parseStreamId(stream).id, change);

function storeAnswer(
  event: Recorded<RoundEvent> & { readonly data: { readonly enterpriseId: EnterpriseId } },
  { rounds, answers }: RoundTables,
  answer: Pick<AnswerDocument, 'status' | 'leftOutReason' | 'mended' | 'repriced'>,
): void {
  const { id: roundId, agreementId, since } = rounds.getOrThrow(parseStreamId(event.stream).id);
  const { enterpriseId } = event.data;
  answers.put([roundId, enterpriseId], {
    roundId,
    agreementId,
    enterpriseId,
    since,
    ...answer,
  });
}

/** Stores whether a basket is filled. After the order was placed, the event means that the basket was taken out. */
function setBasket(event: Event<'BasketSet'>, tables: RoundTables): void {
  const { orderedAt } = tables.rounds.getOrThrow(event.data.roundId);
  storeAnswer(event, tables, {
    status: event.data.lines.length > 0 ? 'FILLED' : 'EMPTY',
    ...(orderedAt && { mended: { how: 'REMOVED', at: event.occurredAt } }),
  });
}

function repriceBasket(event: Event<'BasketRepriced'>, tables: RoundTables): void {
  const { version } = tables.rounds.getOrThrow(event.data.roundId);
  const status = event.data.lines.length > 0 ? 'FILLED' : 'EMPTY';
  storeAnswer(event, tables, { status, repriced: { version, at: event.occurredAt } });
}

/**
 * Gives a round the prices and terms of a newer version. `progress` towards the minimum order is null without a
 * minimum.
 */
function takeNewerPrices({ data }: Event<'RoundPricesChanged'>, { rounds }: RoundTables): void {
  const { roundId, repriced: _members, progress: newProgress, ...prices } = data;
  const { unprovenArticles: _former, ...round } = rounds.getOrThrow(roundId);
  const hasMinimumOrder = Boolean(prices.terms.minimumOrder?.minor);
  const progress = hasMinimumOrder ? (newProgress ?? round.progress) : null;
  rounds.put(roundId, { ...round, ...prices, progress });
}

/** Notes when a member was last handed goods, or last asked to confirm goods that it took. */
function putNotice(
  notices: RoundTables['handOuts'],
  { data, sequence: since, occurredAt: at }: Event<'BasketMoved' | 'RoundGoodsHandedOut' | 'RoundTakingAsked'>,
): void {
  const { roundId, enterpriseId } = data;
  notices.put([roundId, enterpriseId], { roundId, enterpriseId, since, at });
}

/** Moves what goes with a basket to the right member: its empties, its pickup place, and the notes on its hand-out. */
function moveBelongings(event: Event<'BasketMoved'>, tables: RoundTables): void {
  const { roundId, fromEnterpriseId } = event.data;
  moveDeposits(event, tables);
  movePlace(event, tables);
  for (const notices of [tables.handOuts, tables.askedTakings])
    if (notices.get([roundId, fromEnterpriseId])) putNotice(notices, event);
}

/** Moves a basket that was entered for the wrong member. If the round is billed already, an officer has work again. */
function moveBasket(event: Event<'BasketMoved'>, tables: RoundTables): void {
  const { roundId, fromEnterpriseId, enterpriseId } = event.data;
  const status = tables.answers.get([roundId, fromEnterpriseId])?.status === 'FILLED' ? 'FILLED' : 'EMPTY';
  const eventOfWrongMember = { ...event, data: { ...event.data, enterpriseId: fromEnterpriseId } };
  storeAnswer(event, tables, { status, mended: { how: 'ADDED', at: event.occurredAt } });
  storeAnswer(eventOfWrongMember, tables, { status: 'EMPTY', mended: { how: 'REMOVED', at: event.occurredAt } });
  if (event.data.empties) moveBelongings(event, tables);
  tables.rounds.update(roundId, ({ billedAt, work, invoices }) => ({
    work: billedAt ? 'WAITS' : work,
    invoices: invoices.map((paper) => {
      const returned = paper.returned?.map((goods) =>
        goods.enterpriseId === fromEnterpriseId ? { ...goods, enterpriseId } : goods,
      );
      return { ...paper, ...ifSet({ returned }) };
    }),
  }));
}

function openRound(event: Event<'OrderRoundOpened'>, { rounds, agreements }: RoundTables): void {
  const { roundId: id, ...round } = event.data;
  rounds.put(id, {
    id,
    bookId: bookIdOf(id),
    places: [],
    ...round,
    since: event.sequence,
    phase: 'OPEN',
    work: 'NONE',
    openedAt: event.occurredAt,
    firstClosesAt: round.closesAt,
    firstDeliveryAt: round.deliveryAt ?? null,
    progress: round.terms.minimumOrder?.minor ? 0 : null,
    orderedAt: null,
    receivedAt: null,
    billedAt: null,
    calledOffAt: null,
    cancelReason: null,
    orderTotal: null,
    deliveryNote: null,
    invoices: [],
  });
  agreements.update(round.agreementId, { nextRoundNumber: round.number + 1 });
}

function newInvoice(event: Event<'RoundInvoiceRecorded'>): OrderRoundDocument['invoices'][number] {
  const { invoiceId: id, number, credits, grounds, total, freight, invoicedAt, dueAt, evidence } = event.data;
  return {
    id,
    number,
    grounds,
    total,
    freight,
    invoicedAt,
    dueAt,
    supplierId: event.data.supplierId,
    freeLines: event.data.freeLines ?? [],
    ...ifSet({ returned: event.data.returned }),
    creditsId: credits ?? null,
    isCreditNote: total.minor < 0,
    // `grounds` are the reasons why a second person has to approve it.
    status: grounds.length > 0 ? 'WAITING' : 'OWED',
    recordedById: event.metadata.actor,
    evidence: withSealPlaces(evidence, event),
  };
}

function withInvoiceStatus(
  { invoices }: OrderRoundDocument,
  id: OrderRoundDocument['invoices'][number]['id'],
  status: 'OWED' | 'VOIDED',
): Partial<OrderRoundDocument> {
  return { invoices: withChangesWhere(invoices, { id }, { status }), work: 'WAITS' };
}

export const roundFolds: FoldsInto<RoundTables, RoundEvent> = {
  OrderRoundOpened: (event, tables) => {
    openRound(event, tables);
    carryChoices(event, tables);
  },
  RoundPlacesSet: setPlaces,
  RoundPlaceChosen: choosePlace,
  PhoneOrderRecorded: documentsUnchanged,
  PhoneOrderMessageLost: documentsUnchanged,
  PhoneOrderTold: documentsUnchanged,
  BasketSet: setBasket,
  BasketCorrected: (event, tables) =>
    storeAnswer(event, tables, { status: 'FILLED', mended: { how: 'CORRECTED', at: event.occurredAt } }),
  RoundPricesChanged: takeNewerPrices,
  BasketRepriced: repriceBasket,
  BasketDropped: (event, tables) => storeAnswer(event, tables, { status: 'EMPTY' }),
  BasketLeftOut: (event, tables) =>
    storeAnswer(event, tables, { status: 'LEFT_OUT', leftOutReason: dataWithSealPlaces(event).reason }),
  BasketMoved: moveBasket,
  ArticleAllotted: documentsUnchanged,
  RoundGoodsHandedOut: (event, { rounds, handOuts }) => {
    rounds.update(event.data.roundId, { work: 'WAITS' });
    putNotice(handOuts, event);
  },
  RoundTakingAsked: (event, { askedTakings }) => putNotice(askedTakings, event),
  RoundTakingWithdrawn: documentsUnchanged,
  RoundFigureAccepted: documentsUnchanged,
  RoundExtraSet: setExtra,
  RoundEmptiesReturned: noteEmpties,
  RoundMemberBilled: addBilledDeposits,
  RoundComparedAgain: documentsUnchanged,
  RoundBillingFinished: documentsUnchanged,
  // Each of these functions gets the event and the round's document, and returns the fields that change.
  ...changeFolds(updateRound)({
    ClusterCorrected: ({ data: { clusterId } }) => ({ clusterId }),
    TextEdited: ({ data }, { number }) => ({ reference: roundReference(data.text, number) }),
    TitleCorrected: ({ data: { title } }) => ({ title }),
    RoundDeadlineChanged: ({ data: { closesAt }, occurredAt }) => ({
      closesAt,
      deadlineMovedAt: occurredAt,
      phase: 'OPEN',
      work: 'NONE',
    }),
    RoundCollectionChanged: ({ data: { roundId: _, ...changed }, occurredAt }) => ({
      ...changed,
      ...((changed.deliveryAt ?? changed.pickUp) && { collectionChangedAt: occurredAt }),
    }),
    PoolProgressTold: ({ data: { progress } }) => ({ progress }),
    BasketsClosed: () => ({ phase: 'CLOSED', work: 'WAITS' }),
    RoundOrderPlaced: ({ data, occurredAt }) => ({
      phase: 'ORDERED',
      orderedAt: occurredAt,
      orderTotal: data.total,
    }),
    RoundOrderCorrected: ({ data }) => ({ orderTotal: data.total }),
    OrderRoundCancelled: (event) => {
      const { reason: cancelReason } = dataWithSealPlaces(event);
      return { phase: 'CANCELLED', work: 'NONE', calledOffAt: event.occurredAt, cancelReason };
    },
    OrderRoundFailed: ({ occurredAt }) => ({ phase: 'FAILED', work: 'NONE', calledOffAt: occurredAt }),
    RoundReceiptRecorded: (event, { billedAt, receivedAt, deliveryNote }) => ({
      phase: billedAt ? 'BILLED' : 'RECEIVED',
      work: 'WAITS',
      receivedAt: event.data.arrivedAt ?? receivedAt ?? event.occurredAt,
      deliveryNote: withSealPlaces(event.data.evidence, event) ?? deliveryNote,
    }),
    RoundOrderSkipped: ({ occurredAt: at }) => ({
      phase: 'RECEIVED',
      work: 'WAITS',
      calledOffAt: null,
      orderSkippedAt: at,
      orderedAt: at,
      receivedAt: at,
    }),
    RoundTakingAnswered: ({ data }, { work }) => ({ work: data.isAccepted ? 'WAITS' : work }),
    RoundHandOutConfirmed: () => ({ work: 'WAITS' }),
    RoundInvoiceRecorded: (event, { invoices }) => ({
      invoices: [...invoices, newInvoice(event)],
      work: 'WAITS',
    }),
    RoundInvoiceApproved: ({ data }, round) => withInvoiceStatus(round, data.invoiceId, 'OWED'),
    RoundInvoiceVoided: ({ data }, round) => withInvoiceStatus(round, data.invoiceId, 'VOIDED'),
    RoundBilled: ({ occurredAt, data }, { billedAt }) => ({
      phase: 'BILLED',
      // `awaited` is the expected cost of an invoice that has not come yet.
      work: data.awaited ? 'WAITS' : 'NONE',
      billedAt: billedAt ?? occurredAt,
    }),
  }),
};
