// What queries read: a folder for each read model, with its shape, its fold and its queries.
export * from './accounts';
export * from './bulk-purchase';
export * from './campaign';
export * from './consortium';
export * from './parties';
export * from './facts';
export * from './dispute';
export * from './sharing-out';
export * from './funding';
export * from './joint-sale';
export * from './network';
export * from './history';
export * from './paging';
export * from './proposals';
export * from './quality-mark';
export * from './read-models';
export * from './shared-asset';
export { defineDocument } from './shown';
