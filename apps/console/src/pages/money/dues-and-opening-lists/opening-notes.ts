// An imported opening list has the debts with which a book begins. A column that is not imported may still say that a
// debt has ended, with "Paid", "Waived" or a payment's day. This file finds such cells, and asks or warns about them. A
// row's `debit` is above zero if the party owes money, and below zero if it is owed.
import type { Decimal } from 'decimal.js';
import { cellMeans, wordsOf, type ListLine, type ListTable } from '@jointly/tables';
import { isBlank, isPaidMark, listUnusedColumns, mentionsPayment, saysPaid, type Meaning } from './opening-columns';

type Line = ListLine<Meaning>;

const endsDebt =
  /\b(?:written off|waived|exempt|cancell?ed|cleared|void|annulee?|exonere|anulad[oa]|exento|condonado|erlassen|storniert)\b/;

export function createNoteReader(table: ListTable<Meaning>) {
  const { paid, balance, amount, receivable } = table.columns;
  const unusedColumns = listUnusedColumns(table);
  // A column such as "Paid?" can have ticks or days instead of amounts.
  const markColumns = paid ? [] : unusedColumns.filter((column) => mentionsPayment(table.headingOf(column)));
  // In a list with only a credit column, a member's debit below zero is usual, and no sign of an overpayment.
  const hasDebtColumn = Boolean(balance ?? amount ?? receivable);

  function mayChangeDebt(text: string, column: number, debit: Decimal): boolean {
    if (debit.isZero() || isBlank(text) || cellMeans(text, 'no')) return false;
    if (endsDebt.test(wordsOf(text))) return true;
    // A column of paid amounts has the payments that a note could mention.
    if (paid) return false;
    // Any text below "Paid?" may be a payment, but a stated balance has deducted that already.
    return mentionsPayment(text) || (!balance && markColumns.includes(column));
  }

  /** Returns whether the row is marked as paid in full. It warns of any other cell that may change the debt. */
  return (line: Line, debit: Decimal, isSupplier: boolean): boolean => {
    const markColumn = unusedColumns.find((column) =>
      markColumns.includes(column) ? isPaidMark(line.text(column)) : saysPaid(line.text(column)),
    );
    // If the row has a paid amount or is overpaid, its figures count, and a mark only gives a warning.
    const isOverpaid = hasDebtColumn && (isSupplier ? debit.gt(0) : debit.lt(0));
    const figuresOverruleMark = isOverpaid || !isBlank(line.text('paid'));
    if (markColumn !== undefined && !debit.isZero()) {
      if (!figuresOverruleMark) return line.ask('SETTLED', ['YES', 'NO'], markColumn) === 'YES';
      line.doubt('CHECK_DEBT', markColumn);
    }
    const noteColumn = unusedColumns.find(
      (column) => column !== markColumn && mayChangeDebt(line.text(column), column, debit),
    );
    if (noteColumn !== undefined) line.doubt('CHECK_DEBT', noteColumn);
    return false;
  };
}
