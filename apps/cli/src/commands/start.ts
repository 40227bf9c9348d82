import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { Command } from 'commander';

const server = join(__dirname, '../../../api/src/main.js');
/** The options of Node.js that `npm start` has in a checkout. */
const memory = ['--max-old-space-size=768', '--max-semi-space-size=32'];

/** `jointly start` runs the server in a process of its own, which needs these options. */
export const startCommand = (): Command =>
  new Command('start')
    .description('start the server; environment variables, listed in docs/operations.md, are its settings')
    .action(() => {
      const child = spawn(process.execPath, [...memory, server], {
        // The server stops when the channel `ipc` closes, which happens even if this process is killed.
        stdio: ['inherit', 'inherit', 'inherit', 'ipc'],
      });
      process.on('SIGTERM', () => child.kill());
      // Ctrl+C reaches both processes; this one waits until the server has stopped.
      process.on('SIGINT', () => undefined);
      child.once('exit', (code) => process.exit(code ?? 1));
    });
