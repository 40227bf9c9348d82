// Asks the API what the payments of a bank's list are for.
import { withFeeRows, type BankRow } from '@jointly/bank-statements';
import type { ListRow } from '@jointly/tables';
import { graphql, type ResultRow } from '../../../api/graphql';
import type { MemberVisit } from '../../../visit';
import { entryFields, unlessUnreadable } from '../payments/doubts';
import { loadMembers, loadSuppliers, type Named } from '../../../parts/pickers/parties';

const document = graphql(
  `
    query Bank(
      $text: String
      $file: String
      $book: ID
      $choices: ListChoicesInput
      $account: MoneyAccount
      $closingBalance: Decimal
    ) {
      bankRows(
        text: $text
        file: $file
        book: $book
        choices: $choices
        account: $account
        closingBalance: $closingBalance
      ) {
        repeats {
          ...EntryFields
        }
        day
        text
        direction
        reference
        isFee
        certainty
        categoryAccount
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
          reason
          invoiceNumber
          booking {
            start
            end
            fee {
              cause
              charge {
                id
              }
            }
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
      }
    }
  `,
  [entryFields],
);

/** A payment with its place among all payments of the list. */
export type Match = ResultRow<typeof document, 'bankRows'> & { readonly index: number };

/** The rows of the list. The API reads it in the same way, so its payments are those of these rows, in their order. */
export async function loadMatches({ query }: MemberVisit, rows: readonly ListRow<BankRow>[], asked: object) {
  const matches = (await query(document, asked).catch(unlessUnreadable))?.bankRows ?? [];
  let index = -1;
  return withFeeRows(rows).flatMap<ListRow<Match>>((row) => {
    if (!row.value) return { ...row, value: undefined };
    const match = matches[++index];
    return match ? { ...row, value: { ...match, index } } : [];
  });
}

/**
 * The members and suppliers that a payment can be from or for, by name. The value is a query string with the fields
 * that name the party in the input of a payment. If two have the same name, the second is listed with its id.
 */
export async function partiesByName(visit: MemberVisit): Promise<Readonly<Record<string, string>>> {
  const found: Record<string, string> = {};
  const add = (kind: string, all: readonly Named[]): void => {
    for (const { id, name } of all) {
      if (!name) continue;
      const uniqueName = name in found ? `${name} (${id})` : name;
      found[uniqueName] = new URLSearchParams({ 'party.kind': kind, 'party.id': id }).toString();
    }
  };
  add('SUPPLIER', await loadSuppliers(visit));
  add('MEMBER', await loadMembers(visit));
  return found;
}
