// Compares a bank's list with the cash book, through the API.
import { graphql, type ResultField } from '../../../api/graphql';
import { readText } from '../../../forms/form-text';
import type { MemberVisit } from '../../../visit';
import type { Book } from '../book';
import { unlessUnreadable } from '../payments/doubts';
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

/** The account and the closing balance that the person gave, and why a typed balance can't be used. */
export function readAccountAndBalance({ t, format, form }: MemberVisit, { currency }: Book) {
  const typed = readText(form!, 'closingBalance').trim();
  // `format.read` refuses negative numbers, so the sign is taken off and put back.
  const unsigned = typed && format.read(typed.replace(/^[-−]\s*/, ''), { currency });
  const closingBalance =
    unsigned && typeof unsigned === 'string' ? `${/^[-−]/.test(typed) ? '-' : ''}${unsigned}` : null;
  const account = tills.find((till) => till === form!.get('through')) ?? null;
  return { account, closingBalance, typed, problem: typeof unsigned === 'string' ? undefined : t.refusal(unsigned) };
}

export const loadComparison = async ({ query }: MemberVisit, asked: object) =>
  (await query(document, asked).catch(unlessUnreadable))?.bankComparison;
