// Reads a bank's list through the API.
import type { Hidden } from '@jointly/tables';
import { loadAll } from '../../../api/all';
import { graphql, type ResultRow } from '../../../api/graphql';
import { readText } from '../../../forms/form-text';
import { understandList, type Understood } from '../../../parts/lists/choices';
import { QueryFailed, type MemberVisit } from '../../../visit';
import { loadSuppliers } from '../../../parts/pickers/parties';

const document = graphql(`
  query Bank($text: String!, $book: ID, $dayOrder: DayOrder, $decimalMark: DecimalMark, $choices: ListChoicesInput) {
    bankRows(text: $text, book: $book, choices: $choices, dayOrder: $dayOrder, decimalMark: $decimalMark) {
      day
      text
      direction
      reference
      isMessage
      certainty
      amount {
        amount
        currency
      }
      party {
        __typename
        id
        name
      }
      items {
        id
        purpose
        invoiceNumber
        booking {
          start
          end
        }
        action {
          title
          ... on SharedAsset {
            timeZone
          }
        }
        party {
          __typename
          id
          name
        }
        open {
          amount
          currency
        }
      }
      notRead {
        row
        text
        reason
      }
    }
  }
`);

export type Row = ResultRow<typeof document, 'bankRows'>;

/** What the person has to answer before the list can be read. */
export interface Question {
  readonly question: 'DAY_ORDER' | 'DECIMAL_MARK' | 'COLUMNS';
  readonly example: string;
}

/** A bank's list as text, with its rows, a question about it, or the reason why it can't be read. */
export interface BankList {
  readonly text: string;
  readonly rows?: readonly Row[];
  readonly question?: Question;
  readonly reason?: string;
  readonly hidden?: Hidden;
  readonly chosen?: Understood;
}

const columnsDocument = graphql(`
  query BankColumns($text: String!, $book: ID, $choices: ListChoicesInput) {
    bankColumns(text: $text, book: $book, choices: $choices) {
      column
      heading
      examples
      meaning
    }
  }
`);

export const meanings = [
  'day',
  'text',
  'amount',
  'in',
  'out',
  'side',
  'balance',
  'currency',
  'status',
  'reference',
] as const;

/** The API finds the columns in this many characters at the beginning. */
const startOfList = 40_000;

/** Reads the list in a form: an uploaded file, or pasted text. */
export async function readList(visit: MemberVisit, form: FormData, book: string | null): Promise<BankList> {
  const file = form.get('list');
  const read = file instanceof File && file.size > 0 ? await visit.textOf(file) : { text: readText(form, 'rows') };
  if ('reason' in read) return { text: '', ...read };
  const text = read.text.slice(0, startOfList);
  const columnsWith = async (choices: Understood['choices']) =>
    (await visit.query(columnsDocument, { text, choices, book })).bankColumns ?? [];
  const chosen = await understandList(visit, meanings, columnsWith);
  return { ...read, chosen, ...(await loadRows(visit, toArguments(form, read.text, chosen, book))) };
}

/** The list with what the person said about it, as the API takes them. */
export function toArguments(form: FormData, text: string, { choices }: Understood, book: string | null) {
  const [dayOrder, decimalMark] = ['dayOrder', 'decimalMark'].map((name) => readText(form, name) || null);
  return { text, choices, dayOrder, decimalMark, book };
}

async function loadRows({ query }: MemberVisit, asked: ReturnType<typeof toArguments>) {
  try {
    const { bankRows } = await query(document, asked as never);
    return bankRows?.length ? { rows: bankRows } : { reason: 'NO_ROWS' };
  } catch (error) {
    const { code, question, example, reason } = (error instanceof QueryFailed && error.errors[0]?.extensions) || {};
    if (code !== 'BAD_USER_INPUT') throw error;
    return question
      ? { question: { question, example } as Question }
      : { reason: (reason as string | undefined) ?? 'NO_ROWS' };
  }
}

const membersDocument = graphql(`
  query Payers($after: String) {
    enterprises(first: 100, after: $after) {
      nodes {
        id
        name
      }
      pageInfo {
        hasNextPage
        endCursor
      }
    }
  }
`);

/**
 * The members and suppliers that a payment can be from or for, by name. The value is a query string with the fields
 * that name the party in the input of a payment. If two have the same name, the second is listed with its id.
 */
export async function partiesByName(visit: MemberVisit): Promise<Readonly<Record<string, string>>> {
  const found: Record<string, string> = {};
  const add = (kind: string, all: readonly { readonly id: string; readonly name: string | null }[]): void => {
    for (const { id, name } of all) {
      if (!name) continue;
      const uniqueName = name in found ? `${name} (${id})` : name;
      found[uniqueName] = new URLSearchParams({ 'party.kind': kind, 'party.id': id }).toString();
    }
  };
  add('SUPPLIER', await loadSuppliers(visit));
  add('MEMBER', await loadAll(async (after) => (await visit.query(membersDocument, { after })).enterprises));
  return found;
}
