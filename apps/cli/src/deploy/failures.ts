// Says in one message why the server could not be reached or used, and what to do.

/** The exit status by which ssh reports its own failure. */
export const sshFailed = 255;

export const missingSsh =
  'The program ssh is missing on this computer. Install the OpenSSH client. On Windows, it is under Settings, System, Optional features.';

export const missingSudo = (server: string): string =>
  `${server} could not become root with sudo. Sign in as root, as in root@${server.replace(/.*@/, '')}, or allow this user sudo. If sudo needs a password, run this command in a terminal. Nothing was changed.`;

/** What ssh says, and what the person reads instead. */
const remedies: readonly (readonly [RegExp, string])[] = [
  [/Could not resolve/, 'was not found. Check the spelling of its name.'],
  [
    /IDENTIFICATION HAS CHANGED/,
    'is not the machine that it was the last time. If you have replaced or reinstalled it, run `ssh-keygen -R` with its address, and then this command again. Otherwise, somebody may be listening in.',
  ],
  [/Host key verification failed/, 'is new to this computer. Run this command in a terminal, and answer "yes".'],
  [
    /Permission denied|Too many authentication/,
    'did not let you in. Check the user’s name and the password, or name your key with --identity.',
  ],
  [/connect to host/, 'does not answer. Check its address, that it runs, and its port for ssh, which --port sets.'],
];

export function explainSshFailure(server: string, errors: string): string {
  const [, remedy] = remedies.find(([symptom]) => symptom.test(errors)) ?? [];
  if (remedy) return `${server} ${remedy}`;
  const cause = errors.trim() && ` (${lastLine(errors)})`;
  return `The connection to ${server} broke${cause}. Nothing is lost. Run the same command again.`;
}

/** Explains a failure outside of the installer, which explains its own. */
export function explainTransferFailure(errors: string): string {
  if (/No space left|quota exceeded|Wrote only/.test(errors))
    return 'The server’s disk is full. Make room, or order a larger disk. Then run this command again. Nothing was changed.';
  // Some companies let root's key only print the name of another user.
  if (!errors.trim())
    return 'The server ran no command for this user. If its company names another one, such as ubuntu or admin, sign in as that one.';
  return `The server could not do it (${lastLine(errors)}). Mend that, and run this command again.`;
}

const lastLine = (errors: string): string => errors.trim().split('\n').at(-1)?.trim().replace(/\.$/, '') ?? '';
