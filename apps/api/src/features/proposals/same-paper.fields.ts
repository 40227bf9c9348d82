// How far a second person has come with the proposals from one signed list.
import { Type } from '@sinclair/typebox';
import { described } from '@jointly/kernel';
import { defineDocument, proposals, proposalShape, type ProposalDocument } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { defineQuery } from '../../core/queries/query';

const samePaperShape = defineDocument(
  'ProposalsFromPaper',
  'The proposals of one kind that have the same signed paper.',
  {
    total: described(Type.Integer(), 'How many there are, open or not.'),
    open: described(Type.Integer(), 'How many of them still wait for a decision.'),
  },
);

const counts = defineQuery({
  waitsFor: [proposals],
  answer: async (viewer, { paper, kind }: { paper: string; kind: ProposalDocument['kind'] }, models) =>
    viewer.hasOffice ? models.proposals.countsOfPaper(paper, kind) : null,
});

export const samePaper = defineField(proposalShape, 'samePaper', {
  description:
    'How far the decisions are on all proposals of its kind from its signed paper, such as the mandates of a list of members. Null if it has no paper, and for people without a role.',
  type: samePaperShape,
  nullable: true,
  resolve: ({ evidence, kind }: ProposalDocument, { ask }) =>
    evidence ? ask(counts, { paper: evidence.sha256, kind }) : null,
});
