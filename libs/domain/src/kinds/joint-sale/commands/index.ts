export * from './contract';
export * from './delivery';
export * from './proceeds';
export * from './promise';
