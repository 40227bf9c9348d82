// Who records payments in which book. The rules of the command decide it.
import { flatMapAsync } from 'es-toolkit';
import { associationBook, EnterPayment } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { idsOf, ifSet } from '@jointly/kernel';
import { wholeList } from '@jointly/read-models';
import { refusalNow } from '../../core/queries/refusal';
import type { Viewer } from '../../core/rights/viewer';
import type { FindTasks, TaskSearch } from '../joint-actions/tasks';

/** Whether the person may enter a payment on an account. Only a member's account has rules of its own for this. */
export async function mayEnterOn(id: string, book: string | null, person: Viewer, models: ReadModels) {
  const party = id.startsWith('enterprise_') ? { kind: 'MEMBER', id } : { kind: 'BOOK', id: associationBook };
  return !(await refusalNow(EnterPayment, { party, ...ifSet({ book }) }, person, models));
}

/** Looks for tasks in each book that the viewer keeps. Null stands for the association's own. */
export const inKeptBooks =
  (find: (book: string | null, search: TaskSearch) => ReturnType<FindTasks>): FindTasks =>
  async (search) => {
    const { viewer, models } = search;
    const { entries } = await models.consortia.consortia(wholeList);
    return flatMapAsync([null, ...idsOf(entries)], async (book) =>
      (await mayEnterOn(associationBook, book, viewer, models)) ? find(book, search) : [],
    );
  };
