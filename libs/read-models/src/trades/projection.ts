// Lists what joint actions of all kinds bought and sold, so that nothing is entered a second time as a "record" of a
// past action. A record may repeat an order, one invoice or all invoices together, so each of these is a "trade".
// A trade has a name within its action: "order", "delivery", the id of an invoice, lot or cost, or "sum" for their
// total. A record's approved version is named "record", and its proposed one "waiting".
// `minor` is a trade's total, `goods` is the part for the goods, and `paper` is the hash of its invoice's file.
import { difference, omit, sumBy } from 'es-toolkit';
import {
  batchCategory,
  joinInput,
  readProposedStatement,
  RecordJointAction,
  SplitExpense,
  type BatchEvent,
  type BulkPurchaseEvent,
  type CampaignEvent,
  type ChangeEvent,
  type JointSaleEvent,
  type RecordedActionEvent,
  type RoundEvent,
} from '@jointly/domain';
import { ifSet, listKindsWhere, parseStreamId } from '@jointly/kernel';
import { defineProjection, documents, type Recorded, type RecordedOfType, type Writers } from '@jointly/projections';
import { toNumberKey } from './invoice-numbers';
import { foldOpeningInvoices, openingInvoices } from './opening-invoices';
import { toTitleKey, toTradeTerms, type TradeTerms } from './terms';

/** A version of a record, an order, an invoice, a sold lot, a cost, or the sum of those of one action. */
export interface Trade extends TradeTerms {
  readonly actionId: string;
  readonly status: 'WAITING' | 'COUNTED' | 'VOID';
  readonly since: number;
  /** Set on a round's delivery once its goods were counted. */
  readonly isReceived?: true;
}

const tables = {
  trades: documents<Trade, 'kind' | 'minor' | 'goods' | 'title' | 'paper' | 'happenedAt' | 'number' | 'status'>({
    columns: {
      kind: 'kind',
      minor: 'minor',
      goods: ({ minor, goods = minor }) => goods,
      title: ({ title }) => toTitleKey(title),
      paper: ({ paper = null }) => paper,
      happenedAt: 'happenedAt',
      number: ({ reference }) => toNumberKey(reference),
      status: 'status',
    },
    indexes: [
      ['association', 'number'],
      ['association', 'minor', 'happenedAt'],
      ['association', 'goods', 'happenedAt'],
      ['association', 'title', 'happenedAt'],
      ['association', 'paper'],
      ['association', 'kind', 'happenedAt'],
    ],
  }),
  /** Who took part in each action that is no record. */
  members: documents<{ readonly ids: readonly string[] }>(),
  openingInvoices,
};
type Tables = Writers<typeof tables>;
type Event =
  | RecordedActionEvent
  | ChangeEvent
  | BulkPurchaseEvent
  | RoundEvent
  | JointSaleEvent
  | CampaignEvent
  | BatchEvent;

/** An order is listed twice: on its own day, and on that of its last delivery. */
const namesOfOrder = ['order', 'delivery'];

/** Changes the trades of the action that an event is about. */
class TradeWriter {
  readonly actionId: string;

  constructor(
    private readonly event: Recorded,
    private readonly tables: Tables,
  ) {
    this.actionId = parseStreamId(event.stream).id;
  }

  put(name: string, terms: TradeTerms, status: Trade['status'] = 'COUNTED'): void {
    const { actionId, event } = this;
    this.tables.trades.put([actionId, name], { ...terms, actionId, status, since: event.sequence });
  }

  /** Adds an amount to a trade and to the action's sum. Each keeps its first day and party. */
  add(name: string, terms: TradeTerms): void {
    this.increase(name, terms);
    this.increase('sum', omit(terms, ['reference', 'goods', 'paper']));
  }

  remove(name: string): void {
    const trade = this.find(name);
    if (!trade) return;
    this.put(name, trade, 'VOID');
    if (this.find('sum')) this.increase('sum', { ...trade, minor: -trade.minor });
  }

  putOrder(supplierId: string, minor: number, status?: Trade['status']): void {
    const terms = { kind: 'PURCHASE', happenedAt: this.event.occurredAt, supplierId, minor } as const;
    for (const name of namesOfOrder) this.put(name, terms, status);
  }

  changeOrder(changes: Partial<Trade>, names = namesOfOrder): void {
    for (const name of names) {
      const order = this.tables.trades.get([this.actionId, name]);
      if (order) this.tables.trades.put([this.actionId, name], { ...order, ...changes });
    }
  }

  addMembers(newIds: readonly string[]): void {
    const { ids = [] } = this.tables.members.get(this.actionId) ?? {};
    this.tables.members.put(this.actionId, { ids: ids.concat(difference(newIds, ids)) });
  }

  /** A trade that is missing, void or zero starts anew with these terms, as after a bill to the wrong buyer. */
  private increase(name: string, terms: TradeTerms): void {
    const trade = this.find(name);
    this.put(
      name,
      trade?.minor ? { ...trade, ...ifSet({ paper: terms.paper }), minor: trade.minor + terms.minor } : terms,
    );
  }

  find(name: string): Trade | undefined {
    const trade = this.tables.trades.get([this.actionId, name]);
    return trade?.status === 'VOID' ? undefined : trade;
  }
}

type EventOf<Type extends Event['type']> = RecordedOfType<Event, Type>;

const addInvoice = (
  { data, occurredAt }: EventOf<'InvoiceRecorded' | 'RoundInvoiceRecorded'>,
  writer: TradeWriter,
  goods: number,
) => {
  const { invoiceId, supplierId, number: reference, total, invoicedAt: happenedAt = occurredAt } = data;
  const paper = data.evidence.sha256;
  writer.add(invoiceId, { kind: 'PURCHASE', happenedAt, supplierId, reference, minor: total.minor, goods, paper });
};

