import { hash } from 'node:crypto';
import { pick } from 'es-toolkit';
import type { Entry } from '@jointly/audit';
import { findReferences, openAddress } from '@jointly/backup';
import { bidSchema, type Bid } from '@jointly/domain';
import type { AssociationId, Instant, StoredEvent } from '@jointly/kernel';
import { bidScheme, choosePaperEnding, listScheme, paperFileName, paperScheme, writeBidText } from '@jointly/papers';
import type { Keys, SharedFiles } from '@jointly/privacy';

interface NamedPaper {
  readonly sequence: number;
  /** Empty if the paper's owner was erased. */
  readonly address: string;
  /** The text of a sealed bid, which is in no file. */
  readonly bid: Buffer | undefined;
}

const unknownAddress = 'unknown';

function explainAbsence(address: string): string {
  if (!address) return 'Its owner was erased.';
  if (address.startsWith(bidScheme))
    return `It is a sealed bid, whose prices are in the event. Its address is ${address}`;
  const mayBeUploaded = [paperScheme, listScheme, unknownAddress].some((start) => address.startsWith(start));
  return `${mayBeUploaded ? 'The server has no intact copy.' : 'It is kept elsewhere.'} Its address is ${address}`;
}

/**
 * Collects the uploaded papers for an association's archive, while its log is exported. A paper is included only if an
 * exported event names it. So if a vote is hidden, the photo of its ballot is left out too.
 */
export class NamedPapers {
  /** The papers by their hashes. */
  private readonly named = new Map<string, NamedPaper>();

  constructor(private readonly keys: Keys) {}

  /** Notes the papers that an entry of the log names, and returns the entry unchanged. */
  collectFrom(entry: Entry): Entry {
    const { event, sequence } = entry;
    if (!event) return entry;
    for (const { uri, sha256 } of findReferences(event.data)) {
      if (this.named.get(sha256)?.address) continue;
      const address = openAddress(uri, event, this.keys) ?? unknownAddress;
      const isBid = address.startsWith(bidScheme) && 'receivedAt' in event.data;
      this.named.set(sha256, { sequence, address, bid: isBid ? this.rewriteBid(address, event) : undefined });
    }
    return entry;
  }

  /** Yields the name and the content of each paper, and then a list of those that are erased, absent or damaged. */
  async *read(association: AssociationId, files: SharedFiles): AsyncGenerator<[string, Buffer | string]> {
    let missing = '';
    for (const [sha256, { sequence, address, bid }] of this.named) {
      const bytes = address && (bid ?? (await files.read(paperFileName(association, sha256))));
      if (bytes && hash('sha256', bytes) === sha256) yield [`papers/${sha256}.${choosePaperEnding(bytes)}`, bytes];
      else missing += `${sha256}, named by event ${sequence}: ${explainAbsence(address)}\n`;
    }
    if (missing) yield ['missing-papers.txt', missing];
  }

  /** Writes a sealed bid again as its supplier sent it, from the event that recorded it at the opening. */
  private rewriteBid(address: string, event: StoredEvent): Buffer {
    const bid = pick(event.data, Object.keys(bidSchema.properties)) as Bid;
    const paper = bid.paper && { ...bid.paper, uri: openAddress(bid.paper.uri, event, this.keys) ?? unknownAddress };
    const receivedAt = event.data['receivedAt'] as Instant;
    return Buffer.from(writeBidText(address, receivedAt, { ...bid, ...(paper && { paper }) }));
  }
}
