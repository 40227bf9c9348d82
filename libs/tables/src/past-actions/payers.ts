// Reads who paid for an action. The payers' amounts count only as proportions.
import { groupBy, uniq } from 'es-toolkit';
import type { FigureCells } from './figure-cells';
import { multiply, sumOf } from './figures';
import type { Line, ListedAction, Part, PastActionsKnown, ReadLine, Table } from './meanings';
import { getNameLists } from './name-lists';
import { memberReader, readAllNames } from './names';
import { toSubject } from './subjects';
import { requireOwner, type MemberColumn } from './unknown-columns';

/**
 * Returns the function that reads a row's payers from their own columns, or else from the names in the column `payer`.
 * "Alder; Birch" beside the amount "70;50" gives two payers with amounts. A single name gives one without an amount.
 * "All" and "All but Cedar" (`findExceptions`) give none. A payer without a `memberId` is an outsider, or unknown.
 * @param outlays the columns with what one member paid, such as "Paid by Alder"
 */
export function payerReader(
  table: Table,
  known: PastActionsKnown,
  cells: FigureCells,
  outlays: readonly MemberColumn[],
) {
  const names = getNameLists(known);
  const readMember = memberReader(known, table.report);
  function readPayer(name: string): Part {
    // A payer changes no share. So if a program imports the list and can't be asked, an unclear name is ignored.
    const canRead = names.isOneMember(name) || table.report.mayAsk(`MEMBER:${toSubject(name)}`);
    const payer = canRead ? readMember(name) : 'IGNORE';
    return payer === 'IGNORE' ? { memberId: undefined } : payer;
  }
  return (line: Line): Part[] => {
    const paid = outlays.flatMap(({ index, owner }) => {
      const amount = cells.readSigned(line, index)?.value;
      return amount ? { ...requireOwner(owner), amount } : [];
    });
    if (paid.length > 0 || names.findExceptions(line.text('payer'))) return paid;
    const payers = readAllNames(names.split(line.text('payer')), readPayer);
    if (payers.length < 2) return payers;
    const amounts = cells.readList(line, 'amount');
    if (amounts.length === payers.length) return payers.map((payer, index) => ({ ...payer, amount: amounts[index] }));
    line.doubt('PAYERS_UNKNOWN', 'payer');
    return [];
  };
}

/**
 * Joins the payers of an action's rows. If Alder paid rows of 10 and 20, and Birch one of 15, they paid 30 and 15. A
 * single payer gets the weight 1. There are none if an outsider paid, or if their amounts are not known.
 */
export function joinPayers(lines: readonly ReadLine[]): ListedAction['payers'] {
  const payers = lines.flatMap(({ value: { payers: payersOfRow = [], parts } }) => {
    const { amount, total, price, quantity }: Partial<Part> = parts[0] ?? {};
    return payersOfRow.map((payer) => ({ amount: amount ?? total ?? multiply(price, quantity), ...payer }));
  });
  const [memberId, ...others] = uniq(payers.map((payer) => payer.memberId));
  if (!memberId) return undefined;
  if (others.length === 0) return [{ memberId, amount: '1' }];
  if (!payers.every((payer) => payer.memberId && payer.amount)) return undefined;
  return Object.entries(groupBy(payers, (payer) => payer.memberId ?? '')).map(([id, outlays]) => ({
    memberId: id,
    amount: sumOf(outlays, 'amount').toFixed(),
  }));
}
