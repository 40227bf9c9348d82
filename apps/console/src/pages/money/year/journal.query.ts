// Loads the journal of a period, and names its accounts and entries.
import { groupName } from '@jointly/languages';
import type { ResultOf } from 'gql.tada';
import { beginList, withoutRepeats } from '../../../api/all';
import { graphql, type ResultRow } from '../../../api/graphql';
import { loadPage } from '../../../components';
import { joinWithCommas } from '../../../texts/join';
import { isDownload, type MemberVisit } from '../../../visit';
import type { Book } from '../book';
import { billFor } from '../../../parts/money/bill';
import { entryName } from '../../../parts/money/entry-name';
import { getTexts } from '../payments/payments';
import { nameTaxTransfer } from '../till';

const accountFields = graphql(`
  fragment AccountAmountFields on AccountAmount {
    account
    group
    number
    class
    party {
      name
    }
    action {
      title
    }
    amount {
      amount
      currency
    }
  }
`);

const document = graphql(
  `
    query Journal($book: ID!, $start: DateTime, $end: DateTime, $first: Int!, $after: String, $byDay: Boolean!) {
      journal(book: $book, periodStartsAt: $start, periodEndsAt: $end, byDay: $byDay, first: $first, after: $after) {
        pageInfo {
          hasNextPage
          endCursor
        }
        nodes {
          sequence
          datedAt
          belongsAt
          recordedAt
          correctsDay
          item {
            id
            kind
            isPrepayment
            isOutlay
            invoiceNumber
            memberInvoice @skip(if: $byDay) {
              id
              kind
            }
            fromAccount @skip(if: $byDay)
            toAccount @skip(if: $byDay)
            purpose
            reference
            reason
          }
          lines {
            ...AccountAmountFields
          }
        }
      }
    }
  `,
  [accountFields],
);

const lengthDocument = graphql(`
  query JournalLength($book: ID!, $start: DateTime, $end: DateTime) {
    journal(book: $book, periodStartsAt: $start, periodEndsAt: $end, first: 1) {
      totalCount
    }
  }
`);

const openingDocument = graphql(
  `
    query OpeningBalances($book: ID!, $start: DateTime!) {
      openingBalances(book: $book, periodStartsAt: $start) {
        ...AccountAmountFields
      }
    }
  `,
  [accountFields],
);

export type Entry = ResultRow<typeof document, 'journal'>;
export type AccountAmount = ResultOf<typeof accountFields>;

interface Period {
  readonly start: string | null;
  readonly end: string | null;
}

/**
 * Loads one page of entries in the order of recording. For a download, it loads all entries in the order of their days.
 */
export async function loadJournal(visit: MemberVisit, { id: book }: Book, period: Period) {
  const byDay = isDownload(visit);
  const load = async ({ first, after }: { first: number; after: string | null }) =>
    (await visit.query(document, { book, ...period, byDay, first, after })).journal;
  if (!byDay) return loadPage(visit, load);
  return withoutRepeats(await beginList((after) => load({ first: 100, after })), ({ sequence }) => sequence);
}

/**
 * The most entries that a download may have. A longer one would exceed the API's default limit of work for one person.
 */
export const mostEntriesInFile = 15_000;

export const fitsInFile = async (visit: MemberVisit, { id: book }: Book, period: Period): Promise<boolean> =>
  ((await visit.query(lengthDocument, { book, ...period })).journal?.totalCount ?? 0) <= mostEntriesInFile;

export const loadOpening = async (visit: MemberVisit, { id: book }: Book, start: string): Promise<AccountAmount[]> =>
  (await visit.query(openingDocument, { book, start })).openingBalances ?? [];

/** The name of an account's category or group and, if it has one, of its party or joint action. */
export function getAccountNames(
  { t, format }: MemberVisit,
  book: Book,
  { account, group, party, action }: AccountAmount,
) {
  const name = book.categories.find((category) => category.account === account)?.name ?? groupName(t, group);
  if (group === 'BANK')
    return { name, subaccount: book.bankAccounts.find((bank) => bank.account === account)?.name ?? '' };
  // Opening balances are collected within the reserves. The entry that passes their sum on needs two different sides.
  if (account === 'opening') return { name, subaccount: t('year.journal.openingAccount') };
  return { name, subaccount: party ? format.name(party) : (action?.title ?? '') };
}

/** Returns an entry's title, such as "Payment received, Ama's Farm", and its details, such as "Transfer 17". */
export function getEntryWords(visit: MemberVisit, { item, lines, correctsDay }: Entry) {
  const movesOpeningToReserve = ['opening', 'reserve'].every((name) => lines.some(({ account }) => account === name));
  if (movesOpeningToReserve) return { title: visit.t('year.journal.openingToReserve'), details: '' };
  if (!item) return { title: '', details: '' };
  const party = lines.find((line) => line.party)?.party;
  const action = lines.find((line) => line.action)?.action ?? null;
  const name = nameTaxTransfer(visit, item) ?? entryName(visit.t, { kind: item.kind, item });
  return {
    title: joinWithCommas(correctsDay ? visit.t('money.dateCorrected') : name, party && visit.format.name(party)),
    details: joinWithCommas(billFor(visit, { action, ...item }), ...getTexts(item)),
  };
}

export function describeEntry(visit: MemberVisit, entry: Entry): string {
  const { title, details } = getEntryWords(visit, entry);
  return joinWithCommas(title, details);
}
