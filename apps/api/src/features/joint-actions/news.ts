// Types and helpers with which features find news. News is something that happened to a member within the last week,
// and that is sent to the member in a message.
import type { News } from '@jointly/console-contract';
import type { ReadModels } from '@jointly/installation';
import { daysBefore, type EnterpriseId, type Instant } from '@jointly/kernel';
import { nodesShownTo } from '../../core/entities/node.fields';
import type { Viewer } from '../../core/rights/viewer';

/** One piece of news. `version` tells it apart from earlier news of the same kind about the same subject. */
export interface FoundNews extends Omit<News, 'enterpriseId'> {
  readonly version?: string;
  /** The order by phone whose time to object begins when the message is sent. */
  readonly phoneOrder?: { readonly roundId: string; readonly wordId: string; readonly enterpriseId: EnterpriseId };
}

/** Finds what happened to one member within the last week. */
export type FindNews = (member: EnterpriseId, models: ReadModels, viewer: Viewer) => Promise<FoundNews[]>;

/** Returns the moment one week ago. What happened before that is not news any more. */
export const startOfNews = ({ clock }: ReadModels): Instant => daysBefore(clock.now(), 7);

export const isRecent = (at: Instant | null, models: ReadModels): boolean =>
  at !== null && at > startOfNews(models) && at <= models.clock.now();

/** The title of a joint action. It is empty if there is none that the viewer may see. */
export async function loadActionTitle(actionId: string | null, viewer: Viewer, models: ReadModels): Promise<string> {
  const [action] = await nodesShownTo(viewer, actionId ? [actionId] : [], models);
  return (action as { title: string } | undefined)?.title ?? '';
}
