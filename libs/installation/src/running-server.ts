// A running server writes its addresses to a note, server.json, in its data directory. With the note, the command-line
// program finds the server without knowing the server's settings.
import { readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';

export interface ServerAddresses {
  /** Where commands on this machine reach the server, such as http://127.0.0.1:4000. */
  readonly localUrl: string;
  /** Its JOINTLY_PUBLIC_URL, if it has one. */
  readonly publicUrl?: string | undefined;
  /** A digest of the settings that the server started with. It shows whether they were changed since. */
  readonly settingsDigest?: string | undefined;
}

interface Note extends ServerAddresses {
  /** The inode of the data directory. A copied directory has another inode, so its copy of the note is ignored. */
  readonly directory: string;
}

const notePath = (dataDir: string): string => join(dataDir, 'server.json');

const readInode = (dataDir: string): string => String(statSync(dataDir, { bigint: true }).ino);

/** Writes the note, and returns the function that removes it again. @throws the errors of the file system */
export function noteRunningServer(dataDir: string, addresses: ServerAddresses): () => void {
  const note: Note = { ...addresses, directory: readInode(dataDir) };
  writeFileSync(notePath(dataDir), JSON.stringify(note), { mode: 0o600 });
  return () => {
    try {
      rmSync(notePath(dataDir));
    } catch {
      // A note that stays does no harm, since its address is tried before it is believed.
    }
  };
}

/**
 * The addresses of the server that runs on this data directory. Undefined if none runs, if it does not listen yet, or
 * if this user may not read the directory. It writes nothing.
 */
export async function findRunningServer(dataDir: string): Promise<ServerAddresses | undefined> {
  const note = readNote(dataDir);
  // A server that was killed has left its note behind.
  if (!note || !(await isListening(new URL(note.localUrl)))) return undefined;
  return { localUrl: note.localUrl, publicUrl: note.publicUrl, settingsDigest: note.settingsDigest };
}

function readNote(dataDir: string): Note | undefined {
  try {
    const note = JSON.parse(readFileSync(notePath(dataDir), 'utf8')) as Note;
    return note.directory === readInode(dataDir) && URL.canParse(note.localUrl) ? note : undefined;
  } catch {
    return undefined;
  }
}

/** Whether something accepts connections at the address. That is so even while a server is too busy to answer. */
function isListening({ hostname, port }: URL): Promise<boolean> {
  // A URL has an IPv6 address in square brackets, which `connect` does not take.
  const host = hostname.replace(/^\[|\]$/g, '');
  const socket = connect({ host, port: Number(port || 80), timeout: 2_000 });
  return new Promise<boolean>((resolve) => {
    socket.once('connect', () => resolve(true));
    socket.once('timeout', () => resolve(false));
    socket.once('error', () => resolve(false));
  }).finally(() => socket.destroy());
}
