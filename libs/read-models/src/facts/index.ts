// Facts tell in the same words what happened in joint actions of every kind. Indicators are computed from them.
export * from './documents';
export { AssociationRecordQueries } from './association-record';
export { facts, formulaNote } from './projection';
export { RecordQueries } from './records';
export { PastFigures, type LogTime, type RecordedFact } from './past';
export { isStandingTie, TieQueries, type Tie } from './ties';
export { IndicatorQueries, type Scope } from './queries';
export * from './periods';
export { ResultQueries } from './results';
export { supplyKindSchema } from './comparisons/supply-kind';
export { billingMarkSchema, type BookMembership } from './comparisons/documents';
export { ComparisonQueries } from './comparisons/queries';
