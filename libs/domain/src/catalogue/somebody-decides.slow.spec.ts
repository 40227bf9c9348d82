// Nothing waits for nobody: every kind of proposal is put before two or three officers who are all members.
import * as fc from 'fast-check';
import { memoize, uniq } from 'es-toolkit';
import type { DomainEvent, EnterpriseId, PersonId, StreamId } from '@jointly/kernel';
import { lookUp } from '../framework/proposals';
import { associationStream, enterpriseStream } from '../framework/streams';
import { SplitExpense } from '../kinds/recorded-action/split/command';
import type { Role } from '../party-states/association/roles';
import {
  approvalsIn,
  decidingCommand,
  delegateAppointed,
  delegateOf,
  enterpriseRegistered,
  happened,
  memberAdmitted,
  memberId,
  officers,
  roleGranted,
  stateAfter,
  testAssociation,
  custodian,
} from '../testing';
import { decideOn } from '../testing/deciding';
import { allCommands, allProposals } from './catalogue';
import { stories } from './changes.fixture';
import { listThirdPersonRules } from './third-person';

/** Every proposal of the stories, with the log before its approval. The stories have all kinds of proposals. */
const cases = Object.values(stories).flatMap((story) => {
  const { world } = story();
  return approvalsIn(world).map(({ opening, effects: [approval] }) => {
    const proposal = lookUp(allProposals.opened, opening)!;
    const log = world.log.slice(0, world.log.indexOf(approval!));
    return {
      world,
      command: opening.metadata.command,
      proposal,
      log,
      proposer: proposal.proposedById ?? opening.metadata.actor,
      now: approval!.recordedAt,
    };
  });
});
type Case = (typeof cases)[number];

/** The proposer has the first of the roles. `firms` are the numbers of the members that the officers act for. */
const boards = fc.record({
  roles: fc
    .tuple(
      fc.constantFrom<Role[]>(['COORDINATOR', 'TREASURER'], ['TREASURER', 'COORDINATOR']),
      fc.constantFrom<Role[]>([], [], ['TREASURER'], ['INSPECTOR'], ['AWARD_COMMITTEE']),
    )
    .map((roles) => roles.flat()),
  firms: fc.array(fc.integer({ min: 1, max: 3 }), { minLength: 3, maxLength: 3 }),
});
type Board = typeof boards extends fc.Arbitrary<infer One> ? One : never;

/** A member without an officer. */
const outside = memberId(99);

/** The officers and custodians who can approve it, and whether the delegate of the member outside can. */
function findDeciders({ world, proposal, log, proposer, now }: Case, { roles, firms }: Board) {
  const isOfficer = officers.some(([person]) => person === proposer);
  const people = roles.map((_, at) => (at === 0 && isOfficer ? proposer : (`person_officer${at}` as PersonId)));
  const told = (stream: StreamId, events: readonly DomainEvent[]) => events.map((event) => happened(stream, 0, event));
  const appointed = (person: PersonId, enterpriseId: EnterpriseId) =>
    told(enterpriseStream(testAssociation, enterpriseId), [delegateAppointed(person, { enterpriseId })]);
  // A proposed change is checked again with the rights of its proposer.
  const held =
    proposal.kind === 'CHANGE' && roles[0] === 'TREASURER' ? [roles[1]!, roles[0], ...roles.slice(2)] : roles;
  const changed = [
    ...log.filter(({ type, data }) => type !== 'RoleGranted' || data['awaitsConfirmation']),
    ...told(
      associationStream(testAssociation),
      people.map((person, at) => roleGranted(person, held[at]!)),
    ),
    ...people.flatMap((person, at) => appointed(person, memberId(firms[at]!))),
    ...told(enterpriseStream(testAssociation, outside), [enterpriseRegistered(outside), memberAdmitted(outside)]),
    ...appointed(delegateOf(outside), outside),
  ];
  const stateOf = memoize((stream: StreamId) => stateAfter(changed, stream));
  const mayApprove = (actor: PersonId, member: object = {}): boolean => {
    const { definition, input } = decidingCommand(proposal.approve, {
      ...proposal,
      data: { ...proposal.data, ...member },
    });
    const command = { ...world.command(definition, input, actor), now, occurredAt: now };
    return !decideOn(definition, command, (stream) => ({ stream, revision: 0, state: stateOf(stream) })).refusal;
  };
  return {
    officers: [...people, custodian].filter((person) => mayApprove(person)),
    isOpenToDelegate: mayApprove(delegateOf(outside), { memberId: outside }),
  };
}

const listOutcomes = async () =>
  (await fc.sample(boards, { seed: 67, numRuns: 15 })).flatMap((board) =>
    cases.map((proposalCase) => ({ ...proposalCase, board, ...findDeciders(proposalCase, board) })),
  );

let outcomes: Awaited<ReturnType<typeof listOutcomes>>;
beforeAll(async () => {
  outcomes = await listOutcomes();
});

const commandsOf = (someOutcomes: typeof outcomes): string[] =>
  uniq(someOutcomes.map(({ proposal }) => proposal.approve)).sort();

