import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { Cafes, euros } from '../../support/scenes/cafes';
import { phoneOf } from './crowd';
import { isReachedBy, Receivers } from './receivers';

test('Messages name who paid, who objects and why, and who asks to be repaid', async () => {
  const receivers = await Receivers.start();
  const cafes = await Cafes.found(await SpawnedServer.here(undefined, receivers.settings));
  afterTest(() => cafes.server.discard().then(() => receivers.stop()));
  await cafes.approved('changeRules', { splitsAtOnce: true });
  const [payer, debtor, objector] = cafes.village.members.slice(2);
  for (const [index, member] of [payer!, debtor!].entries())
    await isReachedBy(cafes.village, member.personId, { phone: phoneOf(index) });

  const { enterpriseId } = payer!;
  const rows = [payer!, debtor!, objector!].map((member) => ({ enterpriseId: member.enterpriseId }));
  const { recordId } = await payer!.by.does(
    'splitExpense',
    { enterpriseId, title: 'Boxes', paid: euros(90), rows },
    'recordId',
  );
  await cafes.moveTo('01-06');
  await receivers.told(phoneOf(1), 'Presser 2 paid for');

  await debtor!.by.does('confirmRecordedAction', { recordId, enterpriseId: debtor!.enterpriseId });
  await objector!.by.does('objectToRecordedAction', {
    recordId,
    enterpriseId: objector!.enterpriseId,
    reason: 'I took none',
  });
  await payer!.by.does('remindDebtor', { enterpriseId, debtorId: debtor!.enterpriseId });
  await cafes.moveTo('01-07');
  await receivers.told(phoneOf(0), 'Presser 4 objects');
  await receivers.told(phoneOf(0), 'I took none');
  await receivers.told(phoneOf(1), 'Presser 2 paid for you, and asks you to repay');
  expect(receivers.posts.findLast(({ to }) => to === phoneOf(1))?.text).toContain('30.00');
});
