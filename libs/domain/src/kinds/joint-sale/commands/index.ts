export * from './contract';
export * from './delivery';
export * from './lots';
export * from './proceeds';
export * from './promise';
