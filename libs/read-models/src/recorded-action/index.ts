export * from './concerned';
export * from './documents';
export type { MemberDebtDocument } from './member-debts';
export type { PartChange } from './part-changes';
export { recordedActions } from './projection';
export { RecordedActionQueries } from './queries';
export { withOpenedTexts } from './splits';
