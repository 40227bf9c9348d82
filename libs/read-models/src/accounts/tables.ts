// The database tables of the read model of accounts. Every table also has the columns `association` and `sequence`.
import { documents, rows, type RecordedOfType, type Writers } from '@jointly/projections';
import type { AccountEvent, FigureTime } from '@jointly/domain';
import { latest } from '@jointly/kernel';
import type { ItemDocument } from './documents';
import type { EntryRow, MonthTotal, OpenChangeRow, RecoveryRow } from './rows';
import type { Outflow } from './outflows/documents';
import type { BookYears } from './years/documents';

export const tables = {
  /** The time zone and the closures of each association, by its id. */
  timeZones: documents<{ readonly timeZone: string; readonly time?: FigureTime }>(),
  /** The closings and account numbers of each book. */
  years: documents<BookYears>({ indexes: [['association']] }),
  /** The batches that got another title, by their ids. They tell the search that old items have changed. */
  retitledBatches: documents<{ readonly title: string }>({ indexes: [['association']] }),
  /**
   * The lines of the books in double entry. `at` is the time of recording, `datedAt` the accounting date, and `day` its
   * local day. `belongsAt` is the original date, if that lay in a closed year.
   */
  entries: rows<EntryRow>({
    columns: [
      'book',
      'account',
      'at',
      'datedAt',
      'belongsAt',
      'day',
      'kind',
      'itemId',
      'originalId',
      'actionId',
      'minor',
      'currency',
      'fee',
      'correctsDay',
    ],
    indexes: [
      ['association', 'book', 'account', 'day', 'sequence', 'minor'],
      ['association', 'book', 'sequence', 'day'],
      ['association', 'book', 'day', 'sequence'],
      ['association', 'book', 'at'],
      ['association', 'book', 'belongsAt'],
      ['association', 'book', 'originalId'],
    ],
  }),
  /** Paying or correcting a written-off bill changes the loss, and not the party's balance. Statements show it all the same. */
  recoveries: rows<RecoveryRow>({
    columns: [
      'book',
      'account',
      'at',
      'datedAt',
      'belongsAt',
      'day',
      'kind',
      'itemId',
      'actionId',
      'minor',
      'currency',
      'correctsDay',
      'recovered',
    ],
    indexes: [['association', 'book', 'account']],
  }),
  monthTotals: documents<MonthTotal, keyof MonthTotal>({
    columns: {
      book: 'book',
      account: 'account',
      currency: 'currency',
      month: 'month',
      minor: 'minor',
      fee: 'fee',
      count: 'count',
    },
    indexes: [
      ['association', 'book', 'month'],
      ['association', 'book', 'account', 'month'],
    ],
  }),
  /** The postings by which money left or a claim was given up, for the auditor's review. */
  outflows: documents<Outflow, 'at' | 'datedAt' | 'minor'>({
    columns: { at: 'at', datedAt: 'datedAt', minor: ({ amount }) => amount.minor },
    indexes: [
      ['association', 'at'],
      ['association', 'datedAt'],
    ],
  }),
  /** The open amount of an item at a time, or at an accounting date, is the sum of its rows until then. */
  openChanges: rows<OpenChangeRow>({
    columns: ['book', 'item', 'at', 'datedAt', 'belongsAt', 'minor', 'dueAt'],
    indexes: [
      ['association', 'book', 'item', 'sequence', 'at', 'datedAt', 'belongsAt', 'minor', 'dueAt'],
      ['association', 'book', 'sequence'],
      ['association', 'book', 'datedAt'],
      ['association', 'book', 'at'],
    ],
  }),
  /**
   * An item is a debt, a payment, a write-off, a transfer, or the reversal of one. `since` is the number of the first
   * event about it, and `changedBy` the command that changed it last. `lastAt` is the latest of its times.
   */
  items: documents<
    ItemDocument,
    | 'party'
    | 'book'
    | 'isOpen'
    | 'status'
    | 'since'
    | 'changedBy'
    | 'minor'
    | 'kind'
    | 'datedAt'
    | 'lastAt'
    | 'paymentReference'
  >({
    columns: {
      party: 'partyId',
      book: 'bookId',
      isOpen: ({ open }) => (open.minor === 0 ? 0 : 1),
      status: 'status',
      kind: 'kind',
      datedAt: 'datedAt',
      since: 'since',
      changedBy: 'changedBy',
      minor: ({ amount }) => amount.minor,
      lastAt: ({ recordedAt, openedAt, dueAt }) => [openedAt, dueAt ?? openedAt].reduce(latest, recordedAt),
      paymentReference: ({ billReference = null }) => billReference,
    },
    indexes: [
      ['association', 'since'],
      ['association', 'datedAt', 'since', 'book', 'kind'],
      ['association', 'lastAt'],
      ['association', 'paymentReference'],
      ['association', 'party', 'since', 'kind'],
      ['association', 'party', 'isOpen', 'since'],
      ['association', 'isOpen', 'since'],
      ['association', 'status', 'since'],
      ['association', 'changedBy'],
      ['association', 'party', 'minor'],
    ],
  }),
};

/** An account's event of one of these types. */
export type EventOfType<Type extends AccountEvent['type']> = RecordedOfType<AccountEvent, Type>;

export type AccountTables = Writers<typeof tables>;
