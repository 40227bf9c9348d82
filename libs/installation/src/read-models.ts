import type { KeyObject } from 'node:crypto';
import type { CommandExecutor, LogRows, Position } from '@jointly/event-store';
import {
  getStreamAssociation,
  parseStreamId,
  platform,
  streamId,
  type AssociationId,
  type Clock,
  type SealedAt,
  type StreamId,
  type StreamState,
} from '@jointly/kernel';
import { AnswerCache, type AcceptsGap, type ProjectionStatus } from '@jointly/projections';
import type { Contact } from '@jointly/domain';
import type { Opener, SealedFiles, Secrets, SharedFiles } from '@jointly/privacy';
import { openReadModels as openFiles, type ReadModelFiles, type ReadModels as Queries } from '@jointly/read-models';
import type { SealedBid } from '@jointly/papers';
import { LRUCache } from 'lru-cache';

/**
 * Loads the current state of a stream.
 * @param asOf the end of the log when the request began, if it is known
 */
export type Load = <State>(stream: StreamId, asOf?: Position) => Promise<StreamState<State>>;

/** Everything that a query reads, bound to the association that it is about. */
export interface ReadModels extends Queries, SharedSources {
  readonly association: AssociationId;
  /** Caches answers that are computed from a read model. Each association has entries of its own. */
  readonly cache: Pick<AnswerCache, 'answer'>;
}

/** The read models of the installation. Code that answers no query chooses the association with `of`. */
export interface AllReadModels extends ReadModelFiles, SharedSources {
  /** A read model has a "gap" if a fault stopped it for this association. `acceptsGap` allows reading it anyway. */
  of(association: AssociationId, acceptsGap?: AcceptsGap): ReadModels;
  /** Takes the last good state of a stopped read model. This is for names, and for what the log confirms afterwards. */
  lastGoodOf(association: AssociationId): ReadModels;
}

/** What is the same for all associations. */
export interface SharedSources {
  readonly status: ProjectionStatus;
  /** The current end of the log. */
  readonly head: () => Promise<Position>;
  /** Loads a stream's current state. It serves computed values, whereas lists come from the read models. */
  readonly load: Load;
  /** Whether the association's keys are destroyed. Its streams and rows stay, but are read as empty here. */
  readonly isErased: (association: AssociationId) => boolean;
  readonly clock: Clock;
  readonly legalIdentityKey: Secrets['legalIdentityKey'];
  readonly signInCode: Secrets['signInCode'];
  /** The kinds of contact to which this installation can send messages. */
  readonly contacts: readonly Contact[];
  readonly bidLink: Secrets['bidLink'];
  readonly joinLink: Secrets['joinLink'];
  readonly bids: SealedFiles<SealedBid>;
  /** The uploaded papers. */
  readonly papers: SharedFiles;
  /** The events themselves, for viewers who may read the log. */
  readonly log: LogRows;
  /** Executes a command. Queries use it to record that an auditor had access. */
  readonly execute: CommandExecutor['execute'];
  /** Signs checkpoints. */
  readonly signingKey: KeyObject;
  /** The plain text of a sealed value, such as a name or a reason. Null once it was erased. */
  name(sealed: SealedAt | null): string | null;
  /** Like `name`, for a caller that reads thousands of values once. */
  uncachedName(sealed: SealedAt | null): string | null;
}

const textOrNull = (value: unknown): string | null => (typeof value === 'string' ? value : null);

/** Opens read-only connections to the read models, which the projections must have created before. */
export function openReadModels(
  directory: string,
  { opener, ...parts }: Omit<SharedSources, 'name' | 'uncachedName'> & { readonly opener: Opener },
): AllReadModels {
  // The status is passed twice, as it has two jobs. It says how far the read models are. It is also told of damaged
  // files, so that they are made again.
  const files = openFiles(directory, parts.status, parts.status, parts.isErased);
  const sharedSources: SharedSources = {
    ...parts,
    load(stream, asOf) {
      if (!parts.isErased(getStreamAssociation(stream))) return parts.load(stream, asOf);
      // An erased association's stream is replaced by one that has no events, so no key, code or link of it works.
      return parts.load(streamId(parseStreamId(stream).category, platform, 'erased'), asOf);
    },
    name: (sealed) => sealed && textOrNull(opener.openText(sealed.field, sealed.place)),
    uncachedName: (sealed) => sealed && textOrNull(opener.open(sealed.field, sealed.place)),
  };
  const answers = new AnswerCache(parts.status);
  const bind = (association: AssociationId): ReadModels => ({
    ...files.of(association),
    ...sharedSources,
    association,
    cache: {
      answer: (projection, question, ...rest) => answers.answer(projection, `${association} ${question}`, ...rest),
    },
  });
  // The id of an association may come from anybody's request, so the cache of bound read models has a limit.
  const modelsByAssociation = new LRUCache<AssociationId, ReadModels>({ max: 1_000, memoMethod: bind });
  const of = (association: AssociationId, acceptsGap?: AcceptsGap): ReadModels => {
    const models = modelsByAssociation.memo(association);
    // An erased association has no rows, like one that never existed.
    if (parts.isErased(association)) return { ...models, ...files.of('' as AssociationId) };
    if (!acceptsGap || !parts.status.hasGaps(association)) return models;
    // Nothing is cached, or the next reader would take an incomplete answer for a whole one.
    return {
      ...models,
      ...files.of(association, acceptsGap),
      cache: { answer: (_projection, _question, read) => read() },
    };
  };
  return { ...files, ...sharedSources, of, lastGoodOf: (association) => of(association, () => true) };
}
