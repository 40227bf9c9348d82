// The members whose bills are overdue or due within a week. The one that has been late for longest comes first.
import { graphql, type ResultField } from '../../api/graphql';
import type { MemberVisit, Visit } from '../../visit';
import { sum } from './amounts';
import { countDaysOverdue } from './days-overdue';

const document = graphql(`
  query DueDebtors($book: ID) {
    dueDebtors(book: $book) {
      enterprise {
        id
        name
      }
      amount {
        amount
        currency
      }
      dueAt
      overdueAt
      taskKeys
    }
  }
`);
export type Debtor = ResultField<typeof document, 'dueDebtors'>[number];

export const loadDebtors = async ({ query }: MemberVisit, book: string | undefined): Promise<readonly Debtor[]> =>
  (await query(document, { book: book ?? null })).dueDebtors ?? [];

/** "3 members owe 565.28 EUR" */
export function summariseDebtors({ t, format }: Visit, debtors: readonly Debtor[]): string | undefined {
  const total = sum(debtors.map(({ amount }) => amount));
  const name = format.name(debtors[0]?.enterprise);
  return total && t('debtors.owe', { count: debtors.length, name, amount: format.money(total) });
}

export const countDaysLate = ({ format }: Visit, { overdueAt }: Debtor): number =>
  overdueAt ? countDaysOverdue(format, overdueAt) : 0;
