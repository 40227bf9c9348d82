import { eventually, moveClock, proposals, verdict, type Client, repeatLater } from '../../support/harness/client';
import { decide, foundCompany, paysShares, registerCompany } from '../../support/scenes/company';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { statutes } from '../../support/scenes/statutes';
import { birr, found, opening } from '../../support/scenes/village';

test('A consortium is founded, holds votes, keeps its own accounts and becomes a legal person', async () => {
  const proposal = (over: object = {}) => ({
    clusterId: village.clusterId,
    title: 'REOP plc',
    registrationDueAt: '2027-01-01T00:00:00Z',
    rulePackId: 'ethiopia_plc',
    rules: statutes(),
    ...over,
  });
  const signature = ({ enterpriseId }: { readonly enterpriseId: string }) => ({
    consortiumId,
    enterpriseId,
    shares: 1,
    statutesVersion: 1,
  });
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  afterTest(repeatLater(() => server));
  let village = await found(server, 'village', 4);
  const { coordinator } = village.by;
  const consortiumId: string = (await coordinator.does('proposeConsortium', proposal(), 'consortiumId'))
    .consortiumId as string;

  const look = async (who: Client, fields: string) =>
    (await who.ask(`query ($id: ID!) { consortium(id: $id) { ${fields} } }`, { id: consortiumId })).consortium;

  const paidBack = async (partyId: string): Promise<object[]> =>
    (
      await village.by.treasurer.ask(
        'query ($partyId: ID!) { accountItems(first: 10, partyId: $partyId, open: true) { nodes { inFavourOf open { amount } } } }',
        { partyId },
      )
    ).accountItems.nodes;

  await step('is founded, decides, and pays 16,000 birr for a share of 20,000 after a year of loss', async () => {
    const { treasurer } = village.by;
    await foundCompany(village, consortiumId);
    await paysShares(village, birr(20_000));
    await registerCompany(village, consortiumId);
    const [chair, leaver, keeper] = village.members;
    const passed = { result: { outcome: 'PASSED', quorum: { clause: 'art. 5' } } };
    const agenda = [
      { subject: 'ELECT', personId: chair!.personId, office: 'CHAIR' },
      { subject: 'ELECT', personId: keeper!.personId, office: 'TREASURER' },
      { subject: 'APPROVE_ACCOUNTS', amount: birr(64_000) },
    ];
    const when = { startsAt: '2026-02-02T08:00:00Z', endsAt: '2026-02-02T10:00:00Z' };
    expect(await decide(server, village, { consortiumId, agenda, ...when })).toEqual([passed, passed, passed]);

    await leaver!.by.does('leaveConsortium', { consortiumId, enterpriseId: leaver!.enterpriseId });
    await moveClock(server, '2026-06-01T00:00:00Z');
    expect(
      await eventually(
        () => paidBack(leaver!.enterpriseId),
        (items) => items.length > 0,
      ),
    ).toEqual([{ inFavourOf: 'PARTY', open: { amount: '16000.00' } }]);
    expect(await look(leaver!.by, 'phase members officers { office person { name } } capTable { shares }')).toEqual({
      phase: 'ACTIVE',
      members: 3,
      capTable: [],
      officers: [
        { office: 'CHAIR', person: { name: 'Delegate of Presser 0' } },
        { office: 'TREASURER', person: { name: 'Delegate of Presser 2' } },
      ],
    });
    const party = { kind: 'MEMBER', id: leaver!.enterpriseId };
    const paid = { party, book: consortiumId, direction: 'OUT', amount: birr(16_000), reference: 'Share' };
    const ordered = await chair!.by.does('enterPayments', { payments: [{ ...paid, paidAt: when.endsAt }] }, proposals);
    await keeper!.by.does('decide', verdict(ordered));
    treasurer.token = keeper!.by.token;
    expect(await paidBack(leaver!.enterpriseId)).toEqual([]);
    // What the company has coming is no row of the association's bank.
    const { bankRows } = await treasurer.ask('{ bankRows(text: "18/01/27;80000.00;REOP") { certainty } }');
    expect(bankRows).toEqual([{ certainty: 'UNKNOWN' }]);
  });

  await step('lists a transfer in its book beside the items of its parties', async () => {
    const [chair, , keeper] = village.members;
    const transfer = { book: consortiumId, from: 'BANK', to: 'CASH', amount: birr(100), reason: 'Petty cash.' };
    await keeper!.by.does('decide', verdict(await chair!.by.does('enterTransfer', transfer, proposals)));
    const items = 'query ($book: ID) { accountItems(first: 100, book: $book) { nodes { kind party { id } } } }';
    const { nodes } = (await keeper!.by.ask(items, { book: consortiumId })).accountItems;
    expect(nodes).toContainEqual(expect.objectContaining({ kind: 'TRANSFER' }));
  });

  await step('pays a bill without a party, from its own account or from the association’s', async () => {
    const [chair, , keeper] = village.members;
    const items = `{ accountItems(first: 9, book: "${consortiumId}", open: true) { nodes { id party { id } open { amount } } } }`;
    const open = async () => (await keeper!.by.ask(items)).accountItems.nodes;
    // The association still holds what the founders paid.
    const [held] = await open();
    expect(held).toMatchObject({ party: null, open: { amount: '80000.00' } });
    const paid = { book: consortiumId, direction: 'IN', amount: birr(40_000), paidAt: '2026-05-31T08:00:00Z' };
    const payments = [consortiumId, 'association'].map((id) => {
      return { ...paid, party: { kind: 'BOOK', id }, obligationId: held.id, reference: id };
    });
    const mistyped = [{ ...payments[1], book: 'REOP plc!' }];
    expect(await chair!.by.isRefused('enterPayments', { payments: mistyped })).toBe('INVALID_INPUT');
    await keeper!.by.does('decide', verdict(await chair!.by.does('enterPayments', { payments }, proposals)));
    expect(await open()).toEqual([]);
  });

  await step('proposes these payments in the association’s book, unless somebody enters them there', async () => {
    const { coordinator, cashier } = village.by;
    const waiting = async () =>
      (await coordinator.ask('{ proposals(kinds: [PAYMENT]) { id } }', {}, cashier.token)).proposals;
    const company = (await look(coordinator, 'enterprise { id }')).enterprise.id;
    cashier.token = village.members[2]!.by.token;
    expect(await waiting()).toHaveLength(2);
    const paid = { direction: 'OUT', amount: birr(40_000), paidAt: '2026-05-30T08:00:00Z', reference: 'Capital' };
    await cashier.does('enterPayments', { payments: [{ ...paid, party: { kind: 'MEMBER', id: company } }] });
    const both = await waiting();
    expect(both).toHaveLength(2);
    await coordinator.does('decide', verdict({ proposals: both }));
    village.by.treasurer.token = coordinator.token;
    expect([await waiting(), await paidBack(company)]).toEqual([[], []]);
  });

  await step('gives the task to answer a dispute to its own officers, not to the association’s', async () => {
    const [chair, leaver] = village.members;
    const { enterpriseId, by } = leaver!;
    const items =
      'query ($id: ID!, $book: ID) { accountItems(first: 9, partyId: $id, book: $book) { nodes { id kind } } }';
    const { nodes } = (await by.ask(items, { id: enterpriseId, book: consortiumId }, village.by.treasurer.token))
      .accountItems;
    const lineId = nodes.find(({ kind }: { kind: string }) => kind === 'CREDIT').id;
    const claim = { enterpriseId, lineId, reason: 'WRONG_FIGURE', statement: 'It was no year of loss.' };
    const { disputeId } = await by.does('openDispute', claim, 'disputeId');
    const asked = async (who: Client): Promise<boolean> =>
      (await who.ask('{ me { toDo { command subject { id } } } }', {}, by.token)).me.toDo.some(
        ({ command, subject }: { command: string; subject: { id: string } | null }) =>
          command === 'addDisputeStatement' && subject?.id === disputeId,
      );
    expect(await Promise.all([chair!.by, village.by.coordinator, by].map(asked))).toEqual([true, false, false]);
    await by.does('withdrawDispute', { disputeId });
  });

  await step('accepts votes after later meetings were called, and hides agendas from non-members', async () => {
    const [voter, stranger] = village.members;
    for (const day of ['2026-06-10', '2026-11-01', '2026-11-02', '2026-11-03'])
      await village.by.coordinator.does('callMeeting', {
        consortiumId,
        title: day,
        startsAt: `${day}T08:00:00Z`,
        endsAt: `${day}T10:00:00Z`,
        agenda: [{ subject: 'DISSOLVE' }],
      });
    stranger!.by.token = village.by.coordinator.token;
    const visible = await look(stranger!.by, 'meetings(first: 4) { nodes { items { id } } }');
    await moveClock(server, '2026-06-10T08:00:00Z');
    const actions = `viewerActions(enterpriseId: "${voter!.enterpriseId}") { command refusal { code } }`;
    const { viewerActions } = await eventually(
      () => look(voter!.by, actions),
      (found) => found.viewerActions.some(canVote),
    );
    expect([
      visible.meetings.nodes.flatMap(({ items }: { items: object[] }) => items),
      viewerActions.some(canVote),
    ]).toEqual([[], true]);
  });

  await step('shows nobody the votes of others before they are counted', async () => {
    const [voter, , other] = village.members;
    const { enterpriseId, by } = voter!;
    const voted =
      'meetings(first: 4) { nodes { items { id result { votesFor } ballots { enterprise { id } choice } } } }';
    const choices = async (who: Client): Promise<unknown[]> => {
      who.token = by.token ?? who.token;
      const { meetings } = await look(who, voted);
      const items = meetings.nodes.flatMap(({ items: all }: { items: Voted[] }) => all) as Voted[];
      const open = items.find(({ result, ballots }) => !result && ballots.length > 0)!;
      if (who === by && !open.ballots.some(({ choice }) => choice))
        await by.does('castBallot', { itemId: open.id, enterpriseId, choice: 'AGAINST' });
      return open.ballots.flatMap(({ choice }) => choice ?? []);
    };
    await choices(by);
    expect([await choices(by), await choices(other!.by), await choices(village.by.coordinator)]).toEqual([
      ['AGAINST'],
      [],
      [],
    ]);
  });

  await step(
    'becomes a legal person for which its officers act, and calls capital only by a members’ decision',
    async () => {
      const { coordinator } = village.by;
      const [chair] = village.members;
      const { me } = await eventually(
        () => chair!.by.ask('{ me { enterprises { name } } }'),
        ({ me: { enterprises } }) => enterprises.length > 1,
      );
      expect(me.enterprises).toContainEqual({ name: 'REOP plc' });

      const target = { actionId: consortiumId, target: birr(20_000), closesAt: '2026-08-01T00:00:00Z' };
      expect(await coordinator.isRefused('openFunding', target)).toBe('DECIDED_BY_CONSORTIUM');
      const motion = { subject: 'CALL_CAPITAL', amount: birr(20_000), closesAt: '2026-08-01T00:00:00Z' };
      expect(await chair!.by.isRefused('makeOfficerDecision', { consortiumId, motion })).toBe('RESERVED');
      const terms = { demandClosesAt: '2026-07-20T00:00:00Z', commitmentsCloseAt: '2026-08-10T00:00:00Z' };
      const purchase = { ...opening(village, terms), book: consortiumId };
      expect(await coordinator.isRefused('openBulkPurchase', purchase)).toBe('NOT_PERMITTED');
      const seen = 'book { title } demanded { members }';
      const opened = await chair!.by.does('openBulkPurchase', purchase, `purchaseId bulkPurchase { ${seen} }`);
      expect(opened['bulkPurchase']).toEqual({ book: { title: 'REOP plc' }, demanded: { members: 0 } });
      const invited = { purchaseId: opened['purchaseId'], enterpriseIds: [village.members[2]!.enterpriseId] };
      expect(await coordinator.isRefused('inviteEnterprises', invited)).toBe('NOT_PERMITTED');
      await chair!.by.does('inviteEnterprises', invited);
      const listed = await chair!.by.ask(`{ bulkPurchases(first: 1) { nodes { ${seen} } } }`);
      expect(listed.bulkPurchases.nodes).toEqual([opened['bulkPurchase']]);

      await village.members[1]!.by.does('signStatutes', signature(village.members[1]!));
      const admitted = { subject: 'ADMIT', enterpriseId: village.members[1]!.enterpriseId };
      village = { ...village, members: village.members.filter((_, place) => place !== 1) };
      const when = { startsAt: '2026-06-20T08:00:00Z', endsAt: '2026-06-20T10:00:00Z' };
      await decide(server, village, { consortiumId, agenda: [admitted, motion], ...when });
      const { fundings } = await eventually(
        () => look(coordinator, 'fundings { target { amount } outcome }'),
        ({ fundings: all }) => all.length > 0,
      );
      expect(fundings).toEqual([{ target: { amount: '20000.00' }, outcome: null }]);
    },
  );

  for (const [what, verb, input, code, path] of [
    [
      'a rule that is no number',
      'proposeConsortium',
      () => proposal({ rules: statutes({ QUORUM: 'half' }) }),
      'INVALID_INPUT',
      'rules.4.value',
    ],
    [
      'division by nothing',
      'proposeConsortium',
      () => proposal({ rules: statutes({ QUORUM: '1/0' }) }),
      'INVALID_INPUT',
      'rules.4.value',
    ],
    ['no rules', 'proposeConsortium', () => proposal({ rules: [] }), 'INVALID_INPUT', 'rules'],
    ['an unknown law', 'proposeConsortium', () => proposal({ rulePackId: 'atlantis' }), 'NOT_FOUND', 'rulePackId'],
    [
      'a date that has passed',
      'proposeConsortium',
      () => proposal({ registrationDueAt: '2020-01-01T00:00:00Z' }),
      'DEADLINE_PASSED',
      'registrationDueAt',
    ],
    ['an unknown consortium', 'foundConsortium', () => ({ consortiumId: 'consortium_x' }), 'NOT_FOUND', 'consortiumId'],
    ['no shares', 'signStatutes', () => ({ ...signature(village.members[0]!), shares: 0 }), 'INVALID_INPUT', 'shares'],
    [
      'neither agenda nor first call',
      'callMeeting',
      () => ({ consortiumId, title: 'Nothing', startsAt: '2027-02-02T08:00:00Z', endsAt: '2027-02-02T10:00:00Z' }),
      'NO_AGENDA',
      'agenda',
    ],
  ] satisfies [string, string, () => object, string, string | null][])
    await step(`is refused with ${what}, naming the field`, async () => {
      const by = verb === 'signStatutes' ? village.members[0]!.by : village.by.coordinator;
      const { userErrors } = await by.say(verb, input());
      expect(userErrors).toMatchObject([{ code, path }]);
    });
});

const canVote = ({ command, refusal }: { readonly command: string; readonly refusal: unknown }): boolean =>
  command === 'castBallot' && refusal === null;

interface Voted {
  readonly id: string;
  readonly result: object | null;
  readonly ballots: readonly { readonly choice: string | null }[];
}
