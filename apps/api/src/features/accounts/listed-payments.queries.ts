// Finds out which payments a bank's list has. The list is stored as the evidence of only those payments.
import { partyFinderAmong } from '@jointly/bank-statements';
import type { ReadModels } from '@jointly/installation';
import { millisecondsBetween, type Money } from '@jointly/kernel';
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
  readonly reference: string;
}

/** A time within 26 hours of a day's noon in UTC falls on that day in some time zone. Clients use different zones. */
const maxDistanceFromNoon = 26 * 3_600_000;

/** Reads the rows of a list, each with the parties that its text names. `left` is what no payment has used of it. */
async function readRows(viewer: Viewer, list: BankRowsArgs, models: ReadModels) {
  const { rows, known } = await compareList(viewer, list, models);
  // The payers that are remembered from earlier payments are left out. They change with each entered payment, and a
  // retry must get the same answer.
  const findNamedParties = partyFinderAmong({ ...known, payments: [] });
  return rows.map((row) => ({
    ...row,
    left: Math.abs(row.minor),
    namedPartyIds: findNamedParties(row.text, row.ownNames),
  }));
}

type Row = Awaited<ReturnType<typeof readRows>>[number];

const hasReferenceOf = ({ referred }: Row, { party }: ListedPayment): boolean =>
  referred.some(({ partyId }) => partyId === party.id);

/** Whether the payment has the row's day and direction, and the row does not name only other parties. */
function fitsRow(row: Row, payment: ListedPayment): boolean {
  const { party, direction, paidAt } = payment;
  const isSameDay = Math.abs(millisecondsBetween(paidAt, `${row.day}T12:00Z`)) <= maxDistanceFromNoon;
  const { namedPartyIds } = row;
  const namesOnlyOthers = party.kind === 'MEMBER' && namedPartyIds.length > 0 && !namedPartyIds.includes(party.id);
  return row.direction === direction && isSameDay && (!namesOnlyOthers || hasReferenceOf(row, payment));
}

type Fit = (row: Row, payment: ListedPayment) => boolean;

const isWhole: Fit = (row, { amount }) => amount?.minor === Math.abs(row.minor);

/** A part has the row's `reference`, or belongs to one of several parties whose payment references the row has. */
const isPart: Fit = (row, payment) =>
  payment.reference === row.reference ||
  (hasReferenceOf(row, payment) && row.referred.some(({ partyId }) => partyId !== payment.party.id));

/** Uses up the payment's amount of the first row that fits. Returns whether there is such a row. */
function takeFromRow(rows: readonly Row[], payment: ListedPayment, fit: Fit): boolean {
  const minor = payment.amount?.minor ?? 0;
  // Nothing is left of a row in another currency.
  const row = rows.find(
    (candidate) => candidate.left >= minor && fit(candidate, payment) && fitsRow(candidate, payment),
  );
  if (!row || minor <= 0) return false;
  row.left -= minor;
  return true;
}

/** Says for each payment whether it is a whole row of the list, a part of one, or neither. No amount counts twice. */
export const findInList = defineQuery({
  waitsFor: [accounts, directory],
  async answer(viewer, { payments, ...list }: BankRowsArgs & { readonly payments: readonly ListedPayment[] }, models) {
    const read = (dayOrder: BankRowsArgs['dayOrder'] = null) => readRows(viewer, { ...list, dayOrder }, models);
    const rows = await read()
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
    const areWhole = payments.map((payment) => takeFromRow(rows, payment, isWhole));
    return payments.map((payment, index) => {
      if (areWhole[index]) return 'WHOLE';
      return takeFromRow(rows, payment, isPart) ? 'PART' : 'UNLISTED';
    });
  },
});
