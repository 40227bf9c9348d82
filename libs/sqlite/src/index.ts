// Opens SQLite, and says what to do if its driver is missing.
export type { Database, Statement } from 'better-sqlite3';
export * from './driver';
