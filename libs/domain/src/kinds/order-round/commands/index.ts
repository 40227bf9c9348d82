export * from './basket';
export * from './bill';
export * from './goods';
export * from './invoice';
export * from './open';
export * from './order';
