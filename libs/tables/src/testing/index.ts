// Tests a kind of list with files that are generated from known rows.
export * from './any-list';
export type { Dice } from './dice';
export type { KnownList, Value } from './known-list';
export * from './outcome';
