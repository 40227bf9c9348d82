// Finds the running server, and asks it what only the holder of its keys may ask.
import { statSync } from 'node:fs';
import { join } from 'node:path';
import {
  commandLineAudience,
  commandLinePath,
  findRunningServer,
  type CommandLineAnswers,
} from '@jointly/installation';
import { openLocalIssuer, type LocalIssuer } from '@jointly/privacy';
import { Failure } from '@jointly/terminal';
import { listeningAt, requireInstallation } from './options';

/** The values of `serverUrl` and `dataDirectory`. */
export interface ServerOptions {
  readonly url?: string;
  readonly dataDir: string;
}

export interface ReachedServer {
  /** Where requests go. */
  readonly url: string;
  /** What links for people begin with. */
  readonly publicUrl: string;
  readonly issuer: LocalIssuer;
}

/**
 * Finds the addresses of the server, and opens the issuer that signs tokens for it. For links, the public address of
 * the running server is preferred to JOINTLY_PUBLIC_URL, since the server accepts forms only from that address.
 */
export async function reachServer({ url: givenUrl, dataDir }: ServerOptions): Promise<ReachedServer> {
  requireKeys(dataDir);
  const running = await findRunningServer(dataDir);
  const url = givenUrl ?? running?.localUrl ?? listeningAt(process.env);
  const publicUrl = running?.publicUrl ?? process.env['JOINTLY_PUBLIC_URL'] ?? url;
  return { url: withoutSlash(url), publicUrl: withoutSlash(publicUrl), issuer: await openLocalIssuer(dataDir) };
}

const withoutSlash = (address: string): string => address.replace(/\/$/, '');

/**
 * Fails unless the directory has a server's keys for tokens. Otherwise `openLocalIssuer` would create new keys there,
 * which no server accepts.
 */
function requireKeys(dataDir: string): void {
  requireInstallation(dataDir);
  if (statSync(join(dataDir, 'auth'), { throwIfNoEntry: false })) return;
  throw new Failure(`No server has run on ${dataDir}. Start the server once, or set --data-dir to its data directory.`);
}

export function warnOfLocalLinks({ publicUrl }: ReachedServer): void {
  if (!/^http:\/\/(127\.|localhost\b|\[::1\])/.test(publicUrl)) return;
  console.error(
    'Links with this address work only on this machine. For other devices, start the server with JOINTLY_PUBLIC_URL.',
  );
}

const minuteInSeconds = 60;

/** Posts the input to one of the server's routes for the command line, and returns the answer. @throws Failure */
export async function askServer<Name extends keyof CommandLineAnswers>(
  { url, issuer }: ReachedServer,
  name: Name,
  input: object = {},
  signal: AbortSignal | null = null,
): Promise<CommandLineAnswers[Name]> {
  const token = await issuer.mint('command-line', minuteInSeconds, commandLineAudience);
  const response = await fetch(`${url}${commandLinePath}/${name}`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', authorization: `Bearer ${token}` },
    body: JSON.stringify(input),
    signal,
  }).catch(({ cause, message }: Error & { cause?: { code?: string } }) => {
    throw new Failure(
      `${url} can't be reached (${cause?.code ?? message}). Is the server running there? If you have just started it, try again in a minute.`,
    );
  });
  const answer: unknown = await response.json().catch(() => undefined);
  if (response.status === 201 && answer) return answer as CommandLineAnswers[Name];
  throw new Failure(explainRefusal(url, response.status, answer as Refused | undefined));
}

interface Refused {
  readonly errors?: readonly { readonly message: string }[];
}

function explainRefusal(url: string, status: number, answer: Refused | undefined): string {
  if (status === 401) return `${url} does not take the token. Set --data-dir to the data directory of that server.`;
  const message = status === 409 || status >= 500 ? answer?.errors?.[0]?.message : undefined;
  return (
    message ??
    `${url} gave no answer that can be read (HTTP status ${status}). Check the address, and restart the server if you have just upgraded it.`
  );
}
