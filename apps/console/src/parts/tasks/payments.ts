// The API has one task for each open bill. A member pays all its bills from the association, or from one consortium, at
// once. So bills of 30 and 50 are shown as one task to pay 80.
import { flatMapAsync, uniq } from 'es-toolkit';
import { joinWithDots } from '../../texts/join';
import type { MemberVisit } from '../../visit';
import { isAboveZero } from '../money/amounts';
import { loadToPay, type ToPay } from '../money/to-pay.query';
import { listToDos, toToDo, type ToDo } from './to-do';
import type { Waiting } from './to-do.query';
import { mergeTasks } from './merged';

/** Returns the member's id if the task is to pay a bill. Such a task names no command. */
export const findPayer = ({ command, subject, enterprise }: Waiting) =>
  !command && subject?.__typename === 'AccountItem' ? enterprise?.id : undefined;

/** Whether the task is about one of this payment's bills. */
export const isPaidBy = ({ bills }: ToPay, task: Waiting): boolean =>
  !task.command && bills.some(({ id }) => id === task.subject?.id);

const mostNamedBills = 4;

export function nameBills(visit: MemberVisit, payment: ToPay, tasks: readonly Waiting[]): string {
  const names = uniq(tasks.filter((task) => isPaidBy(payment, task)).map((bill) => toToDo(visit, bill)?.about));
  return joinWithDots(...names.slice(0, mostNamedBills), names.length > mostNamedBills && '…');
}

/** Lists the tasks, with one payment in place of a member's bills in each book. */
export async function loadToDos(visit: MemberVisit, tasks: readonly Waiting[]): Promise<ToDo[]> {
  const payers = uniq(tasks.flatMap((task) => findPayer(task) ?? []));
  const payments = await flatMapAsync(payers, (firm) => loadToPay(visit, firm));
  const merged = await mergeTasks(visit, tasks);
  return listToDos(visit, merged.tasks, (task) => {
    const toDo = merged.findEntry(task) ?? toToDo(visit, task);
    const payment = payments.find((candidate) => isPaidBy(candidate, task));
    if (!toDo || !payment) return toDo;
    const { amount, dueAt, hasLaterBills, reportNote } = payment;
    // The payment takes the place of its first bill, and its other bills are dropped.
    if (!isAboveZero(amount) || task !== tasks.find((bill) => isPaidBy(payment, bill))) return undefined;
    const title = visit.t('task.pay', { amount: visit.format.money(amount) });
    return { ...toDo, title, about: reportNote ?? nameBills(visit, payment, tasks), due: dueAt, hasLaterBills };
  });
}
