// Finds the books in which a person may record payments, by trying the rules of the command `EnterPayment`.
import { flatMapAsync } from 'es-toolkit';
import { associationBook, EnterPayment } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { idsOf, ifSet } from '@jointly/kernel';
import { wholeList } from '@jointly/read-models';
import { filterAsync } from '../../core/queries/filter-async';
import { refusalNow } from '../../core/queries/refusal';
import { hasRoleOrOfficeAnywhere } from '../../core/rights/offices';
import type { Viewer } from '../../core/rights/viewer';
import type { FindTasks, TaskSearch } from '../joint-actions/tasks';

/** Whether the person may enter a payment on an account. Only a member's account has rules of its own for this. */
export async function mayEnterOn(id: string, book: string | null, person: Viewer, models: ReadModels) {
  const party = id.startsWith('enterprise_') ? { kind: 'MEMBER', id } : { kind: 'BOOK', id: associationBook };
  const refusal = await refusalNow(EnterPayment, { party, ...ifSet({ book }) }, person, models);
  return !refusal;
}

/** Lists the books in which the viewer may enter payments. Null stands for the association's own book. */
async function listKeptBooks({ viewer, models }: TaskSearch): Promise<(string | null)[]> {
  if (!(await hasRoleOrOfficeAnywhere(viewer, models))) return [];
  const { entries } = await models.consortia.consortia(wholeList);
  return filterAsync([null, ...idsOf(entries)], (book) => mayEnterOn(associationBook, book, viewer, models));
}

/** Looks for tasks in each book that the viewer keeps. */
export const inKeptBooks =
  (find: (book: string | null, search: TaskSearch) => ReturnType<FindTasks>): FindTasks =>
  async (search) => {
    const books = await search.viewer.once(listKeptBooks, '', () => listKeptBooks(search));
    return flatMapAsync(books, (book) => find(book, search));
  };
