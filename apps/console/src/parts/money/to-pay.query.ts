// Loads what a member has to pay. It pays all bills of one book (set of accounts) at once. The `book` is a
// consortium's, or null for the association's own. If it owes 100, and a payment of 30 is `entered` but not approved
// yet, the `amount` to pay is 70. A payment that the member has only reported (`paymentNotice`) is not deducted.
import { graphql } from '../../api/graphql';
import type { MemberVisit } from '../../visit';
import { isAboveZero, sum } from './amounts';
import { owedFields } from './owed';
import { listCurrentRoles } from '../members/current-roles';

const document = graphql(
  `
    query AmountsToPay($firm: ID!) {
      association {
        roles {
          role
          awaits
          end
          person {
            name
          }
        }
      }
      enterprise(id: $firm) {
        bills {
          id
          dueAt
          book {
            id
          }
          paymentNotice {
            status
            amount {
              amount
              currency
            }
          }
        }
        amountsToPay {
          book {
            id
            title
            officers {
              office
              person {
                name
              }
            }
          }
          amount {
            amount
            currency
          }
          entered {
            amount
            currency
          }
          owed {
            ...OwedFields
          }
          dueAt
          reference
          iban
          epcCode
        }
      }
    }
  `,
  [owedFields],
);

export type ToPay = Awaited<ReturnType<typeof loadToPay>>[number];

/** Returns one payment for each book. `advice` says whom to pay if there is no bank `account`. */
export async function loadToPay(visit: MemberVisit, firm: string) {
  const { t, format, query, who } = visit;
  const { association, enterprise } = await query(document, { firm });
  const listHolders = (wanted: string) =>
    listCurrentRoles(visit, association).filter(({ role, awaits }) => role === wanted && !awaits);
  const joinNames = (officers: readonly { person: { name: string | null } | null }[] = []) =>
    format.either(officers.flatMap(({ person }) => person?.name ?? []));
  return (enterprise?.amountsToPay ?? []).map((payment) => {
    const { book, iban } = payment;
    const account = book ? null : who.association?.paymentAccount;
    // A consortium has no treasurer before its first election.
    const names =
      joinNames(book?.officers.filter(({ office }) => office === 'TREASURER')) ||
      joinNames(listHolders('TREASURER')) ||
      joinNames(listHolders('COORDINATOR'));
    const bills = enterprise?.bills?.filter((bill) => bill.book?.id === book?.id) ?? [];
    const reported = sum(
      bills.flatMap(({ paymentNotice: notice }) => (notice?.status === 'OPEN' ? notice.amount : [])),
    );
    return {
      ...payment,
      bills,
      hasLaterBills: new Set(bills.map(({ dueAt }) => dueAt && format.lastDay(dueAt))).size > 1,
      isAllEntered: isAboveZero(payment.entered) && payment.entered.amount === payment.owed.open.amount,
      reportNote: reported && t('money.pay.reported', { amount: format.exact(reported) }),
      // An IBAN is shown in groups of four characters.
      account: account && { ...account, number: iban?.replace(/.{4}(?=.)/g, '$& ') ?? account.number },
      advice: book
        ? t('money.payConsortium', { title: book.title, names })
        : t('money.paymentAccount.payInCash', { names }),
    };
  });
}
