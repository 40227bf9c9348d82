// Finds the log's public key and the checkpoints in the texts that an auditor has kept. A checkpoint states how many
// events the log had at some time, and the root of their hash tree. It shows later whether those events were changed.
import {
  InvalidCheckpoint,
  InvalidNoteKey,
  isSameKey,
  parseNoteKey,
  readKept,
  UntrustedNote,
  type Kept,
  type NoteKey,
} from '@jointly/audit';

/** A text, and the name of its file or its field. */
export interface Named {
  readonly name: string;
  readonly text: string;
}

type FileProblem = 'noExport' | 'packed' | 'noEvents';
type KeyProblem = 'noKey' | 'notKept' | 'twoKeys' | 'otherKey';
type ArchiveProblem = 'noPassphrase' | 'wrongPassphrase' | 'damagedArchive' | 'tooLarge';

/** A chosen file is unusable, so the check can't begin. The page shows the text `verifier.unusable.<reason>`. */
export class Unusable extends Error {
  constructor(
    readonly reason: FileProblem | KeyProblem | ArchiveProblem,
    readonly file: string,
  ) {
    super(reason);
  }
}

/** Matches the log's public key: "jointly/<log>+<8 hex digits>+<44 characters of base64>". */
const keyPattern = /jointly\/[^\s+]+\+[0-9a-f]{8}\+[A-Za-z0-9+/]{44}/g;

/**
 * Matches a signed checkpoint: origin, number of events, root, a dash, signer and signature. The dash may be any one to
 * three characters, since other encodings change it. The signature does not cover it.
 */
const notePattern = /(jointly\/\S+\/\d+)\s+(\d+)\s+(\S{43}=)\s+\S{1,3}\s+(jointly\/\S+)\s+(\S+)/g;

/** Matches the short form of a checkpoint on paper: the number of events and 32 characters of the root. */
const shortPattern = /(?:^|\s)\d+\s+[A-Za-z0-9+/]{32}(?!\S)/g;

/**
 * Finds the checkpoints in a text. A signed one gets back its original line ends and dash, which copying may change.
 */
function extractCheckpoints(text: string): string[] {
  const signedCheckpoints = [...text.matchAll(notePattern)].map(
    ([, origin, size, root, signer, signature]) => `${origin}\n${size}\n${root}\n\n— ${signer} ${signature}\n`,
  );
  const shortCheckpoints = text.match(shortPattern)?.map((found) => found.trim()) ?? [];
  return [...signedCheckpoints, ...shortCheckpoints];
}

/**
 * Refuses a text that has neither a key nor a checkpoint. It also refuses a text with a damaged key or checkpoint,
 * which would otherwise be skipped unnoticed.
 */
function requireFullyReadable({ name, text }: Named): void {
  const unrecognisedText = text.replace(keyPattern, '').replace(notePattern, '').replace(shortPattern, '');
  const isNothingRecognised = unrecognisedText === text;
  const hasDamagedRemains = /jointly\/|[A-Za-z0-9+/]{20}/.test(unrecognisedText);
  if (isNothingRecognised || hasDamagedRemains) throw new Unusable('notKept', name);
}

/** Reads the log's key and all checkpoints from the texts. @throws Unusable */
export function parseKeptTexts(texts: readonly Named[]): { readonly key: NoteKey | undefined; readonly kept: Kept[] } {
  for (const text of texts) requireFullyReadable(text);
  const keys = texts.flatMap(({ name, text }) => {
    const keyTexts = text.match(keyPattern) ?? [];
    return keyTexts.map((keyText) => ({ name, key: readOrRefuse(name, () => parseNoteKey(keyText)) }));
  });
  const key = keys[0]?.key;
  // A log that is moved keeps its key, but the key gets another name. So `isSameKey` ignores the names.
  const conflictingKey = key && keys.find((candidate) => !isSameKey(candidate.key, key));
  if (conflictingKey) throw new Unusable('twoKeys', conflictingKey.name);
  const kept = texts.flatMap(({ name, text }) =>
    extractCheckpoints(text).map((checkpoint) => readOrRefuse(name, () => readKept(checkpoint, key))),
  );
  return { key, kept };
}

/** Runs `read`, and turns its errors into a refusal that names the file. */
function readOrRefuse<Read>(name: string, read: () => Read): Read {
  try {
    return read();
  } catch (error) {
    if (error instanceof UntrustedNote) throw new Unusable('otherKey', name);
    if (error instanceof InvalidCheckpoint || error instanceof InvalidNoteKey) throw new Unusable('notKept', name);
    throw error;
  }
}
