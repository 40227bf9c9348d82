// What features use to say what has happened to a member.
import type { News } from '@jointly/console-contract';
import type { ReadModels } from '@jointly/installation';
import { daysBefore, type EnterpriseId, type Instant, type JsonObject } from '@jointly/kernel';
import { nodesShownTo } from '../../core/entities/node.fields';
import type { Viewer } from '../../core/rights/viewer';

/** Something that happened. `version` tells it apart from earlier news of its kind about the same thing. */
export interface FoundNews extends Omit<News, 'enterpriseId'> {
  readonly version?: string;
  /** A command for after the message was sent. It also gets the receiver, as `personId`. */
  readonly whenSent?: { readonly type: string; readonly data: JsonObject };
}

/** Finds what happened to one member within the last week. */
export type FindNews = (member: EnterpriseId, models: ReadModels, viewer: Viewer) => Promise<FoundNews[]>;

/** News is told for a week. */
export const startOfNews = ({ clock }: ReadModels): Instant => daysBefore(clock.now(), 7);

export const isRecent = (at: Instant | null, models: ReadModels): boolean =>
  at !== null && at > startOfNews(models) && at <= models.clock.now();

/** The title of a joint action. It is empty if there is none that the viewer may see. */
export async function loadActionTitle(actionId: string | null, viewer: Viewer, models: ReadModels): Promise<string> {
  const [action] = await nodesShownTo(viewer, actionId ? [actionId] : [], models);
  return (action as { title: string } | undefined)?.title ?? '';
}
