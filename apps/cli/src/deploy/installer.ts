// Runs scripts/server/install.sh on the server, and prints its output. Lines such as "fact: domain=example.org" are
// meant for this program, so they are collected instead of being printed.
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { Failure } from '@jointly/terminal';
import type { Connection } from './connection';
import { explainTransferFailure } from './failures';
import { runScript, type ScriptRun } from './server-script';

/** The installer has stopped, and has said why. */
export class InstallerStopped extends Error {}

/** What the installer's check has found out about the server. */
export interface Facts {
  domain?: string;
  /** The public key for backups. It is empty if the server has none yet. */
  backupKey?: string;
}

/** @throws InstallerStopped, Failure */
export async function runInstaller(connection: Connection, run: Omit<ScriptRun, 'script' | 'read'>): Promise<Facts> {
  const facts: Record<string, string> = {};
  async function read(output: Readable): Promise<void> {
    for await (const line of createInterface({ input: output })) {
      const [, name, value = ''] = /^fact: (\w+)=(.*)$/.exec(line) ?? [];
      if (name) facts[name] = value;
      else console.log(line);
    }
  }
  const { status, errors } = await runScript(connection, { ...run, script: 'install.sh', read });
  // A check that succeeds always reports the domain. Without it, the server has not run the installer at all.
  if (status === 0 && (facts['domain'] || !run.args.includes('--check'))) return facts;
  if (status === 0) throw new Failure(explainTransferFailure(errors));
  throw facts['stopped'] ? new InstallerStopped() : new Failure(explainTransferFailure(errors));
}
