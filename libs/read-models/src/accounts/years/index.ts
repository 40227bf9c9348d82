export { standingClosings } from './closings';
export type { Closing, ProposedClosing } from './documents';
export * from './cuts';
export * from './shapes';
export * from './statement-figures';
export * from './signed-statements';
