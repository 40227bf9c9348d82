// Runs Caddy and nginx on the loopback address. Neither calls anything outside or writes outside its own folder.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { eventually } from '../support/harness/client';
import { freePort } from '../support/harness/free-port';
import { freshDirectory } from '../support/harness/spawned-server';
import { fileOnPage, installersFile, replaced } from './server-page';

export interface Proxy {
  /** The certificate that it shows, if it speaks HTTPS. */
  readonly certificate?: Buffer;
  /** The port on which it sends plain requests on to HTTPS. */
  readonly plainPort?: number;
  /** @returns all that it has logged */
  stop(): Promise<string>;
}

const isListening = (port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = connect(port, '127.0.0.1', () => resolve(Boolean(socket.destroy())));
    socket.once('error', () => resolve(false));
  });

async function run(folder: string, port: number, command: string, args: readonly string[]): Promise<Proxy> {
  const child = spawn(command, args, { cwd: folder, env: { PATH: `${process.env.PATH}:/usr/sbin`, HOME: folder } });
  const printed: Buffer[] = [];
  for (const output of [child.stdout, child.stderr]) output.on('data', (chunk: Buffer) => printed.push(chunk));
  const ended = once(child, 'close');
  await eventually(async () => child.exitCode !== null || isListening(port), Boolean);
  if (child.exitCode !== null) throw new Error(`${command} did not start: ${printed.join('')}`);
  const stop = async (): Promise<string> => {
    child.kill();
    await ended;
    const files = ['access.log', 'error.log'].map((name) => join(folder, name)).filter(existsSync);
    const logs = [...printed, ...files.map((file) => readFileSync(file))].join('');
    rmSync(folder, { recursive: true, force: true });
    return logs;
  };
  return { stop };
}

/** Runs nginx with these servers. Like Debian's nginx.conf, it logs all requests and errors unless they say otherwise. */
export function runNginx(servers: string, port: number, folder = freshDirectory()): Promise<Proxy> {
  const folders = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((name) => `${name}_temp_path ${name};`);
  const main = 'daemon off; master_process off; pid nginx.pid; error_log error.log; error_log stderr; events {}';
  writeFileSync(join(folder, 'nginx.conf'), `${main} http { access_log access.log; ${folders.join(' ')} ${servers} }`);
  return run(folder, port, 'nginx', ['-p', folder, '-c', 'nginx.conf', '-e', 'stderr']);
}

function makeCertificate(folder: string): Buffer {
  const key = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-keyout', 'privkey.pem'];
  const name = ['-subj', '/CN=localhost', '-addext', 'subjectAltName=DNS:localhost'];
  execFileSync('openssl', ['req', '-x509', ...key, ...name, '-out', 'fullchain.pem'], { cwd: folder, stdio: 'pipe' });
  return readFileSync(join(folder, 'fullchain.pem'));
}

/** Starts a proxy of the manual at https://localhost:`port`, in front of the server at `serverPort`. */
export type StartProxy = (port: number, serverPort: number) => Promise<Proxy>;

/** The test's own certificate replaces all others. HTTP/3 is off, since `freePort` keeps the UDP port. */
const localOnly = [
  'admin off',
  'auto_https off',
  'ocsp_stapling off',
  'skip_install_trust',
  'servers {\n protocols h1 h2\n}',
];

export const startCaddy: StartProxy = async (port, serverPort) => {
  const folder = freshDirectory();
  const certificate = makeCertificate(folder);
  const file = replaced(installersFile('Caddyfile'), {
    'jointly.example.org': `localhost:${port}`,
    'admin off': localOnly.join('\n'),
    'reverse_proxy 127.0.0.1:4000': `reverse_proxy 127.0.0.1:${serverPort}\n bind 127.0.0.1\n tls fullchain.pem privkey.pem`,
  });
  writeFileSync(join(folder, 'Caddyfile'), file);
  return { ...(await run(folder, port, 'caddy', ['run', '--config', 'Caddyfile'])), certificate };
};

export const startNginx: StartProxy = async (port, serverPort) => {
  const folder = freshDirectory();
  const certificate = makeCertificate(folder);
  const plainPort = await freePort();
  mkdirSync(join(folder, '.well-known/acme-challenge'), { recursive: true });
  writeFileSync(join(folder, '.well-known/acme-challenge/token'), 'proof');
  const servers = replaced(fileOnPage('/etc/nginx/conf.d/jointly.conf'), {
    'listen [::]': '# listen [::]',
    'listen 80 ': `listen 127.0.0.1:${plainPort} `,
    'listen 443 ': `listen 127.0.0.1:${port} `,
    '127.0.0.1:4000;': `127.0.0.1:${serverPort};`,
    '/etc/letsencrypt/live/jointly': folder,
    '/var/log/nginx': folder,
    '/var/www/html': folder,
  });
  return { ...(await runNginx(servers, port, folder)), certificate, plainPort };
};
