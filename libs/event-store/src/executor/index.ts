export { CommandExecutor, type ExecutorParts } from './executor';
export { BrokenStream, FoldedStream, type FoldingParts } from './states/folded-stream';
export { Contended, MalformedCommand, UnknownCommand, type CommandRequest, type Outcome } from './request';
export { StateCache } from './states/state-cache';
export { resume, type Resumed, type SnapshotReader, type Snapshots, type StoredSnapshot } from './states/snapshots';
