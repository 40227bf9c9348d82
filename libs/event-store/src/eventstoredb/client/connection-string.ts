import { orThrow, withEncodedLogin } from '@jointly/kernel/without-schemas';
import { InvalidEventStoreUrl } from '../errors';

// Checks and parses the address of an EventStoreDB server, such as esdb://user:password@host:2113?tlsCAFile=ca.crt.

const numericOptions = [
  'maxDiscoverAttempts',
  'discoveryInterval',
  'gossipTimeout',
  'keepAliveTimeout',
  'defaultDeadline',
];
const allowedOptions = new Set([
  'tls',
  'tlsCAFile',
  'connectionName',
  'keepAliveInterval',
  'nodePreference',
  ...numericOptions,
]);

const defaultGossipTimeoutSeconds = 5;

/**
 * The options that we refuse, each with its message. They would lose data, or the client would silently ignore them.
 */
const refusedOptions: Readonly<Record<string, string>> = {
  tlsVerifyCert: 'the client does not honour tlsVerifyCert; name the certificate authority with tlsCAFile',
  throwOnAppendFailure: 'throwOnAppendFailure hides what happened to an append; leave it out',
  userCertFile: 'user certificates are not supported; give a user and a password',
  userKeyFile: 'user certificates are not supported; give a user and a password',
};

/**
 * Returns the connection string in a form that the client reads as it was meant. The client's own parser is lenient: it
 * reads `admin:p@ss@host` as a host named `ss@host`, and ignores the credentials where TLS is off. KurrentDB is the
 * new name of EventStoreDB, so its addresses are accepted too.
 * @throws InvalidEventStoreUrl
 */
export function checkConnectionString(connectionString: string): string {
  const url = withEncodedLogin(connectionString);
  // Splits the URL at its "://".
  const [, scheme, rest] = /^([^:]*):\/\/(.*)$/s.exec(url) ?? [];
  if (scheme === undefined || rest === undefined) fail('it has to look like esdb://host:2113');
  if (!/^(esdb|kurrentdb)(\+discover)?$/.test(scheme))
    fail('it has to begin with esdb://, esdb+discover://, kurrentdb:// or kurrentdb+discover://');
  const [authority = '', query = '', ...furtherQueries] = rest.split('?');
  if (furtherQueries.length > 0) fail('it has two question marks; percent-encode the user and the password');
  const { hosts, hasCredentials } = checkCredentials(authority.replace(/\/$/, ''));
  checkHosts(hosts);
  checkOptionValues(readOptions(query), { hasCredentials });
  return url;
}

/** Where the nodes of a database are. */
export interface Address {
  /** Each is `name` or `name:port`. */
  readonly hosts: readonly string[];
  /** Whether the hosts are asked which node leads. */
  readonly isCluster: boolean;
  /** The milliseconds within which a node must say which node leads. */
  readonly gossipTimeout: number;
  /** The client's connection string for one node, with the same credentials and options. */
  urlOf(host: string): string;
}

/** Parses a connection string that `checkConnectionString` has returned. */
export function readAddress(url: string): Address {
  // The parts are the scheme, "user:password@" or nothing, the hosts, and the rest with the options.
  const match = /^(.*?):\/\/([^@]*@|)([^/?]*)(.*)$/s.exec(url);
  const [, scheme = '', login = '', hostList = '', rest = ''] = orThrow(match, 'the parts of the connection string');
  const hosts = hostList.split(',');
  const gossipTimeoutSeconds = /[?&]gossipTimeout=(\d+)/.exec(rest)?.[1] ?? defaultGossipTimeoutSeconds;
  return {
    hosts,
    isCluster: hosts.length > 1 || scheme.endsWith('+discover'),
    gossipTimeout: 1_000 * Number(gossipTimeoutSeconds),
    urlOf: (host) => `esdb://${login}${host}${rest}`,
  };
}

function fail(why: string): never {
  throw new InvalidEventStoreUrl(why);
}

/**
 * Splits the credentials from the hosts, and checks that they consist of a user and a password.
 * @param authority the hosts, with or without "user:password@" before them
 */
function checkCredentials(authority: string): { hosts: string; hasCredentials: boolean } {
  const [login = '', hosts] = authority.split('@');
  if (hosts === undefined) return { hosts: authority, hasCredentials: false };
  if (!/^[^:]+:[^:]+$/.test(login)) fail('give both a user and a password, as user:password@');
  return { hosts, hasCredentials: true };
}

function checkHosts(hosts: string): void {
  if (hosts.includes('[')) fail('the client takes no IPv6 address; give a name');
  for (const host of hosts.split(','))
    if (!/^[A-Za-z0-9._-]+(:\d{1,5})?$/.test(host)) fail('each host has to look like name or name:port');
}

/** Reads the options behind the question mark. Each must be allowed and have a value. */
function readOptions(query: string): ReadonlyMap<string, string> {
  // If a password contains a question mark, a part of it ends up in `query`. The messages below must not quote it.
  if (query.includes('@')) fail('an @ stands behind the ?; percent-encode user and password');
  const pairs = query === '' ? [] : query.split('&');
  const options = new Map(pairs.map((pair) => pair.split('=', 2) as [string, string]));
  for (const [key, value] of options) {
    if (refusedOptions[key]) fail(refusedOptions[key]);
    if (!allowedOptions.has(key)) {
      // A key without a value may be the rest of a password, so it is not quoted.
      const subject = value ? `"${key}"` : 'what follows the ?';
      fail(`${subject} is no option; there are ${[...allowedOptions].sort().join(', ')}`);
    }
    if (!value) fail(`${key} has no value`);
    if (numericOptions.includes(key) && !/^\d+$/.test(value)) fail(`${key} has to be a whole number`);
  }
  return options;
}

function checkOptionValues(
  options: ReadonlyMap<string, string>,
  { hasCredentials }: { hasCredentials: boolean },
): void {
  const tls = options.get('tls') ?? 'true';
  if (tls !== 'true' && tls !== 'false') fail('tls is true or false');
  if (tls === 'false' && hasCredentials)
    fail('credentials would be dropped without TLS; leave them out, or leave out tls=false');
  if (tls === 'true' && !hasCredentials)
    fail('a server with TLS asks who you are; give user:password@ before the host');
  if ((options.get('nodePreference') ?? 'leader') !== 'leader')
    fail('the log is read where it is written; nodePreference is leader');
  if (Number(options.get('gossipTimeout') ?? defaultGossipTimeoutSeconds) > 60) fail('gossipTimeout is in seconds');
  const keepAlive = Number(options.get('keepAliveInterval') ?? 10_000);
  if (!(keepAlive >= 10_000 || keepAlive === -1)) fail('keepAliveInterval is at least 10000 (ms), or -1 for none');
}
