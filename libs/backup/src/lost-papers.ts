// Finds papers, such as photos and PDFs, that the log names but the store has lost. An event names a paper by its hash
// and its address (`uri`), which may be encrypted. The address says whether the paper was uploaded or is kept
// elsewhere.
import { createHash } from 'node:crypto';
import { LogRows } from '@jointly/event-store';
import { isSealed, readLeafBody, type JsonValue, type StoredEvent } from '@jointly/kernel';
import { listScheme, paperFileName, paperScheme } from '@jointly/papers';
import { createSealer, type Keys } from '@jointly/privacy';
import type { Bytes } from './archive';

export type PaperState = 'intact' | 'damaged' | 'missing';

export interface LostPaper {
  /** Its path in a data directory. */
  readonly name: string;
  readonly state: Exclude<PaperState, 'intact'>;
  /** The first event that names it. */
  readonly event: Pick<StoredEvent, 'type' | 'recordedAt'> & { readonly sequence: number };
  /** False if the paper's address can't be decrypted. It may then be kept elsewhere, and never have been uploaded. */
  readonly isCertain: boolean;
}

/** Whether this is the path of a paper, which ends in the hash of its content. */
export const isPaper = (name: string): boolean => /^evidence\/[^/]+\/[\da-f]{64}$/.test(name);

export async function stateOfPaper(name: string, content: Bytes | readonly Buffer[]): Promise<PaperState> {
  const hash = createHash('sha256');
  for await (const chunk of content) hash.update(chunk);
  return name.endsWith(hash.digest('hex')) ? 'intact' : 'damaged';
}

/** The uploaded papers that events name, and that are missing or damaged. Papers of erased people are not needed. */
export async function findLostPapers(
  logDirectory: string,
  keys: Keys | undefined,
  getPaperState: (name: string) => PaperState | Promise<PaperState>,
): Promise<LostPaper[]> {
  const lostPapers: LostPaper[] = [];
  const checkedNames = new Set<string>();
  for (const { event, sequence } of eventsWithPapers(logDirectory))
    for (const { uri, sha256 } of findReferences(event.data)) {
      const name = `evidence/${paperFileName(event.association, sha256)}`;
      if (checkedNames.has(name)) continue;
      const address = openAddress(uri, event, keys);
      // The address of an uploaded paper is its hash behind a prefix. Lists that members signed have their own prefix.
      const isUploaded = address === paperScheme + sha256 || address === listScheme + sha256;
      const isAddressKnown = address !== undefined;
      if (isAddressKnown && !isUploaded) continue;
      checkedNames.add(name);
      const state = await getPaperState(name);
      const { type, recordedAt } = event;
      if (state !== 'intact')
        lostPapers.push({ name, state, event: { type, recordedAt, sequence }, isCertain: isAddressKnown });
    }
  return lostPapers;
}

function* eventsWithPapers(directory: string): Iterable<{ event: StoredEvent; sequence: number }> {
  const log = new LogRows(directory);
  try {
    for (const { association } of log.trees())
      for (const { body, sequence } of log.rows(association))
        if (body.includes('"sha256":')) yield { event: readLeafBody(body), sequence };
  } finally {
    log.close();
  }
}

/** Finds the references to papers in an event's data, at any depth. */
export function findReferences(value: JsonValue): { readonly uri: JsonValue; readonly sha256: string }[] {
  if (typeof value !== 'object' || value === null) return [];
  const { uri, sha256 } = value as Readonly<Record<string, JsonValue>>;
  return uri && typeof sha256 === 'string' ? [{ uri, sha256 }] : Object.values(value).flatMap(findReferences);
}

/** Stands for the address of a paper whose owner was erased. Such a paper is not looked for. */
const noAddress = '';

/** Decrypts a paper's address. The result is undefined if the key for it is missing. */
export function openAddress(uri: JsonValue, event: StoredEvent, keys: Keys | undefined): string | undefined {
  if (!isSealed(uri)) return typeof uri === 'string' ? uri : noAddress;
  if (!keys) return undefined;
  let isKeyLost = false;
  const onLostKey = (): void => {
    isKeyLost = true;
  };
  const sealer = createSealer(keys.store, keys.secrets, onLostKey);
  const address = sealer.open(uri, event);
  if (isKeyLost) return undefined;
  return typeof address === 'string' ? address : noAddress;
}
