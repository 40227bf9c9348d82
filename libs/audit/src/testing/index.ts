// A played purchase as a log, for specs outside this library.
export { checkpointed, checkpointOf, entriesOf, purchase } from './story-log';