/** These need a person in a role that the association may lack. `Proposal.noApprover` then says so. */
const needingRole: Readonly<Record<string, string>> = {
  ApproveDisputeOutcome: 'a mediator or the commission',
};

describe('With two or three officers who are members', () => {
  it('somebody can approve every proposal', () => {
    const stuck = outcomes.filter(({ officers, isOpenToDelegate }) => officers.length === 0 && !isOpenToDelegate);
    expect(commandsOf(stuck)).toEqual(Object.keys(needingRole));
  });

  it('the proposer never approves', () => {
    expect(commandsOf(outcomes.filter(({ officers, proposer }) => officers.includes(proposer)))).toEqual([]);
  });

  it('another member’s delegate may approve only proposals that no officer can approve, or the grant of a role', () => {
    const needless = outcomes.filter(({ officers, isOpenToDelegate }) => officers.length > 0 && isOpenToDelegate);
    expect(commandsOf(needless)).toEqual(['ConfirmRole']);
  });
});

describe('A form says beforehand that it can need a third person', () => {
  const silentCommands = allCommands.filter(
    (definition) => !definition.isStep && listThirdPersonRules(definition, { corrects: 'any' }).length === 0,
  );
  const listTypes = (reasons: Record<string, string>) => Object.values(reasons).join(' ').split(/\s+/).sort();

  it('if the rules refuse the other of two officers who own firms', () => {
    const pairsOfFirms = [
      [1, 2],
      [2, 1],
      [1, 3],
      [1, 1],
    ];
    const needsThird = (proposalCase: Case) =>
      pairsOfFirms.some((firms) =>
        findDeciders(proposalCase, { roles: ['COORDINATOR', 'TREASURER'], firms }).officers.every(
          (person) => person === custodian,
        ),
      );
    const unannounced = silentCommands.filter(({ type }) =>
      cases.filter(({ command }) => command === type).some(needsThird),
    );
    expect(unannounced.map(({ type }) => type).sort()).toEqual(
      listTypes({
        'It takes effect at once, and only a saving stays unproven': 'NoteGatePrices ReportCampaignSales',
        'Mediators decide': 'ProposeDisputeOutcome',
      }),
    );
  });

  it('if both officers acted for the member that splits an expense', () => {
    const split = cases.find(({ command }) => command === SplitExpense.type)!;
    const decidersWith = (firms: number[]) => findDeciders(split, { roles: ['COORDINATOR', 'TREASURER'], firms });
    expect(decidersWith([1, 2])).toEqual({ officers: ['person_officer1'], isOpenToDelegate: false });
    expect(decidersWith([1, 1])).toEqual({ officers: [], isOpenToDelegate: true });
    expect(listThirdPersonRules(SplitExpense, {})).toEqual(['SPLIT']);
  });

  it('unless there is a reason why it need not, also for commands that no story has', () => {
    // An officer may confirm what their own firm has said.
    const isMembersAnswer = /unless the \w+’s own delegate does it/;
    const waiting = silentCommands
      .filter(
        ({ type, steps, description }) =>
          steps || /takes two people/.test(description) || cases.some(({ command }) => command === type),
      )
      .filter(({ type, description }) => !type.endsWith('ByPhone') && !isMembersAnswer.test(description));
    expect(waiting.map(({ type }) => type).sort()).toEqual(listTypes(reasonsForSilence));
  });
});

const reasonsForSilence = {
  'The test above gives the reason': 'NoteGatePrices ProposeDisputeOutcome ReportCampaignSales',
  'The query `recordThirdPerson` warns of it': 'RecordJointAction WithdrawRecordedAction',
  'Its form says who has to agree, and no third person stands in': 'EraseEntry',
  'It is a member’s own answer': 'ChangeBooking RecordPhoneOrder',
  'It only proves a saving': 'CorrectPriceAlone DeclareBaseline DeclareHireBaseline',
  'It posts to no member’s account': `EnterExpense EnterIncome EnterIncomeOrExpense EnterTransfer RecordAcquisition
    RecordAssetCost RecordCampaignCost VoidAssetCost VoidCampaignCost`,
  'Its approver may act for any member': `ChangeAccessRules ChangeClusterStage ChangeOwnContacts ChangeRules CloseYear
    CorrectCluster CorrectEntry CorrectFoundersPayee CreateProgramKey EditMarkRequirements ElectLeader InviteSuppliers
    MoveBidDeadline PrepareSignInSheet ProposeDues ProposeOpeningList ProposePaymentAccount
    RecordOffer ReopenYear ReportVotes ResumeProgramKey
    AllowArchive AllowErasure CloseAssociation ReopenAssociation`,
  'It is one of two steps by different people': `AgreeOnSharing BridgeGrant
    CallGuarantee ConfirmFirstContacts ConfirmRoundHandOuts InspectDelivery OpenBids RecordGrant
    RecordRoundExtra RecordRoundHandOut RecordSaleLotResult`,
  'Only the system sends it': 'ContinuePurchase',
};
