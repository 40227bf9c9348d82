// Compares a bank's list with the cash book, through the API.
import { orThrow } from '@jointly/kernel';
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
      $bankAccount: String
      $closingBalance: Decimal
    ) {
      bankComparison(
        text: $text
        file: $file
        book: $book
        choices: $choices
        account: $account
        bankAccount: $bankAccount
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

/**
 * Reads the account and the closing balance from the form. `typed` is the text of the balance as the person typed it.
 * If that text can't be read as an amount, `problem` says why.
 */
export function readAccountAndBalance(visit: MemberVisit, { currency, bankAccounts }: Book) {
  const { t, format } = visit;
  const form = orThrow(visit.form, "the form with the bank's list");
  const typed = readText(form, 'closingBalance').trim();
  const balanceOrRefusal = typed && format.read(typed, { currency, isSigned: true });
  const account = tills.find((till) => till === form.get('through')) ?? null;
  const bankAccount = bankAccounts.find((bank) => bank.account === form.get('through'))?.account ?? null;
  if (typeof balanceOrRefusal !== 'string')
    return { account, bankAccount, closingBalance: null, typed, problem: t.refusal(balanceOrRefusal) };
  return { account, bankAccount, closingBalance: balanceOrRefusal || null, typed, problem: undefined };
}

/** Loads the comparison of the list with the cash book. Returns undefined if the API can't read the list. */
export const loadComparison = async ({ query }: MemberVisit, variables: object) =>
  (await query(document, variables).catch(unlessUnreadable))?.bankComparison;
