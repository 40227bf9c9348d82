// Checks, proves and explains what a log says, without a server, a database or any trust in who runs them.
export * from './proofs/checkpoint';
export * from './checks';
export * from './entry';
export * from './figures/explain';
export * from './exports/export';
export * from './figures/figures';
export * from './figures/forecasts';
export * from './history';
export * from './names';
export * from './proofs/note';
export * from './opened-name';
export * from './papers';
export * from './period';
export * from './proofs/proof';
export * from './exports/scope';
export * from './stored-log';
export type * from './input';
export * from './verify';
