export * from './balances';
export * from './calendar';
export { SetCategory } from './categories';
export * from './commands';
export { categoryFields, type YearEvent } from './events';
export * from './groups';
export type { YearsState } from './state';
export * from './open-by-date';
export * from './statement';
