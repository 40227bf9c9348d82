// Decides who may cite a paper, which is an uploaded photo or PDF. Commands refer to a paper by its hash, but knowing
// the hash gives no right to the paper.
import type { ReadModels } from '@jointly/installation';
import { parseStreamId, type PersonId, type StreamId } from '@jointly/kernel';
import { holderFileName } from '@jointly/papers';
import { history } from '@jointly/read-models';
import { eventAt } from '../queries/event-at';
import { defineQuery } from '../queries/query';
import { Viewer } from './viewer';

/**
 * The id of the joint action or the book to which a stream belongs. An account's id begins with its book and a hyphen.
 */
export function readActionOrBookId(stream: StreamId): string {
  const { id } = parseStreamId(stream);
  const hyphen = id.indexOf('-');
  return hyphen < 0 ? id : id.slice(0, hyphen);
}

/** The viewer with their rights in the joint action or the book of a stream. */
export const withRightsAt = (stream: StreamId, viewer: Viewer): Promise<Viewer> =>
  viewer.withRightsIn(readActionOrBookId(stream));

/** Whether the person has uploaded or downloaded the paper. */
export const hasHadPaper = (person: PersonId, sha256: string, { papers, association }: ReadModels): Promise<boolean> =>
  papers.has(holderFileName(association, sha256, person));

/**
 * Whether a person may cite a paper. One of these must hold:
 * - No event cites the paper yet. Its hash is then known only to people who have the file.
 * - The person was the first to cite the paper, or has uploaded or downloaded it.
 * - The person is a coordinator or a treasurer in the joint action or the book that cited the paper first.
 */
export const mayCite = defineQuery({
  waitsFor: [history],
  latest: true,
  async answer(_viewer, { person, sha256 }: { person: PersonId; sha256: string }, models): Promise<boolean> {
    const maxMentions = 1;
    const [firstMention] = await models.history.mentions('PAPER', [sha256], maxMentions);
    if (!firstMention) return true;
    const { stream, metadata } = eventAt(firstMention.sequence, models).event;
    if (metadata.actor === person || (await hasHadPaper(person, sha256, models))) return true;
    const citer = await Viewer.of(person, models);
    return (await withRightsAt(stream, citer)).isCoordinatorOrTreasurer;
  },
});
