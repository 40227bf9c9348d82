import { proposals, repeatLater, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { flour, recordRows } from '../../support/scenes/flour';
import { found } from '../../support/scenes/village';

test('A past purchase is recorded, objected to, corrected and withdrawn', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  afterTest(repeatLater(() => server));
  const village = await found(server, 'village', 3, ['coordinator', 'treasurer']);
  const { coordinator, treasurer } = village.by;
  const billedFlour = flour(village, { settlement: 'BILLED' });
  const entered = await coordinator.does('recordJointAction', billedFlour, `recordId ${proposals}`);
  const { recordId } = entered;
  const look = async (fields: string) =>
    (await treasurer.ask(`{ recordedAction(id: "${recordId}") { ${fields} } }`)).recordedAction;
  const saving = async () => (await look('saved { amount }')).saved.amount;

  await step('counts once the other officer has approved it', async () => {
    expect(await look(`phase ${proposals}`)).toEqual({ phase: 'WAITING', proposals: entered['proposals'] });
    expect(await coordinator.isRefused('decide', verdict(entered))).toBe('SAME_PERSON');
    await treasurer.does('decide', verdict(entered));
    expect(await look('phase isHard evidence { uri } comparisonEvidence { uri }')).toEqual({
      phase: 'RECORDED',
      isHard: true,
      evidence: { uri: 'file:paper.pdf' },
      comparisonEvidence: { uri: 'file:receipt.jpg' },
    });
    expect(await saving()).toBe('150.00');
  });

  await step('leaves out the part of a member that objects, until it is corrected', async () => {
    const { by, enterpriseId } = village.members[2]!;
    await by.does('objectToRecordedAction', { recordId, enterpriseId, reason: 'We took less.' });
    expect((await look('parts { answer objection }')).parts[2]).toEqual({
      answer: 'OBJECTED',
      objection: 'We took less.',
    });
    expect(await saving()).toBe('125.00');
    const correction = { ...billedFlour, corrects: recordId, rows: recordRows(village, 300, 250, 50) };
    await coordinator.doesApproved('recordJointAction', correction);
    await by.does('confirmRecordedAction', { recordId, enterpriseId });
    expect(await saving()).toBe('150.00');
    expect((await look('earlierVersions { title }')).earlierVersions).toHaveLength(1);
  });

  await step('is withdrawn by two people', async () => {
    await coordinator.doesApproved('withdrawRecordedAction', { recordId, reason: 'Entered twice.' });
    expect(await look('phase withdrawalReason')).toEqual({ phase: 'WITHDRAWN', withdrawalReason: 'Entered twice.' });
  });
});
