// Finds out which payments a bank's list has. It is the evidence of no others.
import { partyFinderAmong } from '@jointly/bank-statements';
import { millisecondsBetween } from '@jointly/kernel';
import { accounts, directory } from '@jointly/read-models';
import { Fault } from '../../core/http/fault';
import { defineQuery } from '../../core/queries/query';
import type { BankRowsArgs } from './bank-list.args';
import { compareList } from './compare-list';

export interface ListedPayment {
  readonly party: { readonly kind: string; readonly id: string };
  readonly direction: string;
  readonly amount: { readonly amount: string };
  readonly paidAt: string;
}

/** Within so many milliseconds of a day's noon in UTC, it is that day somewhere. Programs use different time zones. */
const sameDay = 26 * 3_600_000;

/** For each payment, whether the list has a row for it. A row serves once, and for no member but those that it names. */
export const areListed = defineQuery({
  waitsFor: [accounts, directory],
  async answer(viewer, { payments, ...list }: BankRowsArgs & { readonly payments: readonly ListedPayment[] }, models) {
    const read = async (dayOrder: BankRowsArgs['dayOrder'] = null) => {
      const { rows, known } = await compareList(viewer, { ...list, dayOrder }, models);
      // Payers that are remembered are left out, since they change with each entry. A retry must get the same answer.
      const findNamed = partyFinderAmong({ ...known, payments: [] });
      return rows.map((row) => ({ ...row, named: findNamed(row.text) }));
    };
    const rows = await read()
      // A program may have told `bankRows` the order of day and month, which this mutation was never sent.
      .catch(async (error: unknown) => {
        if (!(error instanceof Fault) || error.extensions['question'] !== 'DAY_ORDER') throw error;
        return [...(await read('DAY_FIRST')), ...(await read('MONTH_FIRST'))];
      })
      .catch((error: unknown) => {
        if (error instanceof Fault) return [];
        throw error;
      });
    return payments.map(({ party, direction, amount, paidAt }) => {
      const place = rows.findIndex(
        (row) =>
          !row.currency &&
          row.direction === direction &&
          Number(row.amount) === Number(amount.amount) &&
          Math.abs(millisecondsBetween(paidAt, `${row.day}T12:00Z`)) <= sameDay &&
          (party.kind !== 'MEMBER' || row.named.length === 0 || row.named.includes(party.id)),
      );
      return place >= 0 && rows.splice(place, 1).length > 0;
    });
  },
});
