// Decides who gets the path at which a paper can be downloaded. A paper is a photo, a PDF or a list that an event cites
// as evidence. Coordinators, treasurers and auditors with a full permit open all papers. For others, two checks apply:
// - A list shows many members, so it needs the right to see their figures.
// - The viewer, or the person who cited the paper, must have the right to cite it. Otherwise anybody could open a paper
// by citing its hash.

import { bookOf } from '@jointly/domain';
import { orThrow, systemActor, type PersonId, type SealPlace, type StoredEvent } from '@jointly/kernel';
import { evidence as evidenceShape, history, proposals, topicOf } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { eventAt } from '../../core/queries/event-at';
import { defineQuery } from '../../core/queries/query';
import { mayCite, readActionOrBookId, withRightsAt } from '../../core/rights/citing.queries';
import { isFull } from '../../core/rights/inspect';
import type { Viewer } from '../../core/rights/viewer';
import { EvidenceFiles, type Claimed } from './evidence-files.service';

/** The person who sends or reads a paper, and whether they may open every paper that they find. */
export const evidenceAccess = defineQuery({
  waitsFor: [],
  answer: ({ association, person, isCoordinatorOrTreasurer, permit }) =>
    Promise.resolve({
      reader: { association, person },
      opensAll: isCoordinatorOrTreasurer || (permit && isFull(permit.scope)),
    }),
});

/** A paper, with the event that cites it. */
interface Citation extends Pick<SealPlace, 'stream' | 'eventId'>, Pick<Claimed, 'sha256' | 'seesLists'> {
  readonly isList: boolean;
}

/** Whether the viewer may open a paper that shows many members, such as a bank's list of payments. */
async function mayOpenList(viewer: Viewer, { stream, seesLists }: Citation): Promise<boolean> {
  const viewerAtStream = await withRightsAt(stream, viewer);
  const book = bookOf(readActionOrBookId(stream));
  // An auditor whose permit covers only a period may open lists too, since they find only the lists that the entries of
  // that period cite.
  const seesBook = viewerAtStream.seesMembers || (await viewer.within(book)).isAuditing;
  // The query that found the paper may have decided already.
  if (seesLists !== undefined) return seesLists;
  return topicOf(stream) === 'MONEY' ? seesBook : viewerAtStream.seesTotals;
}

/** A record's papers come from the officer who entered it. Its last approver may be a delegate who never saw them. */
const findCiter = ({ type, data, metadata }: StoredEvent): PersonId =>
  type === 'JointActionRecorded' ? (data['enteredBy'] as PersonId) : metadata.actor;

/** Whether the viewer may open a paper from the event in which they found it. */
const mayOpen = defineQuery({
  waitsFor: [history, proposals],
  latest: true,
  async answer(viewer, citation: Citation, models): Promise<boolean> {
    const { sha256, eventId } = citation;
    // A paper that is known as a list counts as one, even if this event cites it as an ordinary paper.
    const isList = citation.isList || (await models.proposals.sharedPapers([sha256])).size > 0;
    if (isList && !(await mayOpenList(viewer, citation))) return false;
    if (await mayCite.answer(viewer, { person: viewer.person, sha256 }, models)) return true;
    // The log can have events from releases that let anybody cite any hash. So the right of the person who cited the
    // paper is checked here too.
    const [citingMention] = await models.history.mentions('EVENT', [eventId]);
    const person = citingMention && findCiter(eventAt(citingMention.sequence, models).event);
    if (person === undefined) return false;
    return person === systemActor || mayCite.answer(viewer, { person, sha256 }, models);
  },
});

export const evidencePath = defineField(evidenceShape, 'path', {
  description:
    'The path to GET it on this server, valid for an hour. Null if it is stored elsewhere, was erased, also shows other members, or belongs to somebody else who cited it first.',
  type: String,
  nullable: true,
  inject: [EvidenceFiles],
  async resolve(evidence: Claimed, { ask }, papers): Promise<string | null> {
    const { reader, opensAll } = await ask(evidenceAccess, {});
    const path = papers.addressOf(reader, evidence);
    if (path === null || opensAll) return path;
    // A paper with a path has a sealed reference, whose `place` is the event that cites it.
    const { place } = orThrow(evidence.uri, 'the reference to a stored paper');
    const citation = { ...evidence, ...place, isList: papers.isList(evidence) };
    return (await ask(mayOpen, citation)) ? path : null;
  },
});
