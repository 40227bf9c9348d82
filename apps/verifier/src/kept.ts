// Finds the log's key and the checkpoints in what an auditor has kept.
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

/** Why the check could not begin. `reason` ends the key of a text. */
export class Unusable extends Error {
  constructor(
    readonly reason: 'noExport' | 'packed' | 'noEvents' | 'noKey' | 'notKept' | 'twoKeys' | 'otherKey',
    readonly file: string,
  ) {
    super(reason);
  }
}

const keyPattern = /jointly\/[^\s+]+\+[0-9a-f]{8}\+[A-Za-z0-9+/]{44}/g;

/** The dash before a signature is the only character that other encodings change. The signature does not cover it. */
const notePattern = /(jointly\/\S+\/\d+)\s+(\d+)\s+(\S{43}=)\s+\S{1,3}\s+(jointly\/\S+)\s+(\S+)/g;
const shortPattern = /(?<!\S)\d+\s+[A-Za-z0-9+/]{32}(?!\S)/g;

/** The checkpoints in a text, each as the log printed it, whatever spaces and line ends it has now. */
const checkpointsIn = (text: string): string[] => [
  ...[...text.matchAll(notePattern)].map(([, origin, size, root, signer, signature]) =>
    [origin, size, root, '', `— ${signer} ${signature}`, ''].join('\n'),
  ),
  ...(text.match(shortPattern) ?? []),
];

/** A text is refused if anything of a key or a checkpoint is left over, so that none is skipped unnoticed. @throws Unusable */
export function keptIn(texts: readonly Named[]): { readonly key: NoteKey | undefined; readonly kept: Kept[] } {
  for (const { name, text } of texts) {
    const rest = [keyPattern, notePattern, shortPattern].reduce((left, pattern) => left.replace(pattern, ''), text);
    if (rest === text || /jointly\/|[A-Za-z0-9+/]{20}/.test(rest)) throw new Unusable('notKept', name);
  }
  const keys = texts.flatMap(({ name, text }) =>
    (text.match(keyPattern) ?? []).map((one) => ({ name, key: reading(name, () => parseNoteKey(one)) })),
  );
  const key = keys[0]?.key;
  // After a move of the log, an auditor may have its key under two names.
  const other = key && keys.find((one) => !isSameKey(one.key, key));
  if (other) throw new Unusable('twoKeys', other.name);
  const kept = texts.flatMap(({ name, text }) =>
    checkpointsIn(text).map((one) => reading(name, () => readKept(one, key))),
  );
  return { key, kept };
}

function reading<Read>(name: string, read: () => Read): Read {
  try {
    return read();
  } catch (error) {
    if (error instanceof UntrustedNote) throw new Unusable('otherKey', name);
    if (error instanceof InvalidCheckpoint || error instanceof InvalidNoteKey) throw new Unusable('notKept', name);
    throw error;
  }
}
