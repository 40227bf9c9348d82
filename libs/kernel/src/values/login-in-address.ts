// Reads the user and the password in the address of a server, whether or not they are percent-encoded. Operators
// type such addresses into the settings, and `new URL` would misread a password with a character such as "#" or "/".
// The "login" is the user with the password, and the "authority" is the login with the hosts.

/** Matches a name or an IPv6 address in brackets, with or without a port. */
const host = String.raw`(?:\[[\da-f:.]+\]|[^\s,:/?#@]+)(?::\d+)?`;

/** Matches the login and the hosts if options follow: "user:pw@a,b" in "user:pw@a,b?name=x@y". */
const beforeOptions = new RegExp(String.raw`^(?:[^/?#]*@)?${host}(?:,${host})*(?=(?:/[^?#@]*)?\?[\w.-]+=)`, 'i');

/**
 * Matches an encoded login and its host if a path follows: "user:pw@example.org" in "user:pw@example.org/x@y". The host
 * must be localhost, or have a dot or a port, so that it can hardly be a piece of a password.
 */
const beforePath = /^[^:/?#@]+:[^:/?#@]+@(?:localhost|[\w-]+(?:\.[\w-]+)+|[\w.-]+:\d+)(?=\/)/i;

/**
 * The address with its user and password percent-encoded. The user ends at the first colon, and the password at the
 * last @ before the host. An address that is encoded already keeps its meaning.
 * @param hasPath whether addresses of this kind have a path, as that of a bucket does
 */
export function withEncodedLogin(address: string, { hasPath = false } = {}): string {
  // The scheme is taken with its slashes, as "esdb://". It is empty if the address has none.
  const [, scheme = '', rest = ''] = /^([a-z+]+:\/*|)(.*)$/is.exec(address.trim()) ?? [];
  const loginEnd = findAuthority(rest, { hasPath }).lastIndexOf('@');
  if (scheme === '' || loginEnd < 0) return scheme + rest;
  const [user = '', ...passwordParts] = rest.slice(0, loginEnd).split(':');
  const loginParts = passwordParts.length > 0 ? [user, passwordParts.join(':')] : [user];
  const encodedLogin = loginParts.map((part) => encodeURIComponent(decodeIfEncoded(part))).join(':');
  return scheme + encodedLogin + rest.slice(loginEnd);
}

/** Cuts off the options or the path, since an @ in them does not end the login. */
function findAuthority(afterScheme: string, { hasPath }: { hasPath: boolean }): string {
  const matchBeforeOptions = beforeOptions.exec(afterScheme);
  if (matchBeforeOptions) return matchBeforeOptions[0];
  if (!hasPath) return afterScheme;
  const matchBeforePath = beforePath.exec(afterScheme);
  return matchBeforePath ? matchBeforePath[0] : afterScheme;
}

/** Decodes a user or a password. If it has a /, ? or #, or a stray %, it was not encoded and is returned as it is. */
function decodeIfEncoded(part: string): string {
  try {
    return /[/?#]/.test(part) ? part : decodeURIComponent(part);
  } catch {
    return part;
  }
}
