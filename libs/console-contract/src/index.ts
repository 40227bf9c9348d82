// What the API and the console expect of each other. Neither app imports the other.
export type * from './bids';
export type * from './console-app';
export type * from './joining';
export type * from './refusal';
export * from './routes';
export type * from './server';
export type * from './setup';
