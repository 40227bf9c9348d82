// A treasurer uploads a bank's list of payments. This file asks the API which party and which open bills match each
// payment.
import { withFeeRows, type BankRow } from '@jointly/bank-statements';
import type { ListRow } from '@jointly/tables';
import { graphql, type ResultRow } from '../../../api/graphql';
import type { MemberVisit } from '../../../visit';
import { entryFields, unlessUnreadable } from '../payments/doubts';
import { effectFields } from '../payments/effect';
import { loadMembers, loadSuppliers, type Named } from '../../../parts/pickers/parties';

const document = graphql(
  `
    query Bank(
      $text: String
      $file: String
      $book: ID
      $choices: ListChoicesInput
      $account: MoneyAccount
      $bankAccount: String
      $closingBalance: Decimal
    ) {
      bankRows(
        text: $text
        file: $file
        book: $book
        choices: $choices
        account: $account
        bankAccount: $bankAccount
        closingBalance: $closingBalance
      ) {
        repeats {
          ...EntryFields
          party {
            id
            name
          }
        }
        recordedParts {
          ...EntryFields
          party {
            id
            name
          }
        }
        rest {
          amount
          currency
        }
        parts {
          party {
            __typename
            id
            name
          }
          amount {
            amount
            currency
          }
          items {
            id
          }
        }
        day
        text
        direction
        reference
        isFee
        mayBeReturn
        returns {
          ...EntryFields
          party {
            id
            name
          }
        }
        certainty
        paysAccount
        effect {
          ...EffectFields
        }
        doubts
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
          writtenOff {
            amount
            currency
          }
          open {
            amount
            currency
          }
        }
      }
    }
  `,
  [entryFields, effectFields],
);

/** A payment with the party and the bills that match it. `index` is its position among all payments of the list. */
export type Match = ResultRow<typeof document, 'bankRows'> & { readonly index: number };

/**
 * Returns the rows of the list, each with the API's match as its `value`. The API reads the list in the same way as the
 * console, so it returns one match for each row that has a payment, in the same order. A fee that the bank charged with
 * a payment is a row of its own.
 */
export async function loadMatches({ query }: MemberVisit, rows: readonly ListRow<BankRow>[], variables: object) {
  const matches = (await query(document, variables).catch(unlessUnreadable))?.bankRows ?? [];
  const matchedRows: ListRow<Match>[] = [];
  let index = 0;
  for (const row of withFeeRows(rows)) {
    if (row.value) {
      const match = matches[index];
      // A payment with a member's reference surely belongs to that member's account, even if it fits no bill.
      if (match)
        matchedRows.push({ ...row, value: { ...match, index, ...(match.paysAccount && { certainty: 'SURE' }) } });
      index++;
    } else {
      matchedRows.push({ ...row, value: undefined });
    }
  }
  return matchedRows;
}

/**
 * Loads the members and suppliers that can be the party of a payment. Each key is a name, and each value is a query
 * string such as "party.kind=MEMBER&party.id=…". If two parties have the same name, the second key includes the id.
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
