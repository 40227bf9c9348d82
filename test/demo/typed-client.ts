import { exec } from 'node:child_process';
import { cpSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { freshDirectory } from '../support/harness/spawned-server';

/** Sets up the typed client outside the repository as the manual says, except that it borrows our packages. */
export function copyTypedClient(startPageHtml: string) {
  const folder = freshDirectory();
  cpSync('docs/examples/typed-client', folder, { recursive: true });
  symlinkSync(resolve('node_modules'), join(folder, 'node_modules'), 'junction');
  writeFileSync(join(folder, '.env'), /<pre id="env">([^<]*)/.exec(startPageHtml)![1]!);
  return {
    run: (command: string) => promisify(exec)(command, { cwd: folder }),
    edit(text: string, replacement: string): void {
      const main = join(folder, 'main.ts');
      writeFileSync(main, readFileSync(main, 'utf8').replace(text, replacement));
    },
  };
}
