// What a treasurer needs to know before the proceeds of a sale are shared: part payments, and corrected gate prices.
import { Type } from '@sinclair/typebox';
import { mapAsync } from 'es-toolkit';
import {
  creditedTo,
  gatePriceFields,
  idSchema,
  listBuyerAccounts,
  listShares,
  listUnsettledLots,
  nameSchema,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { described, moneySchema, sumMoney } from '@jointly/kernel';
import { accounts, defineDocument, itemShape, jointSales, jointSaleShape, wholeList } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { isEntryFor } from '../accounts/to-enter';
import { loadSale } from './sale.fields';

const waitingEntryShape = defineDocument('WaitingLotEntry', 'An entry for a lot’s bill that waits for approval.', {
  kind: itemShape.properties.kind,
  amount: described(moneySchema, 'The amount that was entered.'),
});

const openBillShape = defineDocument('OpenLotBill', 'A bill for a lot that the buyer has not paid in full.', {
  id: described(idSchema, 'The item on the buyer’s account. `writeOff` gives up what is open of it.'),
  open: described(moneySchema, 'What the buyer still owes.'),
  waiting: described(Type.Array(waitingEntryShape), 'Its payments and write-offs that wait for approval.'),
});

const unsettledLotShape = defineDocument('UnsettledLot', 'A lot whose bill is not settled.', {
  id: described(idSchema, 'The lot, as `partPayments` of `shareSaleProceeds` names it.'),
  reference: described(nameSchema, 'The number of its waybill.'),
  billed: described(moneySchema, 'What the buyer was charged for it, without tax.'),
  paid: described(moneySchema, 'What can be shared: the part that was paid or written off, without its tax.'),
  shared: described(moneySchema, 'What was shared of it as a part payment.'),
  openBills: described(Type.Array(openBillShape), 'What the buyer still owes for it.'),
});

async function listWaitingEntries(billId: string, models: ReadModels) {
  const [bill] = await models.accounts.itemsById([billId]);
  if (!bill) return [];
  const { entries } = await models.accounts.items(wholeList, {
    status: 'ENTERED',
    party: bill.partyId,
    book: bill.bookId,
  });
  return entries.filter((entry) => isEntryFor(entry, bill)).map(({ kind, amount }) => ({ kind, amount }));
}

export const unsettledLots = defineField(jointSaleShape, 'unsettledLots', {
  description:
    'The lots whose bills are open, with what the buyer has paid. Empty for people who may not see all members’ figures.',
  type: [unsettledLotShape],
  cost: 100,
  waitsFor: [jointSales, accounts],
  async answer({ seesMembers }, { id }, models) {
    if (!seesMembers) return [];
    const sale = await loadSale(id, models);
    const streams = Object.entries(listBuyerAccounts(sale, models.association));
    const buyerAccounts = await mapAsync(
      streams,
      async ([buyerId, stream]) => [buyerId, await models.load(stream)] as const,
    );
    return mapAsync(listUnsettledLots(sale, Object.fromEntries(buyerAccounts)), async (lot) => ({
      ...lot,
      openBills: await mapAsync(lot.openBills, async (bill) => ({
        ...bill,
        waiting: await listWaitingEntries(bill.id, models),
      })),
    }));
  },
});

const gateCorrectionShape = defineDocument('GateCorrection', 'Gate prices that change a gain that was shared.', {
  formerPrices: described(gatePriceFields.prices, 'The prices before the first correction.'),
  prices: gatePriceFields.prices,
  formerAlone: described(moneySchema, 'What traders would have paid all members, by the last sharing.'),
  alone: described(moneySchema, 'What traders would have paid all members, by the present prices.'),
});

export const gateCorrection = defineField(jointSaleShape, 'gateCorrection', {
  description:
    'Corrected gate prices that count once another person sends `shareSaleProceeds`. Null if none wait, and for people who may not see all members’ figures.',
  type: gateCorrectionShape,
  nullable: true,
  cost: 100,
  waitsFor: [jointSales],
  async answer({ seesMembers }, { id }, models) {
    const sale = await loadSale(id, models);
    if (!seesMembers || !sale.gateCorrection) return null;
    const shares = listShares(sale);
    const before = shares.flatMap(({ enterpriseId }) => creditedTo(sale, enterpriseId).share?.alone ?? []);
    const after = shares.map(({ alone }) => alone);
    return {
      ...sale.gateCorrection,
      formerAlone: sumMoney(before, sale.currency),
      alone: sumMoney(after, sale.currency),
    };
  },
});
