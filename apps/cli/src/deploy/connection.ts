// Runs a script of scripts/server as root on a server, with the system's `ssh`. Each run takes one connection, since
// people without a key type their password for each.
import { execFileSync, spawn } from 'node:child_process';
import { lookup } from 'node:dns/promises';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { attempt } from 'es-toolkit';
import type { Bytes } from '@jointly/backup';
import { Failure } from '@jointly/terminal';
import { readUnseen } from '../backup/ask-secret';
import { explainSshFailure, missingSsh, missingSudo, sshFailed } from './failures';

export interface Login {
  /** Such as root@203.0.113.7, or a name from the user's ~/.ssh/config. */
  readonly server: string;
  readonly port?: string;
  readonly identity?: string;
}

export interface Ending {
  readonly status: number;
  /** What was written to standard error. */
  readonly errors: string;
}

type Reader = (output: Readable) => Promise<unknown>;

/** Quotes a text, so that the server's shell takes it as one argument. */
export const quote = (word: string): string => `'${word.replaceAll("'", `'"'"'`)}'`;

/** A connection that has been silent for a minute counts as broken. */
const sshSettings = ['ConnectTimeout=20', 'ServerAliveInterval=15', 'ServerAliveCountMax=4', 'LogLevel=ERROR'];

export class Connection {
  private sudo = '';
  private passwordLine = '';

  private constructor(private readonly login: Login) {}

  /** Finds out how the user becomes root, and asks for the password of `sudo` if it needs one. @throws Failure */
  static async open(login: Login): Promise<Connection> {
    const connection = new Connection(login);
    if (!login.server.startsWith('root@')) await connection.becomeRoot();
    return connection;
  }

  /**
   * Runs a line of shell as root.
   * @param input its standard input, which is the only safe place for a secret
   * @throws Failure if the connection fails
   */
  runAsRoot(script: string, input: Bytes, read: Reader): Promise<Ending> {
    const { passwordLine } = this;
    async function* afterPassword(): Bytes {
      yield Buffer.from(passwordLine);
      yield* input;
    }
    return this.run(`${this.sudo} sh -c ${quote(script)}`, afterPassword(), read);
  }

  /** The IPv4 addresses at which `ssh` reaches the server. A rented server often does not know its public one. */
  async findAddresses(): Promise<string[]> {
    const [, settings] = attempt(() => execFileSync('ssh', ['-G', ...this.listArguments()], { stdio: 'pipe' }));
    const [, host] = /^hostname (\S+)/m.exec(String(settings)) ?? [];
    const found = host ? await lookup(host, { all: true, family: 4 }).catch(() => []) : [];
    return found.map(({ address }) => address);
  }

  private async becomeRoot(): Promise<void> {
    // The probe exits with 10 if the user is root, 11 if there is no sudo, and 0 if sudo needs no password. With -k,
    // sudo ignores a password that was typed a moment ago, and which it would forget during the work.
    const probe = 'id -u | grep -qx 0 && exit 10; command -v sudo || exit 11; sudo -k -n true';
    const { status } = await this.run(`sh -c ${quote(probe)}`, [], text);
    if (status === 10) return;
    if (status === 11) throw new Failure(missingSudo(this.login.server));
    if (status === 0) this.sudo = 'sudo -n';
    else await this.askForPassword();
  }

  private async askForPassword(): Promise<void> {
    if (!process.stdin.isTTY) throw new Failure(missingSudo(this.login.server));
    const [password] = (await readUnseen(`password of ${this.login.server} for sudo`)).split('\n');
    this.sudo = "env LC_ALL=C sudo -k -S -p ''";
    this.passwordLine = `${password}\n`;
    // The password is tried alone, since sudo would take the next lines of the input for further tries.
    const { status, errors } = await this.run(`${this.sudo} true`, [Buffer.from(this.passwordLine)], text);
    if (status === 0) return;
    throw new Failure(
      /incorrect|authentication failed/i.test(errors)
        ? 'sudo did not accept the password. Run this command again. Nothing was changed.'
        : missingSudo(this.login.server),
    );
  }

  private listArguments(): string[] {
    const { server, port, identity } = this.login;
    const settings = sshSettings.flatMap((setting) => ['-o', setting]);
    return [...settings, ...(port ? ['-p', port] : []), ...(identity ? ['-i', identity] : []), '--', server];
  }

  private async run(command: string, input: Bytes | Uint8Array[], read: Reader): Promise<Ending> {
    // A terminal on the server would change binary data, so -T turns it off. ssh still asks for passwords on this
    // computer's terminal.
    const ssh = spawn('ssh', ['-T', ...this.listArguments(), command]);
    const ended = new Promise<number>((resolve, reject) => {
      ssh.once('error', () => reject(new Failure(missingSsh)));
      ssh.once('close', (status) => resolve(status ?? sshFailed));
    });
    // The server may stop reading, as after a refusal. Its status then says why.
    const sending = pipeline(Readable.from(input), ssh.stdin).catch(() => undefined);
    const reading = read(ssh.stdout).then(
      () => undefined,
      (error: Error) => error,
    );
    const [status, errors, readError] = await Promise.all([ended, text(ssh.stderr), reading, sending]);
    if (readError instanceof Failure) throw readError;
    if (status === sshFailed) throw new Failure(explainSshFailure(this.login.server, errors));
    if (readError && status === 0) throw readError;
    return { status, errors };
  }
}
