export * from './bid-files';
export * from './bucket';
export * from './shared-files';
export * from './papers';
export * from './photos';
