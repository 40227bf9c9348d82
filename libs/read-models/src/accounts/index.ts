export * from './ageing';
export { cashBookLineShape, moneyAccountSchema, type CashBookLine, type MoneyAccount } from './cash-book';
export * from './balance-sheet';
export * from './documents';
export { PromptnessQueries } from './association-record';
export { kindOf as itemKindOf } from './items';
export { accounts } from './projection';
export { AccountQueries, type ItemFilter, type InBook } from './queries';
export * from './years';