const addLot = ({ data, occurredAt }: EventOf<'SaleLotJudged' | 'SaleLotBilledAgain'>, writer: TradeWriter) => {
  const { lotId, buyerId: supplierId, difference } = data;
  const paper = 'evidence' in data ? data.evidence.sha256 : undefined;
  const happenedAt = data.tradedAt ?? occurredAt;
  writer.add(lotId, { kind: 'SALE', happenedAt, supplierId, minor: difference.minor, ...ifSet({ paper }) });
};

const folds: { readonly [Type in Event['type']]?: (event: EventOf<Type>, writer: TradeWriter) => void } = {
  ChangeProposed({ data }, writer) {
    if (data.command !== RecordJointAction.type && data.command !== SplitExpense.type) return;
    writer.put('waiting', toTradeTerms(readProposedStatement(joinInput(data.said, data))), 'WAITING');
  },
  ChangeApproved: (_event, writer) => writer.remove('waiting'),
  ChangeRejected: (_event, writer) => writer.remove('waiting'),
  JointActionRecorded: ({ data }, writer) =>
    writer.put('record', toTradeTerms({ ...data, ...ifSet({ evidence: data.receipt }) })),
  RecordedActionWithdrawn: (_event, writer) => writer.remove('record'),
  PurchaseConfirmed: ({ data }, writer) => writer.putOrder(data.supplierId, data.landedCost.minor),
  MemberShareConfirmed: ({ data }, writer) => writer.addMembers([data.enterpriseId]),
  PurchaseOrderCorrected: ({ data }, writer) => writer.changeOrder({ minor: data.landedCost.minor }),
  DeliveryRecorded({ data, occurredAt }, writer) {
    // Only a correction that keeps the time of its delivery has `arrivedAt`.
    if (!data.arrivedAt) writer.changeOrder({ happenedAt: occurredAt }, ['delivery']);
  },
  BulkPurchaseCancelled: (_event, writer) => writer.changeOrder({ status: 'VOID' }),
  InvoiceRecorded(event, writer) {
    const goods = sumBy(event.data.lines, ({ kind, amount }) => (kind === 'GOODS' ? amount.minor : 0));
    addInvoice(event, writer, goods);
  },
  InvoiceVoided: ({ data }, writer) => writer.remove(data.invoiceId),
  MemberCostAllocated: ({ data }, writer) => writer.addMembers([data.enterpriseId]),
  // Only the opening of a round names its supplier. So the order is stored now, and is void until it is placed.
  OrderRoundOpened: ({ data }, writer) => writer.putOrder(data.supplierId, 0, 'VOID'),
  RoundOrderPlaced: ({ data, occurredAt }, writer) =>
    writer.changeOrder({ status: 'COUNTED', minor: data.total.minor, happenedAt: occurredAt }),
  RoundOrderCorrected: ({ data }, writer) => writer.changeOrder({ minor: data.total.minor }),
  RoundReceiptRecorded({ data: { arrivedAt }, occurredAt }, writer) {
    // A recount keeps the day of the first receipt.
    if (arrivedAt || !writer.find('delivery')?.isReceived)
      writer.changeOrder({ happenedAt: arrivedAt ?? occurredAt, isReceived: true }, ['delivery']);
  },
  OrderRoundCancelled: (_event, writer) => writer.changeOrder({ status: 'VOID' }),
  RoundInvoiceRecorded: (event, writer) =>
    addInvoice(event, writer, event.data.total.minor - (event.data.freight?.minor ?? 0)),
  RoundInvoiceVoided: ({ data }, writer) => writer.remove(data.invoiceId),
  RoundMemberBilled: ({ data }, writer) => writer.addMembers([data.enterpriseId]),
  SaleLotJudged: addLot,
  SaleLotBilledAgain: addLot,
  SaleDelivered: ({ data }, writer) => writer.addMembers([data.enterpriseId]),
  SaleCostRecorded({ data: { costId, supplierId, amount, evidence, tradedAt }, occurredAt }, writer) {
    const cost = {
      happenedAt: tradedAt ?? occurredAt,
      minor: amount.minor,
      ...ifSet({ supplierId, paper: evidence?.sha256 }),
    };
    writer.put(costId, { kind: 'PURCHASE', ...cost }, amount.minor > 0 ? 'COUNTED' : 'VOID');
  },
  CampaignCostRecorded({ data: { costId, supplierId, amount, evidence, tradedAt }, occurredAt }, writer) {
    const cost = {
      happenedAt: tradedAt ?? occurredAt,
      minor: amount.minor,
      paper: evidence.sha256,
      ...ifSet({ supplierId }),
    };
    writer.add(costId, { kind: 'CAMPAIGN', ...cost });
  },
  CampaignCostVoided: ({ data }, writer) => writer.remove(data.costId),
};

const foldedKinds = listKindsWhere({
  recordedAction: true,
  bulkPurchase: true,
  orderRound: true,
  jointSale: true,
  campaign: true,
  sharedAsset: false,
  consortium: false,
});

export const trades = defineProjection({
  name: 'trades',
  foldVersion: 5,
  categories: [...foldedKinds, batchCategory],
  tables,
  fold(event: Recorded<Event>, writers) {
    if (event.type === 'BatchApproved' || event.type === 'BatchReversed') foldOpeningInvoices(event, writers);
    else folds[event.type]?.(event as never, new TradeWriter(event, writers));
  },
});
