// "Do this again" fills the form of a new record with an earlier one.
import type { MemberVisit } from '../../../visit';
import type { Choices } from './choices';
import { toTypedForm, type Corrected } from './correction';
import { readRows, withRows } from './typed';

const fieldsOfOneOccasion = ['corrects', 'seenVersion', 'tieBreakAt', 'upholds', 'reference', 'comparedAt.start'];

/** The copy has today's date. It leaves out the papers, the days of use and the rows of members that have left. */
export function toRepeatedForm(visit: MemberVisit, earlier: Corrected, choices: Choices): FormData {
  const form = toTypedForm(visit, earlier, choices);
  for (const name of fieldsOfOneOccasion) form.delete(name);
  form.set('happenedAt.start', visit.format.field(visit.format.now));
  form.set('copiedKind', earlier.kind);
  if (earlier.rows.some(({ usedAt }) => usedAt)) form.set('hasDays', 'true');
  const rows = readRows(form)
    .filter(({ enterpriseId }) => choices.presentIds.includes(enterpriseId))
    .map((row) => ({ ...row, day: '' }));
  return withRows(form, rows);
}
