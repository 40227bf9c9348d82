import { caughtUp } from '../../support/harness/caught-up';
import { proposals, verdict, type Client } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, evidence, found } from '../../support/scenes/village';

test('A split leaves no work for others after a withdrawal, an objection or an erasure', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const { by, members } = await found(server, 'village', 3, ['coordinator', 'treasurer']);
  await by.coordinator.doesApproved('changeRules', { membersMayStart: true });
  const { by: author, enterpriseId } = members[0]!;
  const rows = members.map((member) => ({ enterpriseId: member.enterpriseId }));
  const split = (title: string) =>
    author.does('splitExpense', { enterpriseId, title, paid: birr(90), rows }, `recordId ${proposals}`);
  async function ask(person: Client, query: string) {
    await caughtUp(server);
    return JSON.stringify(await person.ask(query));
  }
  const tasks = '{ me { toDo { command } } }';
  const boxes = await split('Boxes');
  const tape = await split('Tape');
  const glue = await split('Glue');
  const reason = `{ recordedAction(id: "${tape['recordId']}") { rejectionReason } }`;

  await step('only its author lists a split that it took back', async () => {
    const decisions = [{ proposalId: tape['proposals'][0].id, verdict: 'WITHDRAW', reason: 'I was ill.' }];
    await author.does('decide', { decisions });
    const list = '{ recordedActions(first: 2) { nodes { title } } }';
    expect(await ask(by.treasurer, list)).toMatch(/Glue.*Boxes/);
    expect(await ask(author, list)).toMatch(/Glue.*Tape/);
    expect(await ask(by.treasurer, reason)).toContain('I was ill.');
  });

  await step('an objection is no task', async () => {
    await by.treasurer.does('decide', verdict(boxes));
    await members[1]!.by.does('objectToRecordedAction', { ...rows[1], recordId: boxes['recordId'], reason: 'Not us.' });
    expect(await ask(by.treasurer, tasks)).not.toContain('recordJointAction');
    expect(await ask(members[2]!.by, tasks)).toContain('confirmRecordedAction');
  });

  await step('a split of the same amount among other members is no repeat', async () => {
    const rope = { ...rows[1], title: 'Rope', paid: birr(90), rows: rows.slice(1) };
    const { recordId } = await members[1]!.by.does('splitExpense', rope, 'recordId');
    expect(await ask(by.treasurer, `{ recordedAction(id: "${recordId}") { similarActions { id } } }`)).toContain('[]');
  });

  await step('officers bill several splits of one day under the members’ titles', async () => {
    for (const [title, paid] of Object.entries({ Soap: birr(36), Salt: birr(72) })) {
      const sharing = rows.slice(1).map((row) => ({ ...row, quantity: '1' }));
      const terms = { title, happenedAt: '2026-01-02T09:00:00Z', rows: sharing };
      const entered = await members[2]!.by.does(
        'splitExpense',
        { ...rows[2], ...terms, paid },
        `recordId ${proposals}`,
      );
      await by.treasurer.does('decide', verdict(entered));
      const bills = { kind: 'PURCHASE', settlement: 'BILLED', amount: paid, paidBy: [{ ...rows[2], amount: paid }] };
      await by.coordinator.doesApproved('recordJointAction', {
        ...terms,
        ...bills,
        evidence,
        corrects: entered['recordId'],
      });
    }
    const list = await ask(by.treasurer, '{ recordedActions(first: 9) { nodes { title settlement } } }');
    for (const title of ['Soap', 'Salt']) expect(list).toContain(JSON.stringify({ title, settlement: 'BILLED' }));
  });

  await step('the author is erased', async () => {
    await by.coordinator.doesApproved('endMembership', { enterpriseId, reason: 'Closed.' });
    await by.coordinator.does('eraseEntry', { id: enterpriseId, reason: 'NO_LONGER_NEEDED' });
    expect(await ask(by.treasurer, reason)).not.toContain('I was ill.');
    expect(await by.treasurer.isRefused('decide', verdict(glue))).toBe('ENTERPRISE_ERASED');
    expect(await ask(members[2]!.by, tasks)).not.toContain('confirmRecordedAction');
  });
});
