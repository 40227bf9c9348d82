// A member's record of reliability counts a bill as unpaid even after the bill was written off. These fields tell
// written-off amounts apart from the amounts that the member still has to pay.
import { Type } from '@sinclair/typebox';
import { sumBy } from 'es-toolkit';
import { isUnpaid, recordShape, type MemberRecord } from '@jointly/indicators';
import type { ReadModels } from '@jointly/installation';
import { described, isIdOf, money, moneySchema, type EnterpriseId, type Instant } from '@jointly/kernel';
import { accounts, defineDocument, enterpriseShape, facts, standingAt, type ItemDocument } from '@jointly/read-models';
import type { Identified } from '../../core/entities/entity-registry';
import { defineField } from '../../core/fields/define-field';
import { defineQuery } from '../../core/queries/query';

const unpaidBillsShape = defineDocument('UnpaidBills', 'How many bills a member has left unpaid, in all books.', {
  overdue: described(Type.Integer(), 'Those that are open after their due date, and not disputed.'),
  writtenOff: described(Type.Integer(), 'Those of which something was written off.'),
});

export const unpaidBills = defineField(enterpriseShape, 'unpaidBills', {
  description:
    'Its overdue and its written-off bills, without those of recorded actions that don’t count against it yet. `Reliability.overdue` counts disputed ones too. Null for a viewer who may not see this enterprise’s figures.',
  type: unpaidBillsShape,
  nullable: true,
  cost: 5,
  waitsFor: [accounts, facts],
  async answer(viewer, { id }, models) {
    if (!(await viewer.sees(id))) return null;
    const dueClock = await models.accounts.dueClock(models.clock.now());
    const bills = await listUnpaidBills(id as EnterpriseId, dueClock.now, models);
    return {
      overdue: countDebts(bills.filter((bill) => standingAt(bill, dueClock) === 'OVERDUE')),
      writtenOff: countDebts(bills.filter(({ writtenOff }) => writtenOff.minor > 0)),
    };
  },
});

/** Lists a member's unpaid bills. That of a recorded action is listed only if its reliability counts it as unpaid. */
async function listUnpaidBills(enterprise: EnterpriseId, now: Instant, models: ReadModels) {
  const bills = await models.accounts.unpaidBills(enterprise, now);
  const isOfRecord = ({ actionId }: ItemDocument) => isIdOf(actionId, 'recordedAction');
  if (!bills.some(isOfRecord)) return bills;
  const { [enterprise]: obligations = {} } = await models.indicators.state('reliability', { enterprise });
  const isCounted = (id: string) => obligations[id] && isUnpaid(obligations[id], now);
  return bills.filter((bill) => !isOfRecord(bill) || (bill.debtBillIds ?? [bill.id]).some(isCounted));
}

/** A corrected bill has several items, and counts once. */
const countDebts = (bills: readonly ItemDocument[]): number =>
  new Set(bills.map(({ id, debtBillIds }) => debtBillIds?.[0] ?? id)).size;

const writtenOffOfBill = defineQuery({
  waitsFor: [accounts],
  // Whoever sees an entry of a record may see its bill.
  async answer(_viewer, { id }: Identified, models): Promise<number> {
    return sumBy(await models.accounts.billsOfDebts([id]), ({ writtenOff }) => writtenOff.minor);
  },
});

export const writtenOffOfEntry = defineField(recordShape.properties.entries.items, 'writtenOff', {
  description: 'The part of `unpaid` that was written off, and that the member no longer owes. Null if there is none.',
  type: moneySchema,
  nullable: true,
  async resolve({ lineId, unpaid }: MemberRecord['entries'][number], { ask }) {
    if (!unpaid) return null;
    const minor = Math.min(unpaid.minor, await ask(writtenOffOfBill, { id: lineId }));
    return minor > 0 ? money(minor, unpaid.currency) : null;
  },
});
