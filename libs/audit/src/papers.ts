import { orThrow, type AssociationId, type Instant } from '@jointly/kernel';
import type { AuditInput } from './input';

/** Matches each field `sha256` in a JSON text, and captures its 64 hex digits. */
const paperHashField = /"sha256":"([0-9a-f]{64})"/g;

export const findPaperHashes = (json: string): string[] =>
  [...json.matchAll(paperHashField)].map(([, hash]) => orThrow(hash, 'the hash of a paper'));

/** A paper, with the first event that names it. */
export interface NamedPaper {
  readonly sha256: string;
  readonly association: AssociationId;
  readonly sequence: number;
  readonly type: string;
  readonly recordedAt: Instant;
  /** Such a bid was never a file. Archives of release 0.7.0 lack its text, but the event has all that it offers. */
  readonly isSealedBid: boolean;
}

export interface ComparedPapers {
  /** The number of papers that events name. */
  readonly named: number;
  /** The names of the files that are such papers. */
  readonly found: readonly string[];
  /** The names of all other files. */
  readonly unknown: readonly string[];
  /** The papers that events name, and that no file has. */
  readonly missing: readonly NamedPaper[];
}

/** Collects the papers that events name. A hidden event names none. */
export class NamedPapers {
  private readonly byHash = new Map<string, NamedPaper>();

  take(input: AuditInput): void {
    if (input.is !== 'event' || !input.entry.event) return;
    const { sequence, body, event } = input.entry;
    const { association, type, recordedAt, data, metadata } = event;
    // A changed event may lack any field.
    const evidence = data?.['evidence'] as { readonly sha256?: string } | undefined;
    const bidHash = metadata?.command === 'RecordBids' ? evidence?.sha256 : undefined;
    for (const sha256 of findPaperHashes(body))
      if (!this.byHash.has(sha256))
        this.byHash.set(sha256, { sha256, association, sequence, type, recordedAt, isSealedBid: sha256 === bidHash });
  }

  compare(files: readonly { readonly name: string; readonly sha256: string }[]): ComparedPapers {
    const hashesOfFiles = new Set(files.map(({ sha256 }) => sha256));
    return {
      named: this.byHash.size,
      found: files.filter(({ sha256 }) => this.byHash.has(sha256)).map(({ name }) => name),
      unknown: files.filter(({ sha256 }) => !this.byHash.has(sha256)).map(({ name }) => name),
      missing: [...this.byHash.values()].filter(({ sha256 }) => !hashesOfFiles.has(sha256)),
    };
  }
}
