export * from './bid-files';
export * from './bucket';
export { BucketClient, BucketRefused, BucketUnreachable } from './bucket-client';
export * from './shared-files';
export * from './paper-types';
export * from './papers';
export * from './photos';
