// Chooses the rows that the grid shows.
import { range } from 'es-toolkit';
import { readText } from '../../forms/form-text';
import type { MemberVisit } from '../../visit';
import type { Order, Sheet } from './query';
import { isFilled, listPaths } from './typed';

export interface GridRow {
  readonly path: string;
  /** Absent if the member is typed by name. */
  readonly memberId?: string | undefined;
  /** The order that the row corrects. */
  readonly order?: Order | undefined;
}

/** With more members, the grid begins with empty rows, in which one names those who phoned. */
const mostListedMembers = 15;
const rowsAtOnce = 5;
const mostRows = 100;

const emptyRows = (first: number): GridRow[] =>
  range(first, first + rowsAtOnce).map((index) => ({ path: `rows.${index}` }));

const isStanding = ({ proposal }: Order): boolean => proposal?.status === 'OPEN' || proposal?.status === 'ACCEPTED';

const hasOrder = ({ orders }: Sheet, memberId: string | undefined): boolean =>
  orders.some((order) => order.enterprise?.id === memberId && isStanding(order));

export function listFirstRows(sheet: Sheet, order: Order | undefined): GridRow[] {
  if (order) return [{ path: 'rows.0', memberId: order.enterprise?.id, order }];
  const memberIds = sheet.presentIds.filter((id) => !sheet.answered.includes(id) && !hasOrder(sheet, id));
  if (sheet.kind === 'BOOKING' || memberIds.length > mostListedMembers) return emptyRows(0);
  return memberIds.map((memberId, index) => ({ path: `rows.${index}`, memberId }));
}

/** Whether the row was saved although others were refused. A form that could not be read has saved nothing. */
function wasSaved({ t, refused }: MemberVisit, sheet: Sheet, row: string): boolean {
  if (!refused || !isFilled(refused.form, row)) return false;
  const { form, reasons } = refused;
  const isAboutAnotherRow = ({ code, path }: (typeof reasons)[number]) =>
    path?.startsWith('rows.') && !`${path}.`.startsWith(`${row}.`) && !t.has(`formError.${code}`);
  const memberId = sheet.members.findId(readText(form, `${row}.name`)) ?? readText(form, `${row}.enterpriseId`);
  return reasons.every(isAboutAnotherRow) && hasOrder(sheet, memberId);
}

/** The rows of a form that was refused, or that asks for more rows. They keep their paths, by which refusals name them. */
export function listTypedRows(visit: MemberVisit, sheet: Sheet, form: FormData, order: Order | undefined): GridRow[] {
  const paths = listPaths(form, 'rows').slice(0, mostRows);
  const rows = paths
    .filter((path) => !wasSaved(visit, sheet, path))
    .map((path) => ({
      path,
      order,
      memberId: form.has(`${path}.name`) ? undefined : readText(form, `${path}.enterpriseId`),
    }));
  const nextIndex = Number(paths.at(-1)?.split('.')[1] ?? 0) + 1;
  return [...rows, ...(form.get('ask') === 'rows' ? emptyRows(nextIndex) : [])].slice(0, mostRows);
}
