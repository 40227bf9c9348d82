// Prepares the form that the page shows: a new one, or the one that was sent, after what its button asked for.
import { dropRightWhile, pickBy, range } from 'es-toolkit';
import type { Refusal } from '@jointly/console-contract';
import { readText } from '../../../forms/form-text';
import { refuse } from '../../../forms/refuse';
import type { MemberVisit } from '../../../visit';
import { listUnknownMembers } from './checks';
import type { Choices } from './choices';
import { readPastedRows } from './paste';
import {
  blankRow,
  hasFigures,
  isBlank,
  kinds,
  mostRowsInForm,
  readRows,
  readUnit,
  withMemberIds,
  withRows,
  type TypedRow,
} from './typed';
import { readPayers, withPayers } from './typed-payers';

/** A larger group begins with empty rows, in which one names those who took part. */
const mostListedMembers = 30;
const blankRows = range(5).map(() => blankRow);

export function withFirstRows(form: FormData, { presentIds }: Choices): FormData {
  const rows = readRows(form);
  if (presentIds.length > mostListedMembers) return withRows(form, [...rows, ...blankRows]);
  const missingIds = presentIds.filter((id) => rows.every(({ enterpriseId }) => enterpriseId !== id));
  return withRows(form, [...rows, ...missingIds.map((enterpriseId) => ({ ...blankRow, enterpriseId }))]);
}

/** A pasted row fills its member's row. So pasting the same rows again adds nothing. */
function withPasted(typedRows: readonly TypedRow[], pastedRows: readonly TypedRow[]): TypedRow[] {
  const rows = dropRightWhile(typedRows, isBlank);
  const untouchedRows = new Set(rows);
  const memberOf = ({ enterpriseId, name }: TypedRow) => enterpriseId || name;
  for (const pasted of pastedRows) {
    const ownRow = [...untouchedRows].find(
      (row) => memberOf(row) === memberOf(pasted) && (row.day === pasted.day || !hasFigures(row)),
    );
    if (ownRow) {
      untouchedRows.delete(ownRow);
      rows[rows.indexOf(ownRow)] = { ...ownRow, ...pickBy(pasted, Boolean) };
    } else {
      rows.push(pasted);
    }
  }
  return rows;
}

function takePaste(visit: MemberVisit, form: FormData, { members }: Choices) {
  const rows = withMemberIds(readRows(form), members);
  const text = readText(form, 'pasted');
  if (!text.trim()) return { rows };
  const currency = visit.who.association?.currency ?? '';
  const pasted = readPastedRows(text, { ...visit, members, currency, unit: readUnit(form) });
  if (!Array.isArray(pasted)) return { rows, refusal: { ...pasted, path: 'pasted' } };
  return { rows: withPasted(rows, withMemberIds(pasted, members)) };
}

/** The button `ask` names another kind, or asks for more rows. Returns the form with the reasons to show in it. */
export function prepareForm(visit: MemberVisit, typed: FormData, choices: Choices) {
  const asked = typed.get('ask');
  const { rows, refusal } = takePaste(visit, typed, choices);
  const form = withRows(
    withPayers(typed, readPayers(typed)),
    [...rows, ...(asked === 'rows' ? blankRows : [])].slice(0, mostRowsInForm),
  );
  const kind = kinds.find((candidate) => candidate === asked);
  if (kind) form.set('kind', kind);
  // A refusal may be about a missing day, whose field must then be visible.
  if (rows.some(({ day }) => day) || visit.refused) form.set('hasDays', 'true');
  const reasons: Refusal[] = [...(visit.refused?.reasons ?? []), ...listUnknownMembers(rows, choices.members)];
  if (refusal) reasons.push(refusal);
  else form.delete('pasted');
  if (form.has('lostFiles')) reasons.push(refuse('ATTACHMENT_LOST', readText(form, 'lostFiles')));
  return { form, reasons };
}
