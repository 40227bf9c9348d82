// Reads arguments of commands.
import { existsSync, readFileSync } from 'node:fs';
import { InvalidCheckpoint, InvalidNoteKey, InvalidProof, UntrustedNote } from '@jointly/audit';
import { Failure } from '@jointly/terminal';

/** An argument that is either the text itself or the path of a file with the text. */
export const readTextOrFile = (argument: string): string =>
  existsSync(argument) ? readFileSync(argument, 'utf8') : argument;

/** Reads something that the user passed, and turns an error into a sentence for the user. @throws Failure */
export function readArgument<Read>(read: () => Read): Read {
  try {
    return read();
  } catch (error) {
    const expectedErrors = [InvalidCheckpoint, InvalidNoteKey, InvalidProof, UntrustedNote];
    throw expectedErrors.some((kind) => error instanceof kind) ? new Failure((error as Error).message) : error;
  }
}
