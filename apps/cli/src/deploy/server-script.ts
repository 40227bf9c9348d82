// Sends the folder scripts/server and further files to a server, and runs one of the scripts there.
import { createReadStream, readdirSync, statSync } from 'node:fs';
import { join, sep } from 'node:path';
import type { Readable } from 'node:stream';
import { sumBy } from 'es-toolkit';
import { writeTar, type Bytes, type Entry } from '@jointly/backup';
import { terminalProgress } from '@jointly/terminal';
import { quote, type Connection, type Ending } from './connection';

/** The folder with package.json. */
export const projectRoot = join(__dirname, '../../../../..');
const scriptFolder = join(projectRoot, 'scripts/server');

export interface ScriptRun {
  readonly script: 'install.sh' | 'send-backups.sh';
  readonly args: readonly string[];
  /** The script finds these in its working directory. */
  readonly files?: readonly Entry[];
  /** The script reads it from standard input. */
  readonly secret?: string | undefined;
  read(output: Readable): Promise<unknown>;
}

export function fileEntry(name: string, path: string): Entry {
  async function* read(): Bytes {
    yield* createReadStream(path);
  }
  return { name, size: statSync(path).size, content: read() };
}

/** The script that is run comes last, so that it is missing if the transfer breaks off between two files. */
function listScripts(script: string): Entry[] {
  const names = readdirSync(scriptFolder, { recursive: true, encoding: 'utf8' });
  const others = names.filter((name) => name !== script && statSync(join(scriptFolder, name)).isFile());
  return [...others, script].map((name) => fileEntry(name.replaceAll(sep, '/'), join(scriptFolder, name)));
}

export function runScript(
  connection: Connection,
  { script, args, files = [], secret, read }: ScriptRun,
): Promise<Ending> {
  // /run is in memory, so the scripts alone can be sent to a server whose disk is full.
  const parent = files.length > 0 ? '/var/tmp' : '/run';
  // The server's standard input has the secret in its first line, and then a tar archive with all files.
  const lines = [
    'read -r secret',
    `folder=$(mktemp -d ${parent}/jointly-install.XXXXXX)`,
    'trap "cd / && rm -rf $folder" EXIT',
    'cd "$folder"',
    'tar --extract --no-same-owner --touch --file -',
    `echo "$secret" | bash ${script} ${args.map(quote).join(' ')}`,
  ];
  async function* send(): Bytes {
    yield Buffer.from(`${secret ?? ''}\n`);
    const tar = writeTar([...files, ...listScripts(script)]);
    yield* files.length > 0 ? withProgressBar(tar, files) : tar;
  }
  return connection.runAsRoot(lines.join(' && '), send(), read);
}

async function* withProgressBar(bytes: Bytes, files: readonly Entry[]): Bytes {
  const progress = terminalProgress();
  let sent = 0;
  progress.begin(
    'Copying',
    sumBy(files, ({ size }) => size),
  );
  try {
    for await (const chunk of bytes) {
      sent += chunk.length;
      progress.at(sent);
      yield chunk;
    }
  } finally {
    progress.end();
  }
}
