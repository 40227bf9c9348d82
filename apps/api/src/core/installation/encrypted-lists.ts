import { unwrap, wrap, type SharedFiles } from '@jointly/privacy';
import type { Installation } from '@jointly/installation';

/**
 * Stores lists that must not be in the permanent event log, such as requests to join and the devices that get
 * notifications. Each list is one encrypted file, which all servers of an installation share.
 */
export class EncryptedLists<Entry> {
  private readonly files: SharedFiles;

  constructor(private readonly installation: Installation) {
    this.files = installation.filesOf('sign-in');
  }

  async read(name: string): Promise<Entry[]> {
    return this.decrypt(name, await this.files.read(name));
  }

  /**
   * Replaces a list with the result of `change`.
   * @param change is called again with the newer list if another server has changed the file meanwhile
   * @returns the list just before the change
   */
  async change(name: string, change: (before: Entry[]) => Entry[]): Promise<Entry[]> {
    let before: Entry[] = [];
    await this.files.change(name, (bytes) => {
      before = this.decrypt(name, bytes);
      return wrap(this.installation.keys.secrets.session, Buffer.from(JSON.stringify(change(before))), name);
    });
    return before;
  }

  /** A damaged file counts as empty. Otherwise the people in it could never sign in again. */
  private decrypt(name: string, bytes: Buffer | undefined): Entry[] {
    if (!bytes) return [];
    try {
      return JSON.parse(unwrap(this.installation.keys.secrets.session, bytes, name).toString()) as Entry[];
    } catch {
      return [];
    }
  }
}
