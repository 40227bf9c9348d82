import { orThrow } from '@jointly/kernel';
import type { AuditInput } from './input';

/** Matches each field `sha256` in a JSON text, and captures its 64 hex digits. */
const paperHashField = /"sha256":"([0-9a-f]{64})"/g;

export const findPaperHashes = (json: string): string[] =>
  [...json.matchAll(paperHashField)].map(([, hash]) => orThrow(hash, 'the hash of a paper'));

/** Lists the SHA-256 of each paper that an event names. A hidden event names none. */
export function listNamedPapers(input: AuditInput): string[] {
  if (input.is !== 'event' || !input.entry.event) return [];
  return findPaperHashes(input.entry.body);
}
