export * from './basket';
export * from './bill';
export * from './goods';
export * from './hand-out';
export * from './invoice';
export * from './open';
export * from './order';
