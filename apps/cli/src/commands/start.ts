import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { Command } from 'commander';

const serverScript = join(__dirname, '../../../api/src/main.js');
/**
 * The options of Node.js that `npm start` has in a checkout. Without the last one, a rush makes V8 expect that the
 * objects of requests live long. It then creates them in the old heap, where they keep all that a request has read.
 */
const memoryOptions = ['--max-old-space-size=768', '--max-semi-space-size=32', '--no-allocation-site-pretenuring'];

/** `jointly start` runs the server in a new Node.js, since the options for memory can be set only at the start. */
export const startCommand = (): Command =>
  new Command('start')
    .description('start the server; environment variables, listed in docs/operations.md, are its settings')
    .action(() => {
      // Windows can't replace a process.
      if (process.execve && process.platform !== 'win32')
        process.execve(process.execPath, [process.execPath, ...memoryOptions, serverScript], process.env);
      else startAsChild();
    });

function startAsChild(): void {
  const child = spawn(process.execPath, [...memoryOptions, serverScript], {
    // The server stops when the channel `ipc` closes, which happens even if this process is killed.
    stdio: ['inherit', 'inherit', 'inherit', 'ipc'],
  });
  process.on('SIGTERM', () => child.kill());
  // Ctrl+C reaches both processes; this one waits until the server has stopped.
  process.on('SIGINT', () => undefined);
  child.once('exit', (code) => process.exit(code ?? 1));
}
