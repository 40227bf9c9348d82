// A played purchase as a log, for specs outside this library.
export { entriesOf, purchase } from './story-log';
