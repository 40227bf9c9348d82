// A played purchase as a log, for specs outside this library.
export { checkpointed, checkpointOf, entriesOf, exported, key, purchase, verified } from './story-log';
