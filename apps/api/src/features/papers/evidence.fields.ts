import { bookOf } from '@jointly/domain';
import { parseStreamId, systemActor, type SealPlace } from '@jointly/kernel';
import { evidence as evidenceShape, history, proposals, topicOf } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { eventAt } from '../../core/queries/event-at';
import { defineQuery } from '../../core/queries/query';
import { mayCite, withRightsAt } from '../../core/rights/citing.queries';
import { isFull } from '../../core/rights/inspect';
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

interface Citation extends Pick<SealPlace, 'stream' | 'eventId'>, Pick<Claimed, 'sha256' | 'seesLists'> {
  readonly isList: boolean;
}

/** Whether the viewer may open a paper from the event in which they found it. */
const mayOpen = defineQuery({
  waitsFor: [history, proposals],
  latest: true,
  async answer(viewer, { sha256, stream, eventId, isList, seesLists }: Citation, models): Promise<boolean> {
    // A list shows many members. It stays a list, however it is cited.
    if (isList || (await models.proposals.sharedPapers([sha256])).size > 0) {
      const there = await withRightsAt(stream, viewer);
      // An auditor of a period finds only the lists that its entries cite.
      const seesBook =
        there.seesMembers || (await viewer.within(bookOf(parseStreamId(stream).id.split('-')[0]!))).isAuditing;
      if (!(seesLists ?? (topicOf(stream) === 'MONEY' ? seesBook : there.seesTotals))) return false;
    }
    if (await mayCite.answer(viewer, { person: viewer.person, sha256 }, models)) return true;
    // Earlier releases took any hash, so the right of the person who cited it is checked here too.
    const [citing] = await models.history.mentions('EVENT', [eventId]);
    const person = citing && eventAt(citing.sequence, models).event.metadata.actor;
    return person !== undefined && (person === systemActor || mayCite.answer(viewer, { person, sha256 }, models));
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
    const citation = { ...evidence, ...evidence.uri!.place, isList: papers.isList(evidence) };
    return (await ask(mayOpen, citation)) ? path : null;
  },
});
