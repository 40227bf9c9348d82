export { sharingOut } from './aggregate';
export * from './commands';
export * from './events';
export * from './facts';
export { surplusOf } from './rules';
export { sharingOutProcess } from './settlement';
export type { SharingOutState } from './state';
