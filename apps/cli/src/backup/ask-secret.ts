// The secret is never an argument, since those are seen by other users and kept in the shell's history.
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

/** @throws BackupFailed, Failure */
export async function askSecret({ secretFile }: SecretOptions): Promise<string> {
  if (secretFile === undefined) {
    const readFromInput = process.stdin.isTTY ? prompt : piped;
    return readSecret(process.env['JOINTLY_BACKUP_SECRET'] ?? (await readFromInput()));
  }
  if (extractBackupSecret(secretFile))
    throw new Failure('--secret-file names a file. Without it, the command asks for the secret.');
  return readSecret(readFileSync(secretFile, 'utf8'));
}

const piped = (): Promise<string> => text(process.stdin);

/** Reads all that is pasted, so that no line of it reaches the shell. Without `output`, nothing is shown. */
function prompt(): Promise<string> {
  const terminal = createInterface({ input: process.stdin, terminal: true });
  process.stderr.write('Paste the secret and press Enter. It is not shown: ');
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
