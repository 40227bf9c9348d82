import { hash } from 'node:crypto';
import type { Entry } from '@jointly/audit';
import { findReferences, openAddress } from '@jointly/backup';
import type { AssociationId } from '@jointly/kernel';
import { detectPaperType, detectWorkbookEnding, paperFileName } from '@jointly/papers';
import type { Keys, SharedFiles } from '@jointly/privacy';

const chooseEnding = (bytes: Buffer): string =>
  detectPaperType(bytes)?.split('/')[1] ?? detectWorkbookEnding(bytes) ?? 'txt';

/**
 * Collects the uploaded papers for an association's archive, while its log is exported. A paper is included only if an
 * exported event names it. So if a vote is hidden, the photo of its ballot is left out too.
 */
export class NamedPapers {
  /** The event and the address of each paper, by its hash. The address is empty if the paper's owner was erased. */
  private readonly named = new Map<string, { readonly sequence: number; readonly address: string }>();

  constructor(private readonly keys: Keys) {}

  /** Notes the papers that an entry of the log names, and returns the entry unchanged. */
  collectFrom(entry: Entry): Entry {
    const { event, sequence } = entry;
    if (!event) return entry;
    for (const { uri, sha256 } of findReferences(event.data))
      if (!this.named.get(sha256)?.address)
        this.named.set(sha256, { sequence, address: openAddress(uri, event, this.keys) ?? 'unknown' });
    return entry;
  }

  /** Yields the name and the content of each paper, and then a list of those that are erased, absent or damaged. */
  async *read(association: AssociationId, files: SharedFiles): AsyncGenerator<[string, Buffer | string]> {
    let missing = '';
    for (const [sha256, { sequence, address }] of this.named) {
      const bytes = address && (await files.read(paperFileName(association, sha256)));
      const reason = address ? `The server has no intact copy. Its address is ${address}` : 'Its owner was erased.';
      if (bytes && hash('sha256', bytes) === sha256) yield [`papers/${sha256}.${chooseEnding(bytes)}`, bytes];
      else missing += `${sha256}, named by event ${sequence}: ${reason}\n`;
    }
    if (missing) yield ['missing-papers.txt', missing];
  }
}
