export { standingClosings } from './closings';
export type { Closing, ProposedClosing } from './documents';
export * from './cuts';
export * from './shapes';
export { readLinesOfBook } from './saved-in-year';
export * from './statement-figures';
export * from './signed-statements';
