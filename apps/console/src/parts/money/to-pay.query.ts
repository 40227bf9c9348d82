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

/** Loads a member's one payment for each book. `advice` says whom to turn to if there is no `account`. */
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
      account: account && { ...account, number: iban?.replace(/.{4}(?=.)/g, '$& ') ?? account.number },
      advice: book
        ? t('money.payConsortium', { title: book.title, names })
        : t('money.paymentAccount.payInCash', { names }),
    };
  });
}
