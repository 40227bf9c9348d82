import { storedFiles } from '@jointly/backup';
import type { AssociationId } from '@jointly/kernel';
import { pushFileName, requestsFileName, sessionsFileName, type FilesOf } from '@jointly/papers';
import type { Keys } from '@jointly/privacy';

/**
 * Erases an association: it destroys its encryption keys, uploaded papers, sealed bids, and the lists of sessions,
 * devices and requests to join. Its events stay in the log, but their personal data can't be read any more. Every step
 * can be repeated, also by several servers.
 */
export class Eraser {
  /** @param place the folder or the bucket that `filesOf` uses */
  constructor(
    private readonly keys: Keys,
    private readonly filesOf: FilesOf,
    private readonly place: string,
  ) {}

  async listFiles(association: AssociationId) {
    const evidence = await this.list(`evidence/${association}`);
    const allBids = await this.list('bids');
    return { evidence, bids: allBids.filter((name) => name.startsWith(`${association}.`)) };
  }

  /** Destroys the keys first. From then on nobody can sign in, and add a file. */
  async erase(association: AssociationId): Promise<void> {
    // A subject is a person or a firm with a key of its own.
    const subjects = this.keys.store.destroyAll(association);
    // This waits until other servers on the same log can see that the keys are gone.
    await this.keys.settled();
    await this.removeFiles(association, subjects).catch(({ message }: Error) => {
      // The processes would retry the store's own error, and the other associations would have to wait.
      throw new Error(`Not all files of ${association} were deleted. The next start tries again. ${message}`);
    });
  }

  private async removeFiles(association: AssociationId, subjects: readonly string[]): Promise<void> {
    const { evidence, bids } = await this.listFiles(association);
    const sessions = subjects.map((subject) => sessionsFileName(this.keys.secrets, association, subject));
    // On a disk, the association's folder goes too, with any draft that a killed upload has left.
    await this.remove('evidence', [...evidence, association]);
    await this.remove('bids', bids);
    const lists = [requestsFileName, pushFileName].map((toName) => toName(this.keys.secrets, association));
    await this.remove('sign-in', [...sessions, ...lists]);
  }

  private async remove(kind: Parameters<FilesOf>[0], names: readonly string[]): Promise<void> {
    const files = this.filesOf(kind);
    for (const name of names) await files.remove(name);
  }

  /** Lists the files in a folder, by their names within their kind. */
  private async list(folder: string): Promise<string[]> {
    const names: string[] = [];
    for await (const path of storedFiles(this.place).names(folder)) names.push(path.slice(path.indexOf('/') + 1));
    return names;
  }
}
