// Recomputes closed annual statements from the events, and finds the late entries that a permit needs for that.
export { LateEntries } from './late-entries';
export { isAgreeing, listStatementDays, type ComparedLine, type RecomputedStatement } from './lines';
export { readExportFigures, recomputeStatement } from './server';
export { StatementTitles } from './titles';
