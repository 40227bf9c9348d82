export * from './comparison';
export * from './matching/entered';
export { bankMeanings } from './table/headings';
export * from './matching/known-data';
export * from './list';
export * from './matching/matching';
export { bankColumns } from './read-list';
export * from './thread';
export { dayReader, figureReader } from './table/cells';
