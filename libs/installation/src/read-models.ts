import type { KeyObject } from 'node:crypto';
import type { CommandExecutor, LogRows, Position } from '@jointly/event-store';
import type { AssociationId, Clock, SealedAt, StreamId, StreamState } from '@jointly/kernel';
import { AnswerCache, type ProjectionStatus } from '@jointly/projections';
import type { Contact, Evidence } from '@jointly/domain';
import type { Opener, SealedFiles, Secrets } from '@jointly/privacy';
import { openReadModels as openReadFiles, type ReadModels as ReadFiles } from '@jointly/read-models';
import type { SealedBid } from '@jointly/papers';

/** @param asOf the end of the log when the request began, if it is known */
export type Load = <State>(stream: StreamId, asOf?: Position) => Promise<StreamState<State>>;

/** Everything that queries read. */
export interface ReadModels extends ReadFiles {
  readonly cache: AnswerCache;
  readonly status: ProjectionStatus;
  /** The current end of the log. */
  readonly head: () => Promise<Position>;
  /** Current states, for values that are computed and never listed. */
  readonly load: Load;
  readonly clock: Clock;
  readonly legalIdentityKey: Secrets['legalIdentityKey'];
  readonly signInCode: Secrets['signInCode'];
  /** The kinds of contact to which this installation can send messages. */
  readonly contacts: readonly Contact[];
  readonly bidLink: Secrets['bidLink'];
  readonly bids: SealedFiles<SealedBid>;
  /** Stores a paper that came with a sealed bid, once the bid is opened. */
  keepPaper(association: AssociationId, bytes: Buffer): Promise<Evidence>;
  /** The events themselves, for viewers who may read the log. */
  readonly log: LogRows;
  /** Records the access of auditors. */
  readonly execute: CommandExecutor['execute'];
  /** Signs checkpoints. */
  readonly signingKey: KeyObject;
  /** The plain text of a sealed value, such as a name or a reason. Null once it was erased. */
  name(sealed: SealedAt | null): string | null;
}

/** Opens read-only connections to the read models, which the projections must have created before. */
export function openReadModels(
  directory: string,
  parts: Omit<ReadModels, keyof ReadFiles | 'cache' | 'name'> & { readonly opener: Opener },
): ReadModels {
  const { opener, ...shared } = parts;
  return {
    // The status says how far the read models are. It is also told of damaged files, so that they are made again.
    ...openReadFiles(directory, shared.status, shared.status),
    ...shared,
    cache: new AnswerCache(shared.status),
    name(sealed) {
      const opened = sealed && opener.openText(sealed.field, sealed.place);
      return typeof opened === 'string' ? opened : null;
    },
  };
}
