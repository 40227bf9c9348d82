import { proposals, repeatLater, verdict, type Client } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { evidence, found, type Village } from '../../support/scenes/village';

type Member = Village['members'][number];

const criteria = { title: 'Pure oil', requirements: 'No additives.', years: 3, evidence };

async function readHolders(reader: Client, id: string, fields = 'standing code'): Promise<object[]> {
  const query = `query ($id: ID!) { qualityMark(id: $id) { holders(first: 5) { nodes { ${fields} } } } }`;
  return (await reader.ask(query, { id })).qualityMark.holders.nodes;
}

/** Resolves to the input with which the coordinator accepts the result. */
async function recordAudit(auditor: Client, holder: object, subject: string, passed: boolean) {
  const findings = passed ? 'The oil is pure.' : 'Two bottles have palm oil in them.';
  return verdict(await auditor.does('recordMarkAudit', { ...holder, subject, passed, findings, evidence }, proposals));
}

test('A member gets the licence for a quality mark, loses it after a failed audit, and gets it back', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  afterTest(repeatLater(() => server));
  const village = await found(server, 'village', 2);
  const { coordinator, inspector, verifier } = village.by;
  const [member, rival] = village.members as [Member, Member];
  const { markId } = await coordinator.does('setUpQualityMark', criteria, 'markId');
  const holder = { markId, enterpriseId: member.enterpriseId };

  await step('is given to a member that passes its audit', async () => {
    await member.by.does('applyForMark', { ...holder, products: ['Niger oil'], criteriaVersion: 1 });
    await coordinator.does('decide', await recordAudit(inspector, holder, 'APPLICATION', true));
    expect(await readHolders(member.by, markId)).toEqual([{ standing: 'VALID', code: expect.any(String) }]);
  });

  await step('tells no other member whether a check has found fault with it', async () => {
    expect(await readHolders(coordinator, markId, 'isWithdrawable')).toEqual([{ isWithdrawable: true }]);
    expect(await readHolders(rival.by, markId, 'isWithdrawable')).toEqual([{ isWithdrawable: false }]);
  });

  await step('is suspended after a failed audit, once the member has answered', async () => {
    const suspension = await recordAudit(inspector, holder, 'LICENCE', false);
    expect(await coordinator.isRefused('decide', suspension)).toBe('NOTICE_RUNS');
    await member.by.does('answerMarkNotice', { ...holder, reply: 'We have changed our bottler.' });
    await coordinator.does('decide', suspension);
    expect(await readHolders(member.by, markId)).toMatchObject([{ standing: 'SUSPENDED' }]);
  });

  await step('is valid again after the next audit is passed', async () => {
    await coordinator.does('decide', await recordAudit(verifier, holder, 'LICENCE', true));
    expect(await readHolders(member.by, markId)).toMatchObject([{ standing: 'VALID' }]);
  });

  await step('shows the old wording of its requirements to whoever approves a new one', async () => {
    const edit = { markId, criteriaVersion: 1, requirements: 'No additives at all.' };
    const selection = 'proposals { changes { field before { text } after { text } } }';
    const edited = await coordinator.does('editMarkRequirements', edit, selection);
    expect(edited.proposals[0].changes).toContainEqual({
      field: 'requirements',
      before: [{ text: 'No additives.' }],
      after: [{ text: 'No additives at all.' }],
    });
  });
});
