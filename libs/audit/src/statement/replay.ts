// Recomputes yearly statements from the events that an export shows. A statement has a column for its year and one for
// the year before. An export for a period hides the earlier events, and has `opening` values in their place.
import { associationBook, type AccountEvent } from '@jointly/domain';
import { addUpResults, linesOfFacts, type ResultLine } from '@jointly/indicators';
import { getOrAdd, type RecordedEvent, type ResultFact } from '@jointly/kernel';
import type { ParsedEntry } from '../entry';
import { isShown } from '../period/facts';
import type { Opening } from '../period/opening';
import { readBookId, ReplayedBook } from './book';
import { FormerSavings } from './former-savings';
import { nameSavings } from './lines';
import { ResultFactReader } from './result-facts';
import { selectLines, type Column, type SignedStatement } from './signed';
import type { Amounts, ColumnSums, StatementSums } from './sums';

/** Adds up the shown events of one association for its statements. It reads none of the signed amounts. */
export class StatementReplay {
  private readonly reader: ResultFactReader;
  private readonly books = new Map<string, ReplayedBook>();
  /** What the events mean for the results of joint actions. The savings follow from these facts. */
  private readonly facts: ResultFact[];
  /** Computes savings by the formula of early releases. Only a statement without `showsResults` needs it. */
  private readonly formerSavings: FormerSavings | undefined;

  constructor(statements: readonly SignedStatement[], opening?: Opening) {
    this.reader = new ResultFactReader(opening);
    this.facts = [...(opening?.facts ?? [])];
    this.formerSavings = statements.every(({ showsResults }) => showsResults) ? undefined : new FormerSavings();
  }

  /** The number of events so far that were recorded after the period, and whose effect on savings the server states. */
  get givenEventCount(): number {
    return this.reader.givenEventCount;
  }

  take(entry: ParsedEntry): void {
    if (!isShown(entry)) return;
    const eventResults = this.reader.take(entry);
    const { event, results } = eventResults;
    this.facts.push(...results);
    this.formerSavings?.take(eventResults);
    if (event.stream.startsWith('account-'))
      this.getBook(readBookId(event)).take(event as RecordedEvent<AccountEvent>, entry.sequence);
  }

  /** Call this right after the event that closed the statement. */
  sum(statement: SignedStatement): StatementSums {
    const book = this.getBook(statement.book);
    const lines = linesOfFacts(this.facts, { version: statement.resultsVersion });
    const sumColumn = (column: Column, cash: Amounts = {}): ColumnSums => {
      const sums = book.sumColumn(column);
      return { ...sums, notes: { ...sums.notes, ...this.sumSavings(statement, column, lines), ...cash } };
    };
    return {
      year: sumColumn(statement.year, { CASH_IN_BOOKS: book.sumCashAtCount(statement) }),
      previousYear: sumColumn(statement.previousYear),
    };
  }

  private sumSavings({ book, currency, showsResults }: SignedStatement, column: Column, lines: readonly ResultLine[]) {
    const hasAllBooks = book === associationBook;
    if (!showsResults)
      return this.formerSavings?.sumColumn(column, currency, hasAllBooks ? undefined : this.getBook(book).actionIds);
    const row = addUpResults(selectLines(lines, book, column), currency);
    return nameSavings((name) => row[name].minor);
  }

  private getBook(id: string): ReplayedBook {
    return getOrAdd(this.books, id, () => new ReplayedBook());
  }
}
