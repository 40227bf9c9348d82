// How the events of a round change its document, and the list of who has answered.
import type { RoundEvent } from '@jointly/domain';
import { parseStreamId, type EnterpriseId } from '@jointly/kernel';
import type { Recorded, Change } from '@jointly/projections';
import { documentsUnchanged, withChangesWhere, withSealPlaces, type FoldsInto } from '../documents';
import type { AnswerDocument, OrderRoundDocument } from './documents';
import type { RoundTables } from './tables';

type Event<Type extends RoundEvent['type']> = Recorded<Extract<RoundEvent, { type: Type }>>;

/** Makes the fold of an event that changes only the round's document. */
const roundFold =
  <One extends Recorded<RoundEvent>>(change: (event: One) => Change<OrderRoundDocument>) =>
  (event: One, { rounds }: RoundTables): void =>
    rounds.update(parseStreamId(event.stream).id, change(event));

function storeAnswer(
  event: Recorded<RoundEvent> & { readonly data: { readonly enterpriseId: EnterpriseId } },
  { rounds, answers }: RoundTables,
  answer: Pick<AnswerDocument, 'status' | 'leftOutReason'>,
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

function openRound(event: Event<'OrderRoundOpened'>, { rounds, agreements }: RoundTables): void {
  const { roundId: id, ...round } = event.data;
  rounds.put(id, {
    id,
    ...round,
    since: event.sequence,
    phase: 'OPEN',
    work: 'NONE',
    openedAt: event.occurredAt,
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
  const nextRoundNumber = round.number + 1;
  agreements.update(round.agreementId, { nextRoundNumber });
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
    creditsId: credits ?? null,
    isCreditNote: total.minor < 0,
    status: grounds.length > 0 ? 'WAITING' : 'OWED',
    recordedById: event.metadata.actor,
    evidence: withSealPlaces(evidence, event),
  };
}

const setInvoiceStatus =
  (status: 'OWED' | 'VOIDED') =>
  ({ data }: Event<'RoundInvoiceApproved' | 'RoundInvoiceVoided'>): Change<OrderRoundDocument> =>
  ({ invoices }) => ({ invoices: withChangesWhere(invoices, { id: data.invoiceId }, { status }), work: 'WAITS' });

export const roundFolds: FoldsInto<RoundTables, RoundEvent> = {
  OrderRoundOpened: openRound,
  TitleCorrected: roundFold(({ data: { title } }) => ({ title })),
  RoundDeadlineChanged: roundFold(({ data: { closesAt } }) => ({ closesAt, phase: 'OPEN', work: 'NONE' })),
  RoundCollectionChanged: roundFold(({ data: { roundId: _, ...changed }, occurredAt }) => ({
    ...changed,
    ...((changed.deliveryAt ?? changed.pickUp) && { collectionChangedAt: occurredAt }),
  })),
  PhoneOrderRecorded: documentsUnchanged,
  PhoneOrderTold: documentsUnchanged,
  PoolProgressTold: roundFold(({ data: { progress } }) => ({ progress })),
  BasketSet: (event, tables) =>
    storeAnswer(event, tables, { status: event.data.lines.length > 0 ? 'FILLED' : 'EMPTY' }),
  BasketDropped: (event, tables) => storeAnswer(event, tables, { status: 'EMPTY' }),
  BasketLeftOut: (event, tables) =>
    storeAnswer(event, tables, { status: 'LEFT_OUT', leftOutReason: withSealPlaces(event.data, event).reason }),
  BasketsClosed: roundFold(() => ({ phase: 'CLOSED', work: 'WAITS' })),
  RoundOrderPlaced: roundFold(({ data, occurredAt }) => ({
    phase: 'ORDERED',
    orderedAt: occurredAt,
    orderTotal: data.total,
  })),
  ArticleAllotted: documentsUnchanged,
  OrderRoundCancelled: roundFold((event) => {
    const { reason: cancelReason } = withSealPlaces(event.data, event);
    return { phase: 'CANCELLED', work: 'NONE', calledOffAt: event.occurredAt, cancelReason };
  }),
  OrderRoundFailed: roundFold(({ occurredAt }) => ({ phase: 'FAILED', work: 'NONE', calledOffAt: occurredAt })),
  RoundReceiptRecorded: roundFold((event) => ({ billedAt, receivedAt, deliveryNote }) => ({
    phase: billedAt ? 'BILLED' : 'RECEIVED',
    work: 'WAITS',
    receivedAt: receivedAt ?? event.occurredAt,
    deliveryNote: withSealPlaces(event.data.evidence, event) ?? deliveryNote,
  })),
  RoundGoodsHandedOut: ({ data: { roundId, enterpriseId }, sequence, occurredAt }, { rounds, handOuts }) => {
    rounds.update(roundId, { work: 'WAITS' });
    handOuts.put([roundId, enterpriseId], { roundId, enterpriseId, since: sequence, at: occurredAt });
  },
  RoundEmptiesReturned: roundFold(() => ({ work: 'WAITS' })),
  RoundInvoiceRecorded: roundFold((event) => ({ invoices }) => ({
    invoices: [...invoices, newInvoice(event)],
    work: 'WAITS',
  })),
  RoundInvoiceApproved: roundFold(setInvoiceStatus('OWED')),
  RoundInvoiceVoided: roundFold(setInvoiceStatus('VOIDED')),
  RoundBilled: roundFold(({ occurredAt, data }) => ({ billedAt }) => ({
    phase: 'BILLED',
    work: data.awaited ? 'WAITS' : 'NONE',
    billedAt: billedAt ?? occurredAt,
  })),
  RoundMemberBilled: documentsUnchanged,
  RoundBillingFinished: documentsUnchanged,
};
