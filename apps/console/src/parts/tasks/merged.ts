// Shortens a treasurer's list of tasks. The API has one task for the members' payments in each joint action, one for
// each supplier's bill, and one for each shared expense (split) to check. Pages show all tasks of one sort as a single
// entry, such as "3 members owe 565.28 EUR". Payments and bills are merged separately for the association and each
// consortium.
import { difference, mapAsync } from 'es-toolkit';
import { groupBy } from '@jointly/kernel';
import type { MemberVisit } from '../../visit';
import { sum } from '../money/amounts';
import { countDaysLate, loadDebtors, summariseDebtors } from '../money/debtors';
import { describePayments, nameDebtor } from './describe-task';
import type { ToDo } from './to-do';
import type { Waiting } from './to-do.query';

interface Merged {
  readonly entry: ToDo;
  readonly tasks: readonly Waiting[];
}

const isIncoming = ({ command, subject, isPayout }: Waiting): boolean =>
  command === 'enterPayments' && subject?.__typename !== 'AccountItem' && !isPayout;

/** Merges the members' payments in one book, as in "3 members owe 565.28 EUR. Damson is 20 days late." */
async function mergeIncoming(visit: MemberVisit, book: string, incoming: readonly Waiting[]): Promise<Merged[]> {
  const debtors = await loadDebtors(visit, book || undefined);
  const subjectIds = new Set(debtors.flatMap(({ taskKeys }) => taskKeys));
  const tasks = incoming.filter(({ subject }) => subjectIds.has(subject?.id ?? ''));
  const [first] = debtors;
  if (!first || tasks.length === 0) return [];
  const days = countDaysLate(visit, first);
  const lateNote = days > 0 && visit.t('debtors.late', { name: visit.format.name(first.enterprise), days });
  const entry = {
    title: summariseDebtors(visit, debtors),
    about: lateNote || visit.t('step.enterPayments.title'),
    as: tasks[0]?.book?.title,
    href: visit.linkTo('money', ...(book ? [book] : []), 'debtors'),
    icon: 'money' as const,
  };
  return [{ tasks, entry: days > 0 ? { ...entry, tone: 'bad' } : { ...entry, due: first.dueAt, isDueByDay: true } }];
}

const findSuppliersBill = ({ command, subject }: Waiting) =>
  command === 'enterPayments' && subject?.__typename === 'AccountItem' && subject.party?.__typename === 'Supplier'
    ? subject
    : undefined;

/** Two bills still get an entry each, which leads straight to its form. */
const leastMergedBills = 3;

function mergeBills(visit: MemberVisit, tasks: readonly Waiting[]): Merged[] {
  const bills = tasks.flatMap((task) => findSuppliersBill(task) ?? []);
  const total = sum(bills.map(({ open }) => open));
  if (!total || bills.length < leastMergedBills) return [];
  const book = bills[0]?.book ?? null;
  const entry = {
    title: visit.t('task.payBills', { count: bills.length, amount: visit.format.money(total) }),
    about: nameDebtor(visit, book),
    href: visit.linkTo(...describePayments(visit, { isPayout: true, book }).path),
    icon: 'money' as const,
  };
  return [{ tasks, entry: { ...entry, due: tasks[0]?.dueAt ?? null, isDueByDay: true, hasLaterBills: true } }];
}

function mergeSplitChecks(visit: MemberVisit, tasks: readonly Waiting[]): Merged[] {
  const title = visit.t('split.check.task', { count: tasks.length });
  return tasks.length > 0 ? [{ tasks, entry: { title, href: visit.linkTo('splits', 'check'), icon: 'tasks' } }] : [];
}

/** Of merged tasks, only the first stays among `tasks`. `findEntry` returns the entry that stands for them all. */
export async function mergeTasks(visit: MemberVisit, waiting: readonly Waiting[]) {
  const incomingByBook = groupBy(waiting.filter(isIncoming), ({ book }) => book?.id ?? '');
  const billsByBook = groupBy(waiting.filter(findSuppliersBill), (task) => findSuppliersBill(task)?.book?.id ?? '');
  const merged = [
    ...(await mapAsync([...incomingByBook], ([book, tasks]) => mergeIncoming(visit, book, tasks))).flat(),
    ...[...billsByBook.values()].flatMap((tasks) => mergeBills(visit, tasks)),
    ...mergeSplitChecks(
      visit,
      waiting.filter(({ command }) => command === 'checkSplit'),
    ),
  ];
  const coveredTasks = merged.flatMap(({ tasks }) => tasks.slice(1));
  return {
    tasks: difference(waiting, coveredTasks),
    findEntry: (task: Waiting) => merged.find(({ tasks }) => tasks[0] === task)?.entry,
  };
}
