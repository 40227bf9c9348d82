import { ifSet, parseStreamId, type Instant, type RecordedEvent } from '@jointly/kernel';
import { defineSettlement } from '../../accounts/settlement/trade-day';
import type { AccountEvent, Action, Party } from '../../accounts/events';
import type { Consequence, Reaction } from '../../framework/process-manager';
import {
  postCredit,
  memberParty,
  itemsWithNewStatus,
  postDebt,
  supplierParty,
  postTransfer,
} from '../../accounts/settlement/postings';
import type { JointSaleEvent, SaleData } from './events';
import { changeOfTax, chargeWithTax } from './invoice';

/**
 * Turns the events of a joint sale into commands on accounts. The buyer owes what it accepted (`postDebt`), and members
 * are owed their advances and their parts of the proceeds (`postCredit`). A buyer has an account as a supplier.
 */
const postings = defineSettlement<JointSaleEvent | AccountEvent>(
  'sale-settlement',
  {
    SaleDelivered: ({ data }) => creditAdvance(data),
    SaleAdvanceCorrected: ({ data }) => creditAdvance(data),
    SaleLotJudged: ({ data }) => chargeForLot(data),
    SaleLotBilledAgain: ({ data }) => [...chargeForLot(data), ...billRemainingTax(data)],
    SaleCostRecorded: ({ data: { saleId, supplierId, costId: undoes, itemId, difference: amount, dueAt } }) => {
      // The first amount of a cost is an item with the id of the cost. A lower amount later reduces that item.
      const cost = { itemId, action: saleAction(saleId), amount };
      // A cost of the association itself is charged to the sale (`to`) and credited to the reserve (`against`).
      return supplierId === undefined
        ? postTransfer({ ...cost, against: 'reserve', to: 'action' })
        : postCredit(supplierParty(supplierId), { ...cost, dueAt, undoes });
    },
    SaleProceedsShared: ({ data }) => {
      const { saleId, shareId: itemId, buyerId, fromBuyer, fromReserve, lost, dueAt, isFinal } = data;
      const party = supplierParty(buyerId);
      const transfer = { action: saleAction(saleId), against: 'action' };
      // Members may keep advances above what is due to them. The buyer, the reserve or the association pays for it.
      return [
        ...postDebt(party, { itemId, action: saleAction(saleId), amount: fromBuyer, dueAt }),
        ...postTransfer({ itemId: `${itemId}_reserve`, ...transfer, amount: fromReserve, to: 'reserve' }),
        ...postTransfer({ itemId: `${itemId}_loss`, ...transfer, amount: lost, to: 'loss' }),
        ...(isFinal ? [freeAdvances(party, saleId, dueAt)] : []),
      ];
    },
    MemberProceedsShared: ({ data: { saleId, enterpriseId, creditId: itemId, amount, dueAt, isFinal } }) => {
      const party = memberParty(enterpriseId);
      const credit = postCredit(party, { itemId, action: saleAction(saleId), amount, dueAt });
      return [...credit, ...(isFinal ? [freeAdvances(party, saleId, dueAt)] : [])];
    },
    JointSaleCancelled: ({ data: { saleId, lost: amount } }) =>
      postTransfer({ itemId: `${saleId}_loss`, action: saleAction(saleId), amount, against: 'action', to: 'loss' }),
  },
  // Tells the sale which of its items were paid, or are open again.
  (event) =>
    itemsWithNewStatus(event, kind).map(({ action, itemId, open }) => ({
      type: 'RecordSaleSettlement',
      data: { saleId: action.id, itemId, settled: open === 0 },
    })),
);

/** The events after which all income of a sale may be known, or members' parts may have changed. */
const eventsBeforeSharing: ReadonlySet<string> = new Set<JointSaleEvent['type']>([
  'SaleAdvanceCorrected',
  'SaleCostRecorded',
  'SaleDelivered',
  'SaleHandOverEnded',
  'SaleLotBilledAgain',
  'SaleLotJudged',
  'SalePricesChecked',
  'SalePromised',
  'SalePromiseExcused',
  'SaleSettlementRecorded',
  'SaleWeighingClosed',
]);

/** The command itself checks whether the buyer has paid. Repeating it changes nothing. */
const shareIfPaid = ({ type, association, data: { saleId = '' } }: RecordedEvent): Consequence[] =>
  eventsBeforeSharing.has(type) ? [{ type: 'SharePaidSale', association, data: { saleId } }] : [];

/**
 * The deadline for promises may wait for a promise on paper that nobody has confirmed yet. `WordTurnedDown` rejects
 * such a paper. Any command then makes the sale record its deadline, and `SharePaidSale` is a harmless one.
 */
function wakeAfterRejection({ type, association, stream }: RecordedEvent): Consequence[] {
  if (type !== 'WordTurnedDown') return [];
  const { category, id } = parseStreamId(stream);
  return category === kind && id ? [{ type: 'SharePaidSale', association, data: { saleId: id } }] : [];
}

/** Posts what a sale owes and is owed, and shares the proceeds of a sale to a known buyer. */
export const saleSettlementProcess = {
  ...postings,
  react: (event: RecordedEvent): readonly Consequence[] => [
    ...postings.react(event),
    ...shareIfPaid(event),
    ...wakeAfterRejection(event),
  ],
};

const kind = 'jointSale';
const saleAction = (id: string, part?: string): Action => ({ kind, id, ...ifSet({ part }) });

function creditAdvance(data: SaleData<'SaleDelivered' | 'SaleAdvanceCorrected'>): Reaction[] {
  const { saleId, enterpriseId, creditId: itemId, amount, undoes } = data;
  // A lowered advance is taken off the earlier credit. If any of that was paid out, `keepsPayout` posts a debt instead.
  const creditToLower = undoes !== undefined && { undoes, keepsPayout: true as const };
  return postCredit(memberParty(enterpriseId), { itemId, action: saleAction(saleId), amount, ...creditToLower });
}

/** A new result or price can lower what the buyer owes. `corrects` then reduces the oldest open items first. */
function chargeForLot(data: SaleData<'SaleLotJudged' | 'SaleLotBilledAgain'>): Reaction[] {
  const { saleId, lotId, buyerId, chargeId: itemId, dueAt } = data;
  const bill = { itemId, action: saleAction(saleId, lotId), amount: chargeWithTax(data), dueAt };
  const tax = { itemId: `${itemId}_tax`, action: saleAction(saleId), amount: changeOfTax(data) };
  return [
    ...postDebt(supplierParty(buyerId), { ...bill, corrects: true }),
    ...postTransfer({ ...tax, against: 'tax', to: 'action' }),
  ];
}

/** A bill that changes only the tax comes from a corrected rate, which may concern further lots. */
const billRemainingTax = ({ saleId, difference, memberInvoice }: SaleData<'SaleLotBilledAgain'>): Reaction[] =>
  memberInvoice && difference.minor === 0 ? [{ type: 'BillRemainingSaleTax', data: { saleId } }] : [];

/** After the final sharing, this command turns what is left of a party's advances into a debt or free credit. */
const freeAdvances = (party: Party, saleId: string, dueAt: Instant): Reaction => ({
  type: 'FreeAdvances',
  data: { party, action: saleAction(saleId), dueAt },
});
