import { CloseAssociation } from '../parties/association/leaving';
import { coordinator, hawi, memberId, oilCluster, personRegistered, Story, testAssociation } from '../testing';
import { personStream } from '../framework/streams';
import { allAggregates, allCommands } from './catalogue';

function closedStory(): Story {
  const story = new Story();
  story.world.tell(personStream(testAssociation, hawi), personRegistered(hawi));
  story.does(CloseAssociation, {});
  return story;
}

it('A closed association takes only commands about people, signing in, audits, its own end and repayments', () => {
  const { world, stream } = closedStory();
  const known = { association: { stream, revision: 0, state: world.state(stream) } };
  const command = { association: testAssociation, actor: coordinator, now: world.now, data: {} } as never;
  const listOpen = ({ category, commands }: (typeof allAggregates)[number]) => {
    const open = commands.filter(({ policies: [firstRule] }) => {
      try {
        return firstRule?.(command, {}, known)?.code !== 'ASSOCIATION_CLOSED';
      } catch {
        // Another rule needs the command's input.
        return true;
      }
    });
    return open.length > 0 && open.length === commands.length ? [category] : open.map(({ type }) => type);
  };
  const open = allAggregates.filter(({ category }) => category !== 'person').flatMap(listOpen);
  expect(open.filter((name) => !/^(Approve|Reject)(RevokeRole|AllowErasure|ReopenAssociation)$/.test(name))).toEqual(
    `platform GrantRole ConfirmRole RevokeRole AllowErasure ReopenAssociation TakeArchive WithdrawLeavingConsent
    AppointDelegate ConfirmMandate EndMandate identity PrepareSignInSheet ApproveSignInSheet RejectSignInSheet
    GiveOwnSignInCode SendSignInCode RecordSignInCodeFailed PrintSignInLink AddDevice EndJoinLink messages auditPermit finding
    paymentRecord programKeys feedReader MarkRepaid`.split(/\s+/),
  );
});

it('Only the details of people can be corrected in a closed association', () => {
  const story = closedStory();
  const correctEntry = allCommands.find(({ type }) => type === 'CorrectEntry')!;
  const correct = (id: string) => story.tries(correctEntry, { id, name: 'Another' }).refusal?.code;
  expect([hawi, memberId(1), oilCluster].map(correct)).toEqual([undefined, 'ASSOCIATION_CLOSED', 'ASSOCIATION_CLOSED']);
});
