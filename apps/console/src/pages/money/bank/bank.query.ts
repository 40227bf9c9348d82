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

/**
 * Gives each row of the list what the API has matched with it. The API reads the list in the same way as the console,
 * so it returns one match for each row that has a payment, in the same order.
 */
export async function loadMatches({ query }: MemberVisit, rows: readonly ListRow<BankRow>[], variables: object) {
  const matches = (await query(document, variables).catch(unlessUnreadable))?.bankRows ?? [];
  const matchedRows: ListRow<Match>[] = [];
  let index = 0;
  for (const row of withFeeRows(rows)) {
    if (row.value) {
      const match = matches[index];
      if (match) matchedRows.push({ ...row, value: { ...match, index } });
      index++;
    } else {
      matchedRows.push({ ...row, value: undefined });
    }
  }
  return matchedRows;
}

/**
 * The members and suppliers that a payment can be from or for, by name. The value is a query string with the fields
 * that name the party in the input of a payment. If two have the same name, the second is listed with its id.
 */
export async function partiesByName(visit: MemberVisit): Promise<Readonly<Record<string, string>>> {
  const fieldsByName: Record<string, string> = {};
  const add = (kind: string, parties: readonly Named[]): void => {
    for (const { id, name } of parties) {
      if (!name) continue;
      const uniqueName = name in fieldsByName ? `${name} (${id})` : name;
      fieldsByName[uniqueName] = new URLSearchParams({ 'party.kind': kind, 'party.id': id }).toString();
    }
  };
  add('SUPPLIER', await loadSuppliers(visit));
  add('MEMBER', await loadMembers(visit));
  return fieldsByName;
}
