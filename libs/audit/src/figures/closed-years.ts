// Derives the balances of closed years from the log alone.
import { getAccountingDate, associationBook, type AccountEvent, type EntryLine, type YearEvent } from '@jointly/domain';
import { addTo, getOrAdd, type Instant, type RecordedEvent } from '@jointly/kernel';

interface ClosedYear {
  readonly book: string;
  readonly endsAt: Instant;
  /** In minor units, without the accounts that have no balance. */
  readonly balances: Readonly<Record<string, number>>;
}

/** A closed year has the postings that come before its closing in the log, and are dated before its end. */
export class ClosedYears {
  /** Every closing of every book in the order of the log, also those that were reopened. */
  readonly closed: ClosedYear[] = [];
  private readonly postings = new Map<string, (readonly [date: Instant, lines: readonly EntryLine[]])[]>();

  take(recorded: RecordedEvent): void {
    const event = recorded as RecordedEvent<AccountEvent | YearEvent>;
    if (event.type !== 'ItemPosted' && event.type !== 'YearClosed') return;
    const { book = associationBook } = event.data;
    const postings = getOrAdd(this.postings, book, () => []);
    if (event.type === 'ItemPosted') return void postings.push([getAccountingDate(event), event.data.lines]);
    const { yearEndsAt: endsAt } = event.data;
    const sums = new Map<string, number>();
    for (const [date, lines] of postings)
      for (const { account, minor } of date < endsAt ? lines : []) addTo(sums, account, minor);
    this.closed.push({ book, endsAt, balances: Object.fromEntries([...sums].filter(([, minor]) => minor !== 0)) });
  }
}
