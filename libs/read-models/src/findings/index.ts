export * from './documents';
export { backingSchema } from './gains/documents';
export { addPostingNotes } from './gains/lines';
export { addUpLines, completeReview, splitIntoParts } from './review/complete';
export { routineSchema } from './review/mark-documents';
export { reviewLineFields, type ReviewLine } from './review/documents';
export { findings } from './projection';
export { FindingQueries } from './queries';
