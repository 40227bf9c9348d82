// The part of this library that needs no schemas. It loads ten times faster, for threads that only move events.
export * from './values/ids';
export * from './values/json';
export * from './events/leaf';
export * from './named-error';
export * from './values/login-in-address';
export * from './values/or-throw';
