// How far a second person has come with the proposals from one signed list.
import { Type } from '@sinclair/typebox';
import { described } from '@jointly/kernel';
import { defineDocument, proposals, proposalShape, type ProposalDocument } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { defineQuery } from '../../core/queries/query';
import type { Claimed } from '../papers/evidence-files.service';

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
  answer: (_viewer, { paper, kind }: { paper: string; kind: ProposalDocument['kind'] }, models) =>
    models.proposals.countsOfPaper(paper, kind),
});

export const samePaper = defineField(proposalShape, 'samePaper', {
  description:
    'How far the decisions are on all proposals of its kind from its signed paper, such as the mandates of a list of members. Null if it has no paper, and for people who may not open signed lists.',
  type: samePaperShape,
  nullable: true,
  resolve: ({ evidence, kind }: ProposalDocument & { evidence: Claimed | null }, { ask }) =>
    evidence?.seesLists ? ask(counts, { paper: evidence.sha256, kind }) : null,
});
