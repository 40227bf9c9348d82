import type { News } from '@jointly/console-contract';
import type { ReadModels } from '@jointly/installation';
import type { EnterpriseId } from '@jointly/kernel';

/** Something that happened. `version` tells it apart from earlier news of its kind about the same thing. */
export type FoundNews = News & { readonly version?: string };

/** Finds what happened to one member within the last week. */
export type FindNews = (member: EnterpriseId, models: ReadModels) => Promise<FoundNews[]>;
