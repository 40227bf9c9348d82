export { CreateProgramKey, newProgramKeyId, ResumeProgramKey, RevokeProgramKey } from './commands';
export { feedReaderStream, hasLookedToday, ReadFeed, type FeedReaderState } from './feed-readers';
export { keyFields } from './events';
export { hasKeyEnded, determineKeyStatus, keyStatusSchema, programKeysStream } from './state';
export type { KeyScope } from './events';
export type { KeysState, KeyStatus, ProgramKey } from './state';
