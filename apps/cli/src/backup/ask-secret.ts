// Reads the secret that opens backups. It is never an argument of the command, since other users can see arguments, and
// the shell keeps them in its history.
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { readSecret, extractBackupSecret } from '@jointly/backup';
import { Failure } from '@jointly/terminal';

export interface SecretOptions {
  readonly secretFile?: string;
}

/** Pasted lines follow each other faster than this. */
const pasteMs = 300;

/**
 * Returns the secret from the given file, or else from JOINTLY_BACKUP_SECRET, or else from standard input.
 * @throws BackupFailed, Failure
 */
export async function askSecret({ secretFile }: SecretOptions): Promise<string> {
  if (secretFile === undefined) return readSecret(process.env['JOINTLY_BACKUP_SECRET'] ?? (await readUnseen('secret')));
  // The user has passed the secret itself in place of a file's name.
  if (extractBackupSecret(secretFile))
    throw new Failure('--secret-file names a file. Without it, the command asks for the secret.');
  return readSecret(readFileSync(secretFile, 'utf8'));
}

/** Reads standard input. `what` is the word with which a terminal asks for it. */
export const readUnseen = (what: string): Promise<string> => (process.stdin.isTTY ? prompt(what) : text(process.stdin));

/**
 * Asks for the secret in the terminal. It reads all pasted lines, so that none of them reaches the shell. The interface
 * has no `output`, so the secret is not echoed.
 */
function prompt(what: string): Promise<string> {
  const terminal = createInterface({ input: process.stdin, terminal: true });
  process.stderr.write(`Paste the ${what} and press Enter. It is not shown: `);
  let pasted = '';
  let timer: NodeJS.Timeout | undefined;
  terminal.on('SIGINT', () => process.exit(1));
  terminal.on('line', (line) => {
    pasted += `${line}\n`;
    clearTimeout(timer);
    // If the last line of a paste has no line break, Enter is still to come.
    timer = setTimeout(() => terminal.line === '' && terminal.close(), pasteMs);
  });
  return new Promise((resolve) =>
    terminal.once('close', () => {
      process.stderr.write('\n');
      resolve(pasted + terminal.line);
    }),
  );
}
