// Opens SQLite with the driver that suits this version of Node.js.
export type { Database, Statement } from 'better-sqlite3';
export * from './driver';
