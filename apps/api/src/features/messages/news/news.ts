import type { News } from '@jointly/console-contract';
import type { ReadModels } from '@jointly/installation';
import type { EnterpriseId, JsonObject } from '@jointly/kernel';
import type { Viewer } from '../../../core/rights/viewer';

/** Something that happened. `version` tells it apart from earlier news of its kind about the same thing. */
export interface FoundNews extends News {
  readonly version?: string;
  /** A command for after the message was sent. It also gets the receiver, as `personId`. */
  readonly whenSent?: { readonly type: string; readonly data: JsonObject };
}

/** Finds what happened to one member within the last week. */
export type FindNews = (member: EnterpriseId, models: ReadModels, viewer: Viewer) => Promise<FoundNews[]>;
