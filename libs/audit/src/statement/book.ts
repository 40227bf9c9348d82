// Recomputes the accounts of a yearly statement. A book is the accounts of the association or of one consortium. A
// column is the statement's year or the year before, and lies between two cuts. A cut selects the postings that are
// dated before a time and were recorded before an event. Amounts are in minor units.
import {
  balancesOfYear,
  feeLines,
  findCauseOfLoss,
  getAccountingDate,
  isChangeByDispute,
  localTime,
} from '@jointly/domain';
import type { AccountEvent, Balances, EntryLine } from '@jointly/domain';
import { addTo, instant, parseStreamId, sumMinor, type Instant, type RecordedEvent } from '@jointly/kernel';
import { Debts } from './debts';
import { isBeforeCut, type Column, type Cut, type SignedStatement } from './signed';
import type { ColumnSums } from './sums';

interface Posting {
  readonly sequence: number;
  readonly date: Instant;
  readonly itemId: string;
  readonly lines: readonly EntryLine[];
}

const sumAccount = (name: string, lines: readonly EntryLine[]): number =>
  sumMinor(lines.filter(({ account }) => account === name));

/**
 * The book of an event about accounts, batches or years. It is read from the stream, because the events of a waiting
 * change have no field `book`. The stream's id is `<book>`, or `<book>-<party>` for an account.
 */
export const readBookId = ({ stream }: Pick<RecordedEvent, 'stream'>): string =>
  parseStreamId(stream).id.replace(/-.*/, '');

/** Collects the postings of one book, and adds them up for a statement. */
export class ReplayedBook {
  /** The joint actions that have postings in the book. */
  readonly actionIds = new Set<string>();
  private readonly postings: Posting[] = [];
  private readonly debts = new Debts();
  /** The ids of the items by which mediators changed a bill. */
  private readonly mediatedIds = new Set<string>();

  take(event: RecordedEvent<AccountEvent>, sequence: number): void {
    this.debts.take(event, sequence);
    if (event.type !== 'ItemPosted' && event.type !== 'ItemRedated') return;
    const { itemId, lines, action } = event.data;
    this.postings.push({ sequence, date: getAccountingDate(event), itemId, lines });
    if (action) this.actionIds.add(action.id);
    if (isChangeByDispute(event.data)) this.mediatedIds.add(itemId);
  }

  /** With `isGross`, the statement shows a party's debts apart from its credit, so the debts are added up too. */
  sumColumn({ opening, closing, isGross }: Column): ColumnSums {
    return {
      balances: Object.fromEntries(balancesOfYear(this.sumBalances(opening), this.sumBalances(closing))),
      debts: isGross ? Object.fromEntries(this.debts.sumAt(closing)) : {},
      notes: { REDUCED_BY_MEDIATORS: this.sumMediated(closing) - this.sumMediated(opening) },
    };
  }

  /** The cash in the books at the end of the day on which the cash was counted. */
  sumCashAtCount({ countedAt, timeZone, sequence }: SignedStatement): number {
    const nextDay = localTime(countedAt, timeZone).add({ days: 1 }).startOfDay();
    return this.sumBalances({ until: instant(nextDay.epochMilliseconds), sequence }).get('cash') ?? 0;
  }

  private sumBalances(cut: Cut): Balances {
    const balances = new Map<string, number>();
    for (const { lines } of this.postings.filter((posting) => isBeforeCut(posting, cut))) {
      for (const { account, minor } of lines) addTo(balances, account, minor);
      // Joint actions post their fees straight to the reserve. A statement also shows them as income.
      const isOfAction = lines.some(({ account }) => account.startsWith('action:'));
      const fee = isOfAction ? sumAccount('reserve', lines) : 0;
      for (const [account, minor] of feeLines(fee)) addTo(balances, account, minor);
    }
    return balances;
  }

  /** Adds up the losses that come from bills which mediators changed. */
  private sumMediated(cut: Cut): number {
    const transfers = this.postings.filter(
      (posting) => this.mediatedIds.has(findCauseOfLoss(posting.itemId) ?? '') && isBeforeCut(posting, cut),
    );
    const lines = transfers.flatMap((transfer) => transfer.lines);
    return sumAccount('loss', lines);
  }
}
