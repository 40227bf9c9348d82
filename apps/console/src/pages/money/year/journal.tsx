// The journal of a period, for an accountant: on the page, as a workbook, as CSV and for hledger.
import { EmptyState, LinkButton, Menu, Notice, Table, Download, type TableColumns } from '../../../components';
import { sumValues } from '../../../components/table/columns';
import { formats } from '../../../downloads/download';
import type { Batches, Sheet } from '../../../downloads/sheet';
import type { PageContent } from '../../../frame';
import { joinWithCommas } from '../../../texts/join';
import { withParameter, useMemberVisit, isDownload, type MemberVisit } from '../../../visit';
import { PeriodForm, readPeriod } from '../../../parts/pickers/period';
import type { Book } from '../book';
import { hledgerJournal, type Transaction } from './hledger';
import {
  describeEntry,
  fitsInFile,
  loadJournal,
  mostEntriesInFile,
  getAccountNames,
  loadOpening,
  getEntryWords,
  type AccountAmount,
  type Entry,
} from './journal.query';
import { asOnePage, readBatches, mapBatches, type LongList } from '../../../api/all';
import { withHeader } from '../../../parts/page-content';
import { listHeadings } from '../../../downloads/columns';

export async function journal(visit: MemberVisit, book: Book): Promise<PageContent> {
  const { t, address } = visit;
  const period = readPeriod(visit);
  const title = t('year.journal.title');
  const typedFrom = address.searchParams.get('from');
  const typedUntil = address.searchParams.get('until');
  const name = [title, book.name, typedFrom, typedUntil].filter(Boolean).join(' ');
  const canDownload = await fitsInFile(visit, book, period);
  const downloadFormat = canDownload ? address.searchParams.get('download') : null;
  const needsEntries = Boolean(downloadFormat) || !isDownload(visit);
  const entries = needsEntries ? await loadJournal(visit, book, period) : asOnePage<Entry>([]);
  if (downloadFormat === 'hledger') {
    const content = hledgerJournal(name, await loadTransactions(visit, book, period.start, entries));
    return { title, body: null, file: { name, extension: 'journal', content } };
  }
  if (downloadFormat) return { title, body: <Download sheet={() => buildSheet(visit, book, name, entries)} /> };
  return withHeader(
    {
      back: [book.linkTo('statement'), t('money.tabs.statement')],
      title,
      note: t('year.journal.help'),
      actions: <Actions book={book} hasDownload={canDownload} />,
    },
    <>
      <PeriodForm />
      {!canDownload && <Notice>{t('year.journalTooLong', { most: mostEntriesInFile })}</Notice>}
      <Table
        name={title}
        rows={entries}
        columns={buildColumns(visit, book)}
        empty={<EmptyState title={t('year.journal.empty')} />}
      />
    </>,
  );
}

function Actions({ book, hasDownload }: { book: Book; hasDownload: boolean }) {
  const visit = useMemberVisit();
  return (
    <>
      {book.mayRecord && <LinkButton href={book.linkTo('account-numbers')}>{visit.t('year.numbers.title')}</LinkButton>}
      {hasDownload && (
        <Menu label={visit.t('table.download')}>
          {Object.entries({ ...formats, hledger: 'hledger' }).map(([format, name]) => (
            <a href={withParameter(visit, 'download', format)}>{name}</a>
          ))}
        </Menu>
      )}
    </>
  );
}

const isCredit = ({ amount }: AccountAmount): boolean => amount.amount.startsWith('-');
const isDebit = (line: AccountAmount): boolean => !isCredit(line);

function buildColumns(visit: MemberVisit, book: Book): TableColumns<Entry> {
  const { t, format, linkTo } = visit;
  const showAccounts = (lines: readonly AccountAmount[]) =>
    lines.map((line) => {
      const { name, subaccount } = getAccountNames(visit, book, line);
      return <div>{joinWithCommas(`${line.number} ${name}`, subaccount)}</div>;
    });
  return {
    entry: {
      label: t('year.journal.entry'),
      value: (entry) => getEntryWords(visit, entry).title,
      href: ({ item }) => item && linkTo('money', 'items', item.id),
      note: (entry) =>
        joinWithCommas(
          getEntryWords(visit, entry).details,
          entry.belongsAt && t('year.belongsTo', { day: format.dayAndYear(entry.belongsAt) }),
        ),
    },
    date: { label: t('common.date'), value: ({ datedAt }) => ({ at: datedAt }), place: 'brief' },
    debit: { label: t('year.journal.debit'), cell: ({ lines }) => showAccounts(lines.filter(isDebit)), place: 'full' },
    credit: {
      label: t('year.journal.credit'),
      cell: ({ lines }) => showAccounts(lines.filter(isCredit)),
      place: 'full',
    },
    amount: {
      label: t('common.amount'),
      value: ({ lines }) => sumValues(lines.filter(isDebit).map(({ amount }) => amount)),
      place: 'key',
    },
  };
}

/** Builds the sheet for a workbook or a CSV file. It has one row for each debit and each credit of an entry. */
function buildSheet(
  visit: MemberVisit,
  book: Book,
  name: string,
  { nodes, later: laterBatches }: LongList<Entry>,
): Sheet {
  const { t, format } = visit;
  const toDayCell = (at: string | null) => at && { day: format.field(at) };
  const buildEntryRows = (entry: Entry) => {
    const text = describeEntry(visit, entry);
    return entry.lines.map((line) => {
      const { name: account, subaccount } = getAccountNames(visit, book, line);
      const amount = { amount: line.amount.amount.replace('-', '') };
      const debit = isDebit(line) ? amount : null;
      const credit = isCredit(line) ? amount : null;
      return [
        entry.sequence,
        toDayCell(entry.datedAt),
        line.number,
        account,
        subaccount,
        text,
        debit,
        credit,
        line.amount.currency,
        toDayCell(entry.belongsAt),
        toDayCell(entry.recordedAt),
      ];
    });
  };
  const toRows = (entries: readonly Entry[]) => entries.flatMap(buildEntryRows);
  return {
    name,
    head: listHeadings(t, 'journal'),
    rows: toRows(nodes),
    later: laterBatches && mapBatches(laterBatches, toRows),
  };
}

/**
 * Converts the entries into transactions for hledger. If the period has a start, the first transaction has the balances
 * that are brought forward.
 */
async function loadTransactions(
  visit: MemberVisit,
  book: Book,
  start: string | null,
  entries: LongList<Entry>,
): Promise<Batches<Transaction>> {
  const { t, format } = visit;
  const toPostings = (lines: readonly AccountAmount[]) =>
    lines.map((line) => ({ ...line, ...getAccountNames(visit, book, line) }));
  const openingPostings = start ? toPostings(await loadOpening(visit, book, start)) : [];
  const toTransaction = (entry: Entry): Transaction => ({
    day: format.field(entry.datedAt),
    code: entry.sequence,
    description: describeEntry(visit, entry),
    tags: { recorded: format.field(entry.recordedAt), belongs: entry.belongsAt && format.field(entry.belongsAt) },
    postings: toPostings(entry.lines),
  });
  const laterBatches = mapBatches(readBatches(entries), (batch) => batch.map(toTransaction));
  if (!start || openingPostings.length === 0) return laterBatches;
  const broughtForward = {
    day: format.field(start),
    description: t('print.broughtForward'),
    postings: openingPostings,
  };
  return readBatches<Transaction>({ nodes: [broughtForward], later: laterBatches });
}
