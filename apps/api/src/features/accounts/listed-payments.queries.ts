// Finds out which payments a bank's list has. The list is stored as the evidence of only those payments.
import { partyFinderAmong } from '@jointly/bank-statements';
import type { ReadModels } from '@jointly/installation';
import { formatMoney, millisecondsBetween, type Money } from '@jointly/kernel';
import { accounts, directory } from '@jointly/read-models';
import { Fault } from '../../core/http/fault';
import { defineQuery } from '../../core/queries/query';
import type { Viewer } from '../../core/rights/viewer';
import type { BankRowsArgs } from './bank-list.args';
import { compareList } from './compare-list';

export interface ListedPayment {
  readonly party: { readonly kind: string; readonly id: string };
  readonly direction: string;
  /** Null if the amount is invalid. The payment is refused later. */
  readonly amount: Money | null;
  readonly paidAt: string;
}

/** A time within 26 hours of a day's noon in UTC falls on that day in some time zone. Clients use different zones. */
const maxDistanceFromNoon = 26 * 3_600_000;

/** Reads the rows of a list, each with the parties that its text names. */
async function readRows(viewer: Viewer, list: BankRowsArgs, models: ReadModels) {
  const { rows, known } = await compareList(viewer, list, models);
  // The payers that are remembered from earlier payments are left out. They change with each entered payment, and a
  // retry must get the same answer.
  const findNamedParties = partyFinderAmong({ ...known, payments: [] });
  return rows.map((row) => ({ ...row, namedPartyIds: findNamedParties(row.text, row.ownNames) }));
}

type Row = Awaited<ReturnType<typeof readRows>>[number];

function isRowOfPayment(row: Row, { party, direction, amount, paidAt }: ListedPayment): boolean {
  // A row has a `currency` only if that differs from the book's.
  if (!amount || row.currency) return false;
  const isSameMoney = row.direction === direction && Number(row.amount) === Number(formatMoney(amount));
  if (!isSameMoney) return false;
  const isSameDay = Math.abs(millisecondsBetween(paidAt, `${row.day}T12:00Z`)) <= maxDistanceFromNoon;
  const { namedPartyIds } = row;
  const namesOnlyOthers = party.kind === 'MEMBER' && namedPartyIds.length > 0 && !namedPartyIds.includes(party.id);
  return isSameDay && !namesOnlyOthers;
}

/** Says for each payment whether the list has a row for it. Each row counts for one payment only. */
export const areListed = defineQuery({
  waitsFor: [accounts, directory],
  async answer(viewer, { payments, ...list }: BankRowsArgs & { readonly payments: readonly ListedPayment[] }, models) {
    const read = (dayOrder: BankRowsArgs['dayOrder'] = null) => readRows(viewer, { ...list, dayOrder }, models);
    const unusedRows = await read()
      // The mutation has no argument for the order of day and month. If the list does not show it, both orders count.
      .catch(async (error: unknown) => {
        if (!(error instanceof Fault) || error.extensions['question'] !== 'DAY_ORDER') throw error;
        return [...(await read('DAY_FIRST')), ...(await read('MONTH_FIRST'))];
      })
      // A list that can't be read has no row for any payment.
      .catch((error: unknown): Row[] => {
        if (error instanceof Fault) return [];
        throw error;
      });
    return payments.map((payment) => {
      const index = unusedRows.findIndex((row) => isRowOfPayment(row, payment));
      if (index < 0) return false;
      unusedRows.splice(index, 1);
      return true;
    });
  },
});
