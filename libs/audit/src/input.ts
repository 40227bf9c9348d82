import type { Finding } from './checks/check';
import type { Entry, ParsedEntry } from './entry';
import type { ShownFigure } from './figures/figures';
import type { OpenedName } from './opened-name';
import type { Checkpoint } from './proofs/checkpoint';

/**
 * The input of a verification: events in the order of each association's sequence, and checkpoints after the events
 * that they cover.
 */
export type AuditInput =
  /** `fault` says what is wrong if the event was changed. */
  | { readonly is: 'event'; readonly entry: Entry; readonly fault?: string }
  /** A checkpoint without a note comes from the log itself and is not signed. */
  | { readonly is: 'checkpoint'; readonly checkpoint: Omit<Checkpoint, 'logId' | 'epoch'>; readonly note?: string }
  /** A name that is encrypted in the event before it, in plain text and with the key that decrypts it. */
  | OpenedName
  | ShownFigure
  /** Something unreadable in the place of an event. With `damage`, an event may have been lost here. */
  | ({ readonly is: 'unreadable'; readonly damage?: 'unreadable' | 'strayName' } & Finding);

/** An input for readers that need no leaves. */
export type ParsedInput = AuditInput | { readonly is: 'event'; readonly entry: ParsedEntry; readonly fault?: string };
