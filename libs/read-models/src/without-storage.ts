// The part of this library that needs no database, so that the offline verifier can use it in a browser.
export { writeSentence } from './history/sentences';
