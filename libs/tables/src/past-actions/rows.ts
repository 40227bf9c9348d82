// Reads the rows of one table of past actions, in one of three layouts: a row for each member (the column `member`), a
// column for each member (`share`), or the names of the participants in one cell (`sharedBy`). An `outlay` column has
// what one member paid. `firstLines` maps each member's row to the first row of its action.
import { partition, sumBy } from 'es-toolkit';
import { listAllLines } from '../list/sums';
import { findChoice } from './action-kind';
import { readSharedCost, sharedCostAsker } from './cost-rows';
import { findLegend, isNote, isUnused } from './entries';
import { FigureCells } from './figure-cells';
import { hasMinus } from './figures';
import { headReader } from './head';
import {
  pastActionLimits,
  type ActionLine,
  type Line,
  type PastActionsKnown,
  type RowFigures,
  type Table,
} from './meanings';
import { memberColumnsReader } from './member-columns';
import { findFirstLines, memberRowReader } from './member-rows';
import { settleNameColumn } from './name-column';
import { payerReader } from './payers';
import { isOpenDebt, repaymentSkipper } from './repayments';
import { SharedByReader } from './shared-by';
import { findTotals } from './totals';
import { fillEmptyCells, typedPriceReader } from './typed-values';
import { settleUnknownColumns, type MemberColumn } from './unknown-columns';
import { keepActionsWhole } from './whole-actions';

const saysCancelled = /\b(?:cancell?ed|annul[ée]|anulad[oa])/i;

function isTooLong(table: Table): boolean {
  const lines = table.lines.filter((line) => !line.isTotal);
  const countFigures = (index: number) => lines.filter((line) => /[1-9]/.test(`${line.cell(index)}`)).length;
  const memberColumns = table.has('member') ? [] : table.columnsFor('share');
  return lines.length > pastActionLimits.rows || sumBy(memberColumns, countFigures) > pastActionLimits.figures;
}

/** Returns the functions that read a row's figures and payers, skip a repayment, and ask about a shared cost. */
function figuresReader(
  table: Table,
  known: PastActionsKnown,
  entries: readonly Line[],
  memberColumns: readonly MemberColumn[],
  firstLines: ReadonlyMap<Line, Line>,
) {
  const [outlays, shares] = partition(memberColumns, ({ index }) => Boolean(table.columns.outlay?.includes(index)));
  const indexes = shares.map(({ index }) => index);
  const isSigned = table.cells(...indexes).some((cell) => hasMinus(`${cell}`));
  const skipRepayment = repaymentSkipper(table, known, indexes, isSigned || table.has('sharedBy'));
  const cells = new FigureCells(table, known);
  const readPayers = payerReader(table, known, cells, outlays);
  function chooseLayout() {
    if (table.has('member')) return memberRowReader(table, known, cells, firstLines);
    const hasNames = table.has('sharedBy') || table.has('payer') || outlays.length > 0;
    if (shares.length === 0 && hasNames) return new SharedByReader(table, known, cells, entries, outlays).read;
    return memberColumnsReader(table, known, cells, shares, isSigned);
  }
  const readShares = chooseLayout();
  const withTypedPrice = typedPriceReader(table);
  let partCount = 0;
  function readFigures(line: Line): RowFigures {
    // "All" can stand for thousands of members. The list is refused for its size, so further rows need not be read.
    if (partCount > pastActionLimits.figures) throw line.skip('NO_PART');
    const payers = readPayers(line);
    const figures = withTypedPrice(line, readShares(line, payers));
    partCount += figures.parts.length;
    return payers.length > 0 ? { ...figures, payers } : figures;
  }
  return { skipRepayment, readFigures, cells, askAboutCost: sharedCostAsker(table, entries, firstLines, indexes) };
}

function classifyLines(table: Table) {
  const allLines = listAllLines(table);
  const totals = findTotals(table, allLines);
  const legend = findLegend(table, allLines);
  // The choice for a single row makes it an entry. That for a group does not, since a group can have subtotals.
  const lines = allLines.filter((line) => line.hasOwnChoice || (!totals.has(line) && !legend.has(line)));
  const entries = new Set(lines.filter((line) => !isNote(line)));
  return { lines, totals, legend, entries, firstLines: findFirstLines(table.has('member') ? lines : []) };
}

/**
 * Returns the function that reads a row. That function throws to refuse a row, or to skip it with a reason. It returns
 * undefined for a row that needs no mention, such as an unused one, and for one that waits for an answer.
 */
export function rowReader(table: Table, known: PastActionsKnown): (line: Line) => ActionLine | undefined {
  if (isTooLong(table)) {
    table.report.fail('TOO_MANY_ACTIONS', pastActionLimits);
    return () => undefined;
  }
  const memberColumns = settleUnknownColumns(table, known);
  const indexes = memberColumns.map(({ index }) => index);
  if (indexes.length === 0) settleNameColumn(table, known);
  const { lines, totals, legend, entries, firstLines } = classifyLines(table);
  // These are the rows of actions that are incomplete, because the person left out another of their rows.
  const incompleteLines = keepActionsWhole(table, [...entries], firstLines);
  // Freight or tax that stands only in a row of totals would be lost, so that row is refused.
  const unstated = (['costs', 'tax'] as const).filter((meaning) => !lines.some((line) => line.text(meaning)));
  const readHead = headReader(table, lines, known);
  const usedEntries = [...entries].filter((line) => !isUnused(line, firstLines.get(line) ?? line, indexes));
  fillEmptyCells(usedEntries, firstLines);
  const { skipRepayment, askAboutCost, readFigures, cells } = figuresReader(
    table,
    known,
    [...entries],
    memberColumns,
    firstLines,
  );
  return (line) => {
    const first = firstLines.get(line) ?? line;
    const onlyInTotal = unstated.find((meaning) => /[1-9]/.test(line.text(meaning)));
    if (onlyInTotal) throw line.refuse('ONLY_IN_TOTAL', onlyInTotal);
    if (legend.has(line) && !entries.has(line)) return undefined;
    if (!entries.has(line)) throw line.skip(totals.has(line) ? 'TOTAL' : 'NO_PART');
    if (isUnused(line, first, indexes)) return undefined;
    const continuesHeadings = line === table.lines[0] && !line.text('title') && !/\p{N}/u.test(line.cells.join(''));
    if (continuesHeadings) throw line.refuse('SECOND_HEADINGS');
    if (incompleteLines.has(line)) throw line.skip('ACTION_LEFT_OUT');
    const choice = findChoice(line, first);
    if (!line.hasOwnChoice && !first.hasOwnChoice && !isOpenDebt(first)) skipRepayment(line);
    const isSharedCost = choice === 'SHARED_COST' || askAboutCost(line, first);
    const head = readHead(line, first, isSharedCost ? 'SHARED_COST' : choice);
    const figures = isSharedCost || head?.isSharedCost ? readSharedCost(line, cells) : readFigures(line);
    const cancelledAt = line.cells.findIndex((cell) => saysCancelled.test(`${cell}`));
    if (cancelledAt >= 0) line.doubt('MAY_BE_CANCELLED', cancelledAt);
    if (!head) line.wait();
    return head && { head, ...figures };
  };
}
