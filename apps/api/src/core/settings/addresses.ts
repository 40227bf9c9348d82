// Checks the addresses in settings. Each `faultOf…` returns what is wrong, or false if the address is valid. No message
// repeats the address, which may contain a password.
import { attempt } from 'es-toolkit';
import { checkConnectionString, InvalidEventStoreUrl } from '@jointly/event-store';
import { embeddedLog } from '@jointly/installation';
import { withEncodedLogin } from '@jointly/kernel';

/** The address, if what is sent to it is encrypted or stays on this machine. */
function safeUrl(address: string): URL | undefined {
  if (!URL.canParse(address)) return undefined;
  const url = new URL(address);
  const isLocal = url.protocol === 'http:' && ['localhost', '127.0.0.1'].includes(url.hostname);
  return url.protocol === 'https:' || isLocal ? url : undefined;
}

export const faultOfHttps = (address: string) => !safeUrl(address) && 'it must be an https address';

export function faultOfHttpsWithoutLogin(address: string) {
  const { username, password } = safeUrl(address) ?? {};
  return username || password ? 'it must be an https address without a user or a password' : faultOfHttps(address);
}

export function faultOfOrigin(address: string) {
  const isOrigin = /^https?:\/\/[\w.:-]+\/?$/i.test(address) && URL.canParse(address);
  return !isOrigin && 'it must be an address without a path, beginning with https://';
}

/**
 * Whether a setting is meant as an address, even a mistyped one: it contains "://", begins with "http:" or "https:", or
 * has the form "user:password@host/". If it were taken for a directory, its password would end up in a path.
 */
const looksLikeAddress = (place: string): boolean => /:\/\/|^https?:|^[^/:]+:.+@[\w-]+\.[\w.:-]+\//i.test(place);

export const faultOfDirectory = (place: string) => looksLikeAddress(place) && 'it must name a directory';

export function faultOfDirectoryOrBucket(place: string) {
  if (!looksLikeAddress(place)) return false;
  const url = /^https?:/.test(place) ? safeUrl(withEncodedLogin(place, { hasPath: true })) : undefined;
  const isBucket = url?.username && url.password && /^\/[^/]/.test(url.pathname);
  return !isBucket && 'it must be a directory, or https://<key id>:<secret>@<host>/<bucket>';
}

export function faultOfEventStore(address: string) {
  if (address === embeddedLog) return false;
  if (!/^(esdb|kurrentdb)(\+discover)?:\/\//.test(address))
    return 'it must be sqlite: or begin with esdb:// or kurrentdb://';
  const [fault] = attempt(() => checkConnectionString(address));
  return fault instanceof InvalidEventStoreUrl && fault.why;
}
