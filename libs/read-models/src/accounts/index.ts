export * from './ageing';
export { cashBookLineShape, moneyAccountSchema, type CashBookLine, type MoneyAccount } from './cash-book';
export * from './balance-sheet';
export * from './documents';
export { PromptnessQueries } from './association-record';
export { accounts } from './projection';
export type { InBook, ItemFilter } from './conditions';
export { AccountQueries } from './queries';
export * from './years';
