// A corrected bill leaves several items on an account, which form one debt. These fields add such items up.
import { sumBy } from 'es-toolkit';
import { billsNamedBy } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { described, idsOf, money, moneySchema, orThrow } from '@jointly/kernel';
import { Type } from '@sinclair/typebox';
import { accounts, defineDocument, itemShape, type ItemDocument } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import type { Viewer } from '../../core/rights/viewer';
import { cutOffAt, findCutOff } from './audited-items';
import { itemsShownTo } from './item.queries';
import { loadRemainders, toAccountKey } from './left-to-enter';
import { listRelatedBillIds } from './related-bills';

const debtShape = defineDocument('Debt', 'A first bill with all bills that replace or raise it.', {
  bills: described(
    Type.Array(itemShape),
    'Its bills, each with its own due date, including those that were taken back.',
  ),
  amount: described(moneySchema, 'What is billed, after corrections and decisions.'),
  open: described(moneySchema, 'What is neither paid nor written off.'),
  writtenOff: described(moneySchema, 'What is written off, and was not paid later.'),
});

/** Adds up those of the bills that the viewer may see. There must be at least one bill, which gives the currency. */
export async function describeDebt(viewer: Viewer, allBills: readonly ItemDocument[], models: ReadModels) {
  const { currency } = orThrow(allBills[0], 'the first bill of a debt').amount;
  const bills = await itemsShownTo(viewer, idsOf(allBills), models);
  const addUp = (field: 'amount' | 'open' | 'writtenOff') =>
    money(
      sumBy(bills, (bill) => bill[field].minor),
      currency,
    );
  return { bills, amount: addUp('amount'), open: addUp('open'), writtenOff: addUp('writtenOff') };
}

export const debtOfItem = defineField(itemShape, 'debt', {
  description:
    'The whole debt that a payment covers if it names this item. Unless the item is a corrected bill, this is the item alone.',
  type: debtShape,
  cost: 2,
  waitsFor: [accounts],
  answer: async (viewer, { id }, models) => describeDebt(viewer, await models.accounts.billsOfDebts([id]), models),
});

export const namedDebt = defineField(itemShape, 'namedDebt', {
  description:
    'What a write-off or a dispute covers if it names this item. For an increase, this is only the increase. For any other item, it is `debt`.',
  type: debtShape,
  cost: 2,
  waitsFor: [accounts],
  async answer(viewer, { id }, models) {
    const [item] = await models.accounts.itemsById([id]);
    const billIds = await listRelatedBillIds(orThrow(item, 'an item that is shown'), billsNamedBy, models);
    return describeDebt(viewer, await models.accounts.itemsById(billIds), models);
  },
});

export const leftToEnter = defineField(itemShape, 'leftToEnter', {
  description: 'What stays open once the waiting payments, write-offs and reversals on its account are approved.',
  type: moneySchema,
  cost: 2,
  waitsFor: [accounts],
  async answer(viewer, { id }, models) {
    const [storedItem] = await models.accounts.itemsById([id]);
    const item = orThrow(storedItem, 'an item that is shown');
    // An auditor gets what was open at the end of the permit's period.
    const permitEnd = await findCutOff(viewer, { partyId: item.partyId, book: item.bookId });
    if (permitEnd) return (await cutOffAt(permitEnd, item, viewer, models)).open;
    const remainders = await viewer.once(loadRemainders, toAccountKey(item), () => loadRemainders(item, models));
    return money(remainders.get(id)?.minor ?? item.open.minor, item.open.currency);
  },
});
