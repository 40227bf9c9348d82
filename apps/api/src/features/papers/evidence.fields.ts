import { offices } from '@jointly/domain';
import { proposals } from '@jointly/read-models';
import { EvidenceObject } from '../../core/graphql/types/evidence';
import { defineField } from '../../core/fields/define-field';
import { defineQuery } from '../../core/queries/query';
import { isFull } from '../../core/rights/inspect';
import { isPaperOfOthers } from './first-citation.queries';
import { EvidenceFiles, type Claimed } from './evidence-files.service';
import { isOnAccount, seesListOfPayments } from './payment-lists.queries';

/** The person who sends or reads a paper, and whether they may look at lists that many members signed. */
export const evidenceAccess = defineQuery({
  waitsFor: [],
  answer: (viewer) =>
    Promise.resolve({
      reader: { association: viewer.association, person: viewer.person },
      // A signed list shows the telephone numbers of all who signed it. Only people who may confirm what it says can
      // look at it, and auditors who may read everything.
      seesLists:
        viewer.seesTotals || viewer.holds(...offices) || (viewer.permit !== undefined && isFull(viewer.permit.scope)),
    }),
});

/** The hash decides, so a member can't open a list by citing it as its own evidence. */
const isSignedByMany = defineQuery({
  waitsFor: [proposals],
  answer: async (_viewer, { sha256 }: Pick<Claimed, 'sha256'>, models) =>
    (await models.proposals.sharedPapers([sha256])).size > 0,
});

export const evidencePath = defineField(EvidenceObject, 'path', {
  description:
    'The path to GET it on this server, valid for an hour. Null if it is stored elsewhere, was erased, also shows other members, or belongs to somebody else who cited it first.',
  type: String,
  nullable: true,
  inject: [EvidenceFiles],
  async resolve(evidence: Claimed, { ask }, papers): Promise<string | null> {
    const { reader, seesLists } = await ask(evidenceAccess, {});
    const { sha256, uri } = evidence;
    if (uri && isOnAccount(uri.place) && papers.isList(evidence)) {
      const maySee = await ask(seesListOfPayments, { ...uri.place, sha256 });
      return papers.addressOf(reader, evidence, maySee);
    }
    const path = papers.addressOf(reader, evidence, seesLists);
    // People who may see signed lists need no further check. Others get no signed list, and no paper of another person.
    if (path === null || seesLists) return path;
    if (await ask(isSignedByMany, { sha256 })) return null;
    return (await ask(isPaperOfOthers, { sha256, eventId: uri!.place.eventId })) ? null : path;
  },
});
