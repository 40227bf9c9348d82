// Reads what people type and bring: lists in files and pasted text, figures, and days.
export * from './cell';
export * from './choices';
export * from './day';
export * from './figure';
export * from './headings';
export * from './price-list/read';
export { limits, readTable, type Rows } from './read-table';
export * from './text-of';
export * from './thread/read';
export * from './thread/run-in-thread';
export * from './typed-figure';
export * from './units';
export * from './unreadable';
export type { Hidden } from './workbook';
