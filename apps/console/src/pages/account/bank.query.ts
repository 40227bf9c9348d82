// Reads a bank's list through the API.
import type { ResultOf } from 'gql.tada';
import { allOf } from '../../api/all';
import { graphql } from '../../api/graphql';
import { QueryFailed, type MemberVisit } from '../../visit';

const document = graphql(`
  query Bank($text: String!, $dayOrder: DayOrder, $decimalMark: DecimalMark) {
    bankRows(text: $text, dayOrder: $dayOrder, decimalMark: $decimalMark) {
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

export type Row = NonNullable<ResultOf<typeof document>['bankRows']>[number];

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
}

/** Reads the list in a form: an uploaded file, or pasted text. */
export async function readList({ query, textOf }: MemberVisit, form: FormData): Promise<BankList> {
  const file = form.get('list');
  const text = file instanceof File && file.size > 0 ? await textOf(file) : ((form.get('rows') as string | null) ?? '');
  // For a file that can't be read, `textOf` returns the reason.
  if (typeof text !== 'string') return { text: '', ...text };
  const [dayOrder, decimalMark] = ['dayOrder', 'decimalMark'].map((name) => (form.get(name) as string | null) || null);
  try {
    const { bankRows } = await query(document, { text, dayOrder, decimalMark } as never);
    return { text, rows: bankRows ?? [] };
  } catch (error) {
    const { code, question, example, reason } = (error instanceof QueryFailed && error.errors[0]?.extensions) || {};
    if (code !== 'BAD_USER_INPUT') throw error;
    if (question) return { text, question: { question, example } as Question };
    return { text, reason: (reason as string | undefined) ?? 'NO_ROWS' };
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

const suppliersDocument = graphql(`
  query PaidSuppliers($after: String) {
    suppliers(first: 100, after: $after) {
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
export async function partiesByName({ query }: MemberVisit): Promise<Readonly<Record<string, string>>> {
  const found: Record<string, string> = {};
  const add = (kind: string, all: readonly { readonly id: string; readonly name: string | null }[]): void => {
    for (const { id, name } of all) {
      if (!name) continue;
      const uniqueName = name in found ? `${name} (${id})` : name;
      found[uniqueName] = new URLSearchParams({ 'party.kind': kind, 'party.id': id }).toString();
    }
  };
  add('SUPPLIER', await allOf(async (after) => (await query(suppliersDocument, { after })).suppliers));
  add('MEMBER', await allOf(async (after) => (await query(membersDocument, { after })).enterprises));
  return found;
}
