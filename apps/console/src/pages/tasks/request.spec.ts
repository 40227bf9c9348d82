import type { MessageInput } from '@jointly/console-contract';
import { proposalKindSchema } from '@jointly/domain';
import { writeLetter } from '../../messages/letter';
import { tasksInWords } from '../../messages/tasks';
import type { Waiting } from '../../parts/tasks/to-do.query';
import { shown, visitBy } from '../../shown-pages.fixture';

const round = { __typename: 'OrderRound', id: 'round_1', title: 'March' };
const bill = { headline: 'Pay a bill', sentences: [], brief: [], hasFigures: false, href: 'money' };

const propose = (kind: string, id: string) => ({
  ...{ __typename: 'Proposal', id, kind, round, subject: round, terms: [], warnings: [] },
  ...{ proposedAt: '2026-03-01T07:00:00Z', proposedBy: { name: 'Almaz' }, amount: null },
  changes: kind === 'PAYMENT' ? [{ field: 'kind', before: [], after: [{ field: 'kind', text: kind }] }] : [],
});

describe.each([
  ['an officer', ['TREASURER']],
  ['a stand-in', []],
])('The message to %s', (_, roles) => {
  it.each(Object.keys(proposalKindSchema.words))(
    'names a batch of the kind %s once, and links to its form',
    async (kind) => {
      const older = ['a', 'b', 'c', 'd'].map((letter) => propose('RULES', `proposal_${letter}`));
      const batch = [propose(kind, 'proposal_1'), propose(kind, 'proposal_2')];
      const proposals = [...older, ...batch];
      const toDo = proposals.map((subject) => ({ command: 'decide', subject })) as unknown as Waiting[];
      const joinRequests = batch.map(({ id }, index) => ({
        id: `request_${index}`,
        name: 'Dan',
        firm: 'Damson',
        match: { id, mayApprove: true, replacedContacts: [], removedDelegates: [] },
      }));
      const visit = visitBy(roles, () => ({ me: { toDo }, proposals, joinRequests }));
      const tasks = batch.map(({ id }) => ({ subjectId: id, command: 'decide', standsIn: roles.length === 0 }));
      const input = { tasks, origin: '', printedLinkIds: [] } as unknown as MessageInput;
      const paragraphs = tasksInWords(visit, toDo, input);
      expect(paragraphs).toHaveLength(1);
      const { link } = writeLetter(visit, [bill, ...paragraphs], input).parts;
      const [page, part] = link!.split(/[/?]/);
      expect(await shown(visit, page!, part)).toMatch(/value="(proposalId=)?proposal_1/);
    },
  );
});
