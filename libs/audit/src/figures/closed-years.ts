// Derives the balances of closed years from the log alone.
import { getAccountingDate, associationBook, type AccountEvent, type EntryLine, type YearEvent } from '@jointly/domain';
import { addTo, getOrAdd, type Instant, type RecordedEvent } from '@jointly/kernel';

interface ClosedYear {
  readonly book: string;
  readonly endsAt: Instant;
  /** In minor units, without the accounts that have no balance. */
  readonly balances: Readonly<Record<string, number>>;
}

/**
 * Collects postings, and adds them up by account whenever a year is closed. A posting counts if it comes before the
 * closing in the log, and is dated before the end of the year.
 */
export class ClosedYears {
  /** Every closing of every book in the order of the log, also those that were reopened. */
  readonly closed: ClosedYear[] = [];
  private readonly postings = new Map<string, { readonly date: Instant; readonly lines: readonly EntryLine[] }[]>();

  take(recorded: RecordedEvent): void {
    const event = recorded as RecordedEvent<AccountEvent | YearEvent>;
    if (event.type !== 'ItemPosted' && event.type !== 'ItemRedated' && event.type !== 'YearClosed') return;
    const { book = associationBook } = event.data;
    const postings = getOrAdd(this.postings, book, () => []);
    if (event.type !== 'YearClosed') {
      postings.push({ date: getAccountingDate(event), lines: event.data.lines });
      return;
    }
    const { yearEndsAt: endsAt } = event.data;
    const sums = new Map<string, number>();
    for (const { lines } of postings.filter(({ date }) => date < endsAt)) {
      for (const { account, minor } of lines) addTo(sums, account, minor);
    }
    const balances = Object.fromEntries([...sums].filter(([, minor]) => minor !== 0));
    this.closed.push({ book, endsAt, balances });
  }
}
