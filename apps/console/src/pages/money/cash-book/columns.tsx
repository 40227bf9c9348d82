// The columns of the cash book, on the page and in its download. A till is the bank, the cash box or mobile money.
import { orThrow } from '@jointly/kernel';
import { sumValues } from '../../../components/table/columns';
import type { Money } from '../../../texts/formatter';
import { joinWithCommas } from '../../../texts/join';
import { type MemberVisit } from '../../../visit';
import type { Book } from '../book';
import type { Balances, Line, Till } from './cash-book.query';
import { billFor } from '../../../parts/money/bill';
import { describeCorrection, hasReceipt, getItemWords, nameBanksOfItem } from '../items/item-words';
import { getTexts } from '../payments/payments';
import type { TableColumns, Column, FileCells } from '../../../components';
import { withoutSign, isAboveZero, isZero } from '../../../parts/money/amounts';
import { nameTaxTransfer, tills } from '../till';

/** A row of the table. It has either a `line` of the cash book, or a `title` for the opening or closing balances. */
export interface Row {
  readonly line?: Line;
  readonly title?: string;
  readonly datedAt: string | null;
  /** A line has the new balances of only those accounts that it changed. */
  readonly balances: Partial<Balances>;
}

/** What came in less what went out. It is zero for a transfer between two of the accounts shown. */
const computeNet = ({ line }: Row) => line && (sumValues(line.movements.map(({ amount }) => amount)) as Money);

/** Returns the amount of a transfer between two of the shown accounts. Only such a line has a second movement. */
const findTransferredAmount = ({ line }: Row) => line?.movements[1]?.amount;

export function cashBookColumns(visit: MemberVisit, book: Book, accounts: readonly Till[]): TableColumns<Row> {
  const { t, linkTo } = visit;
  const getRowName = ({ line, title }: Row) => title ?? (line?.item && getItemWords(visit, book, line.item).name);
  const balanceColumns = accounts.map((till): [string, Column<Row>] => [
    till,
    { label: t(`money.cashBook.balance.${till}`), value: (row) => row.balances[till], place: 'brief' },
  ]);
  return {
    name: {
      label: t('common.details'),
      value: getRowName,
      cell: (row) => (row.title ? <b>{row.title}</b> : getRowName(row)),
      note: (row) =>
        joinWithCommas(row.line?.item && describeCorrection(visit, row.line.item), describePurpose(visit, book, row)),
      href: ({ line }) => line?.item && linkTo('money', 'items', line.item.id),
    },
    date: {
      label: t('common.date'),
      day: 'datedAt',
      cell: ({ datedAt }) => datedAt && visit.format.shortDay(datedAt).replaceAll(' ', '\u00a0'),
      place: 'brief',
    },
    amount: {
      label: t('common.amount'),
      value: (row) => (findTransferredAmount(row) ? undefined : computeNet(row)),
      cell: (row) => showAmount(visit, row),
      place: 'key',
    },
    ...Object.fromEntries(balanceColumns),
    paper: { label: t('money.cashBook.paper'), cell: (row) => linkToPaper(visit, row), place: 'end' },
  };
}

/** The cells that the download of the cash book has in addition to the table's columns. */
export const cashBookCells = (visit: MemberVisit, book: Book): FileCells<Row> => ({
  ...Object.fromEntries(tills.map((till) => [till, (row: Row) => row.balances[till]])),
  purpose: (row) => describePurpose(visit, book, row),
  recorded: ({ line }) => line && { at: line.at },
  // A transfer between two accounts has its own column, so that the other amounts add up to the change of balances.
  moved: findTransferredAmount,
});

/** Describes what a line is for: the bill that it pays or else its kind, followed by its reference and its reason. */
function describePurpose(visit: MemberVisit, book: Book, { line }: Row): string | undefined {
  if (!line?.item) return undefined;
  const { item } = line;
  const { name, kind, details } = getItemWords(visit, book, item);
  const bill = item.settles ? billFor(visit, item.settles) || item.settles.reason : details;
  const closedYearNote = item.belongsAt && visit.t('year.belongsTo', { day: visit.format.dayAndYear(item.belongsAt) });
  const banks = nameBanksOfItem(visit, book, item);
  const paysBill = bill && item.kind.startsWith('PAYMENT');
  // The row shows the name already, so the note repeats it neither as the kind nor as the bill.
  const showsKind = !paysBill && name !== kind;
  const texts = getTexts(item).filter((text) => text !== nameTaxTransfer(visit, item));
  return joinWithCommas(showsKind && kind, bill !== name && bill, ...texts, banks, closedYearNote);
}

/** The amount with its sign. A transfer between the accounts nets to zero, and shows what was moved without a sign. */
function showAmount({ format }: MemberVisit, row: Row) {
  const netAmount = computeNet(row);
  if (!netAmount) return undefined;
  if (isZero(netAmount)) {
    const lastMovement = orThrow(row.line?.movements.at(-1), 'the last movement of the line');
    return format.exact(lastMovement.amount);
  }
  const unsignedAmount = format.exact(withoutSign(netAmount));
  return <bdi>{(isAboveZero(netAmount) ? '+' : '−') + unsignedAmount}</bdi>;
}

/** Links to the document that was attached to the entry. Without one, it links to the printable receipt, if any. */
function linkToPaper({ t, linkTo }: MemberVisit, { line }: Row) {
  const item = line?.item;
  if (item?.evidence?.path) return <a href={item.evidence.path}>{t('money.cashBook.paper')}</a>;
  return item && hasReceipt(item) && <a href={linkTo('print', 'receipt', item.id)}>{t('print.receiptTitle')}</a>;
}
