// Finds the "topics" of a person: the things that a push notification can tell them. These are the tasks and news that
// mails have too, and also officers' notices, members' suggestions, changed bookings and requests to join.
import { hash } from 'node:crypto';
import { mapAsync, once } from 'es-toolkit';
import type { ReadModels } from '@jointly/installation';
import type { PersonId } from '@jointly/kernel';
import { filterAsync } from '../../core/queries/filter-async';
import { loadLeaving } from '../../core/queries/states';
import { Viewer } from '../../core/rights/viewer';
import type { JoinRequests } from '../joining/join-requests.service';
import { awaitsMatch } from '../joining/request';
import { isRecent } from '../joint-actions/news';
import type { TaskSearch } from '../joint-actions/tasks';
import type { NotifiedTopic } from '../messages/letters.service';
import { chooseNewsFinders } from '../messages/news/finders';
import { loadDueNotices } from '../messages/notices';
import { topicsFor } from '../messages/tasks';
import { listParticipants } from '../notices/participants';
import { seesSuggestions } from '../suggestions/sight';
import { newsOfChangedBookings } from './changed-bookings';

export interface PushTopic extends NotifiedTopic {
  /** A short hash of the topic's key. A device stores it to remember that it was told of the topic. */
  readonly mark: string;
}

/** Only the newest suggestions are looked at. */
const mostSuggestions = 20;

const withMark = (topic: NotifiedTopic): PushTopic => ({
  ...topic,
  mark: hash('sha256', topic.key, 'base64url').slice(0, 8),
});

/** Finds the topics of the people in one association. What is the same for all of them is read once. */
export class TopicSearch {
  private readonly chooseFinders = once(async () => [...(await chooseNewsFinders(this.models)), newsOfChangedBookings]);

  private readonly loadNotices = once(async () =>
    mapAsync(await loadDueNotices(this.models), async (notice) => ({
      notice,
      memberIds: new Set(await listParticipants(notice.actionId, this.models)),
    })),
  );

  private readonly loadSuggestions = once(async () => {
    const { entries } = await this.models.suggestions.open({ first: mostSuggestions }, this.models.clock.now());
    return entries.filter(({ suggestedAt }) => isRecent(suggestedAt, this.models));
  });

  constructor(
    private readonly models: ReadModels,
    private readonly listRequests: JoinRequests['list'],
    private readonly onRefused?: TaskSearch['onRefused'],
  ) {}

  async of(person: PersonId): Promise<PushTopic[]> {
    const topics = await topicsFor(person, this.models, this.chooseFinders, this.onRefused);
    const viewer = await Viewer.of(person, this.models);
    const further = [
      await this.findRequests(viewer),
      await this.findNotices(viewer),
      await this.findSuggestions(viewer),
    ];
    return [...topics, ...further.flat()].map(withMark);
  }

  /** Whoever asks to join is looking at their phone, so a request is as pressing as an approval. */
  private async findRequests(viewer: Viewer): Promise<NotifiedTopic[]> {
    if (!viewer.holds('COORDINATOR') || (await loadLeaving(this.models)).closed) return [];
    const unmatched = (await this.listRequests(viewer.association)).filter(awaitsMatch);
    return unmatched.map(({ id }) => ({ key: id, dueAt: null, isApproval: true, asksToJoin: true }));
  }

  private async findNotices(viewer: Viewer) {
    const ownIds = await viewer.ownEnterprises();
    return (await this.loadNotices())
      .filter(({ notice, memberIds }) => notice.authorId !== viewer.person && ownIds.some((id) => memberIds.has(id)))
      .map(({ notice }) => ({ key: notice.noticeId, dueAt: null, notice }));
  }

  /** A person is not told of a suggestion that their firm has made or answered. */
  private async findSuggestions(viewer: Viewer) {
    const recent = await this.loadSuggestions();
    if (recent.length === 0 || !(await seesSuggestions(viewer, this.models))) return [];
    const ownIds = await viewer.ownEnterprises();
    const unanswered = await filterAsync(recent, async ({ id, enterpriseId }) => {
      const { entries: ownAnswers } = await this.models.suggestions.answers(id, { first: 1 }, ownIds);
      return ownAnswers.length === 0 && !ownIds.includes(enterpriseId);
    });
    return unanswered.map(({ id }) => ({ key: id, dueAt: null, suggestionId: id }));
  }
}
