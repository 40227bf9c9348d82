import type { RefusalTable } from '@jointly/kernel';
import { refusalsWith } from '../framework/refusals';

/** Refusals about programmes. Each has a sentence and, where needed, the input field that it is about and what to do. */
export const programmeRefusals = {
  NAME_REPEATED: '“{name}” is in this list twice. Enter it once.',
  TOO_MANY_CANDIDATES: 'A selection can have {most} candidates at most. Take one off the list first.',
  MARKS_MISSING: [
    'A candidate has no mark for “{criterion}”. Mark all candidates by all criteria first.',
    'clusterIds',
  ],
  DEPARTS_FROM_RANKING: ['A candidate with a higher score was not chosen. Give the reason for that.', 'reason'],
  CANNOT_BE_ADDED_UP: ['A share can’t be added up over clusters. Choose a count or an amount.', 'targets'],
  NOBODY_CAME: ['A training needs somebody who came. Choose members, trainers or workers.', 'enterpriseIds'],
  REPORT_YEAR_NOT_OVER: ['The year {year} is not over. Report it when it has ended.', 'year', 'WAIT'],
  REPORTS_CLOSED: ['The totals of {year} are published, so its reports can’t change any more.', 'year'],
  TOO_FEW_REPORTS: ['Totals need the reports of at least three firms. Ask more members to report.', 'year', 'WAIT'],
  PART_ABOVE_WHOLE: 'This figure is a part of another one, so it can’t be larger than that. Correct one of them.',
} as const satisfies RefusalTable;

export const refusal = refusalsWith(programmeRefusals);
