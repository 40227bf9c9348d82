export * from './founding';
export * from './guarantee';
export * from './meeting';
export * from './members';
export * from './officers';
export * from './relation';
export * from './vote';
