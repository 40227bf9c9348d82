// One transfer pays for two competitors. The first is the coordinator's firm, so a third member approves its part.
import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, evidence, found } from '../../support/scenes/village';

const reference = 'Presser 0 and Presser 1 saffron';
const bankList = `Date;Text;Amount\n2026-02-16;${reference};+300.00`;

test('Members don’t learn from a split row who else paid, and a stand-in sees what a part does', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const { by, members } = await found(server, 'village', 3, ['coordinator', 'treasurer']);
  const { coordinator, treasurer } = by;
  const officersFirm = members[0]!;
  const payer = members[1]!;
  const standIn = members[2]!;
  const memberIds = [officersFirm.enterpriseId, payer.enterpriseId];
  await moveClock(server, '2026-02-02T08:00:00Z');
  const period = { periodStartsAt: '2026-01-01T00:00:00Z', periodEndsAt: '2027-01-01T00:00:00Z' };
  const dues = { title: 'Dues', account: 'revenue:dues', amount: birr(120), dueAt: '2026-06-30T00:00:00Z' };
  await coordinator.does(
    'decide',
    verdict(await treasurer.does('proposeCharges', { ...dues, ...period, memberIds }, proposals)),
  );
  const { me } = await coordinator.ask('{ me { person { id } } }');
  const mandate = { enterpriseId: memberIds[0], personId: me.person.id, scopes: ['COMMIT'], evidence };
  await coordinator.doesApproved('appointDelegate', mandate);
  await moveClock(server, '2026-02-20T08:00:00Z');

  const toPart = (id: string) => ({
    party: { kind: 'MEMBER', id },
    direction: 'IN',
    amount: birr(150),
    paidAt: '2026-02-16T09:00:00Z',
    reference,
  });
  async function enter(input: object): Promise<string[]> {
    const entered = await treasurer.does('enterPayments', input, proposals);
    await caughtUp(server);
    return entered['proposals'].map(({ id }: { id: string }) => id);
  }
  const approve = (id: string) => coordinator.does('decide', verdict({ proposals: [{ id }] }));
  const toItemId = (proposalId: string) => proposalId.replace('proposal_', '');
  // With the list as evidence, the coordinator could approve its own firm's part.
  const [firmsPartId = ''] = await enter({ payments: [{ ...toPart(officersFirm.enterpriseId), isPartOfRow: true }] });
  const [payersPartId = ''] = await enter({ payments: [toPart(payer.enterpriseId)], bankList });

  async function expectOnlyOfficersToRead(proposalId: string): Promise<void> {
    const query = `{
      item: node(id: "${toItemId(proposalId)}") { ... on AccountItem { reference } }
      proposal: node(id: "${proposalId}") { ... on Proposal { reference } }
      search(text: "saffron", first: 5) { nodes { subject { id } } }
    }`;
    const hidden = { reference: null };
    expect(await payer.by.ask(query)).toEqual({ item: hidden, proposal: hidden, search: { nodes: [] } });
    const shown = await treasurer.ask(query);
    expect(shown).toMatchObject({ item: { reference }, proposal: { reference } });
    expect(shown.search.nodes).toContainEqual({ subject: { id: toItemId(proposalId) } });
    const list = `{ accountItems(first: 9, partyId: "${payer.enterpriseId}") { nodes { reference } } }`;
    expect(JSON.stringify(await payer.by.ask(list))).not.toContain('saffron');
  }

  await step('shows the text of the row only to officers', () => expectOnlyOfficersToRead(payersPartId));

  await step('shows the stand-in the effect, but neither the bills nor the text', async () => {
    const query = `{ node(id: "${firmsPartId}") { ... on Proposal {
      reference changes { field } paymentEffect { items { id } itemCount credit { amount } }
    } } }`;
    const { node } = await standIn.by.ask(query);
    expect(node).toMatchObject({
      reference: null,
      paymentEffect: { items: [], itemCount: 1, credit: { amount: '30.00' } },
    });
    expect(node.changes).toContainEqual({ field: 'isPartOfRow' });
    expect(node.changes).not.toContainEqual({ field: 'reference' });
    expect((await officersFirm.by.ask(query)).node.paymentEffect).toBeNull();
  });

  await step('keeps the text hidden after a correction, and still knows the row', async () => {
    await approve(payersPartId);
    const correction = {
      ...toPart(payer.enterpriseId),
      paidAt: '2026-02-16T10:00:00Z',
      replaces: toItemId(payersPartId),
    };
    const [correctionId = ''] = await enter({ payments: [correction] });
    await approve(correctionId);
    await caughtUp(server);
    await expectOnlyOfficersToRead(correctionId);
    const { bankRows } = await treasurer.ask('query ($bankList: String) { bankRows(text: $bankList) { certainty } }', {
      bankList,
    });
    expect(bankRows).toEqual([{ certainty: 'ENTERED' }]);
  });
});
