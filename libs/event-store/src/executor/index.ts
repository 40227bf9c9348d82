export { CommandExecutor } from './executor';
export { MalformedCommand, type CommandRequest, type Outcome } from './request';
export { StateCache } from './states/state-cache';
export { resume, type SnapshotReader, type Snapshots, type StoredSnapshot } from './states/snapshots';
