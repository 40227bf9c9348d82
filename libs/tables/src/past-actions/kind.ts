// Tells the general reader of lists how to read past joint actions, from a spreadsheet or from an app for shared
// expenses. A "meaning" is what a column contains. `member` names one participant, and `sharedBy` names all in one
// cell. `share` has one member's part, and `outlay` what one member paid.
import { join } from 'node:path';
import { sumBy, uniq } from 'es-toolkit';
import type { ListKind } from '../list/kind';
import type { Report } from '../list/report';
import { isKindUnclear } from './action-kind';
import { joinToActions } from './actions';
import { decide } from './columns';
import { couldMean } from './further-columns';
import {
  meanings,
  moneyMeanings,
  pastActionLimits,
  rowKinds,
  type ActionLine,
  type ListedAction,
  type Meaning,
  type PastActionsKnown,
  type Table,
} from './meanings';
import { checkInvoiceCosts } from './repeats';
import { rowReader } from './rows';
import { sums } from './sums';
import { turnOnRequest } from './turned';
import { joinUnitRow } from './unit-row';

/** A program sees no warnings, so it has to agree that a sheet or a table is not read. */
function askAboutUnread(report: Report, { isPreview }: PastActionsKnown): void {
  const unread = report.notes.filter(({ code }) => code === 'OTHER_SHEET' || code === 'OTHER_TABLE');
  if (unread.length === 0 || report.faults.length > 0) return;
  const text = uniq(unread.map(({ values }) => values['sheet'] || values['row'])).join(', ');
  report.ask('UNREAD', ['IGNORE'], { text: text.slice(0, 300) }, isPreview ? 'IGNORE' : undefined);
}

export const pastActions: ListKind<Meaning, ActionLine, PastActionsKnown, readonly ListedAction[]> = {
  name: 'pastActions',
  file: join(__dirname, 'kind.js'),
  meanings,
  // More than one column can have these meanings.
  several: ['share', 'outlay'],
  // The person can type one value for all rows in place of these columns, or for their empty cells.
  constants: ['date', 'title', 'unit', 'price', 'payer'],
  // A table needs one meaning of each group.
  needs: [['date'], ['title'], ['member', 'share', 'sharedBy', 'payer', 'outlay']],
  // For these, a heading counts even if only one of its words is known.
  takesProposed: ['party'],
  // These count only once if their cell is merged over several rows.
  countsOnce: ['quantity', ...moneyMeanings, 'share'],
  groups: { options: rowKinds, isUnclear: isKindUnclear },
  readsAllSheets: true,
  reshape: (rows, choices = {}) => joinUnitRow(turnOnRequest(rows, choices)),
  decide,
  isUnattended: ({ isPreview }) => !isPreview,
  couldMean,
  rowReader,
  sums,
  // Rows with the same shape were read alike, so the person checks only one of them.
  shapeOf: ({ value: { head, whole, parts } }) =>
    [head.kind, head.isSharedCost, Object.keys(whole), Object.keys(parts[0] ?? {})].join(' '),
  check(lines, known, report) {
    askAboutUnread(report, known);
    // A list can have several tables, and the limits are for all of them.
    const { rows, figures } = pastActionLimits;
    if (lines.length > rows || sumBy(lines, ({ value }) => value.parts.length) > figures)
      report.fail('TOO_MANY_ACTIONS', pastActionLimits);
    checkInvoiceCosts(lines.filter(({ value }) => !value.head.isSharedCost));
    // Rows are joined to actions only once all are read, since a member's faulty row may belong to any action.
    const lacksRows = (table: Table) =>
      table.has('member') && table.lines.some(({ status }) => status === 'WRONG' || status === 'WAITING');
    const isComplete = report.faults.length === 0 && !uniq(lines.map(({ table }) => table)).some(lacksRows);
    const takenLines = lines.filter(({ status }) => status === 'TAKEN');
    return isComplete ? joinToActions(takenLines, known) : [];
  },
};
