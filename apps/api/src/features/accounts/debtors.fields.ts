// The query `dueDebtors` lists the members whose bills are overdue or due within a week, with one sum for each member.
// Pages use it to show a treasurer one task, such as "3 members owe 565.28 EUR", instead of one for each joint action.
import { ID } from '@nestjs/graphql';
import { Type } from '@sinclair/typebox';
import { compact, sortBy, sumBy, uniq } from 'es-toolkit';
import { associationBook, enterpriseIdSchema, idSchema, instantSchema } from '@jointly/domain';
import { described, groupBy, later, money, moneySchema, optional, orThrow, type EnterpriseId } from '@jointly/kernel';
import { accounts, consortia, defineDocument, findDeadline, standingAt } from '@jointly/read-models';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { defineField } from '../../core/fields/define-field';
import { mayEnterOn } from './kept-books';
import { leadTime, loadUnentered } from './to-enter';

const debtorShape = defineDocument('DueDebtor', 'A member with bills that are overdue, or due within a week.', {
  enterpriseId: described(enterpriseIdSchema, 'The member that owes them.'),
  amount: described(moneySchema, 'What is open of these bills.'),
  dueAt: described(instantSchema, 'The deadline of the earliest one.'),
  overdueAt: optional(instantSchema, 'When the earliest overdue bill was due. Null if none is overdue.'),
  taskKeys: described(Type.Array(idSchema), 'The ids of the subjects of the `enterPayments` tasks for these bills.'),
});

class DueDebtorsArgs {
  @OptionalArg(ID, 'The consortium whose book is meant. Absent for the association’s.')
  book?: string | null;
}

export const dueDebtors = defineField('Query', 'dueDebtors', {
  description:
    'The members whose payments are to be recorded, the earliest deadline first. It leaves out bills that are disputed, or whose payment waits for approval. Empty unless the viewer may enter payments in the book.',
  type: [debtorShape],
  args: DueDebtorsArgs,
  cost: 1_000,
  waitsFor: [accounts, consortia],
  async answer(viewer, { book: askedBook }, models) {
    const book = askedBook && askedBook !== associationBook ? askedBook : null;
    if (!(await mayEnterOn(associationBook, book, viewer, models))) return [];
    const now = models.clock.now();
    const dueClock = await models.accounts.dueClock(now);
    const bills = (await loadUnentered({ book, inFavourOf: 'ASSOCIATION' }, models)).filter(
      ({ partyId, dueAt, disputeId }) =>
        partyId.startsWith('enterprise_') && !disputeId && dueAt !== null && dueAt <= later(now, leadTime),
    );
    const debtors = [...groupBy(sortBy(bills, ['dueAt']), ({ partyId }) => partyId)].map(([id, owed]) => {
      const first = orThrow(owed[0], 'the first bill of a debtor');
      const overdueAt = owed.find((bill) => standingAt(bill, dueClock) === 'OVERDUE')?.dueAt;
      return {
        enterpriseId: id as EnterpriseId,
        amount: money(
          sumBy(owed, ({ open }) => open.minor),
          first.open.currency,
        ),
        dueAt: orThrow(findDeadline(first), 'the deadline of a due bill'),
        ...(overdueAt && { overdueAt }),
        taskKeys: uniq(compact(owed.map(({ actionId }) => actionId))),
      };
    });
    return sortBy(debtors, [({ overdueAt }) => (overdueAt ? 0 : 1), 'dueAt']);
  },
});
