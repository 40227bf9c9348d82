// Compares a bank's list with the cash book, through the API.
import { graphql, type ResultField } from '../../../api/graphql';
import { readText } from '../../../forms/form-text';
import type { MemberVisit } from '../../../visit';
import { unlessUnreadable } from './bank.query';
import { itemFields } from '../items/items.query';
import { tills } from '../till';

const document = graphql(
  `
    query BankComparison(
      $text: String
      $file: String
      $book: ID
      $choices: ListChoicesInput
      $account: MoneyAccount
      $closingBalance: Decimal
    ) {
      bankComparison(
        text: $text
        file: $file
        book: $book
        choices: $choices
        account: $account
        closingBalance: $closingBalance
      ) {
        account
        firstDay
        lastDay
        listBalance {
          amount
          currency
        }
        bookBalance {
          amount
          currency
        }
        difference {
          amount
          currency
        }
        earlier {
          amount
          currency
        }
        onlyInListTotal {
          amount
          currency
        }
        onlyInBookTotal {
          amount
          currency
        }
        onlyInList {
          day
          text
          isWaiting
          amount {
            amount
            currency
          }
        }
        onlyInBook {
          day
          item {
            ...ItemFields
          }
          amount {
            amount
            currency
          }
        }
      }
    }
  `,
  [itemFields],
);

export type Compared = ResultField<typeof document, 'bankComparison'>;

/** The comparison, and why a closing balance that the person typed was not used. Undefined if there is none. */
export async function loadComparison(visit: MemberVisit, list: object) {
  const { t, format, query, form, who } = visit;
  const typed = readText(form!, 'closingBalance').trim();
  // `format.read` refuses negative numbers, so the sign is taken off and put back.
  const unsigned = typed && format.read(typed.replace(/^[-−]\s*/, ''), { currency: who.association!.currency });
  const closingBalance =
    unsigned && typeof unsigned === 'string' ? `${/^[-−]/.test(typed) ? '-' : ''}${unsigned}` : null;
  const account = tills.find((till) => till === form!.get('account')) ?? null;
  // The rows can be entered also if the list is too long to compare.
  const of = (await query(document, { ...list, account, closingBalance }).catch(unlessUnreadable))?.bankComparison;
  return of ? { of, typed, problem: typeof unsigned === 'string' ? undefined : t.refusal(unsigned) } : undefined;
}
