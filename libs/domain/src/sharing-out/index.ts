export { sharingOut } from './aggregate';
export { AgreeOnSharing } from './agreeing';
export * from './counting';
export * from './distributing';
export * from './events';
export { sharingOutProcess } from './settlement';
export { defaultTerms, type SharingOutState } from './state';
