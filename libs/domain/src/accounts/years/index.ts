export * from './calendar';
export * from './commands';
export { type YearEvent } from './events';
export * from './groups';
