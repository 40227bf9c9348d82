import { caughtUp } from '../../support/harness/caught-up';
import { proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { birr, found } from '../../support/scenes/village';
import { send, signIn } from '../driver';

test('Correcting a guarantor’s payment keeps the guarantor as its payer, unless the payment is moved to another member', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2);
  const { by, members } = village;
  const [debtorId, guarantorId] = members.map(({ enterpriseId }) => enterpriseId);
  const enter = async (mutation: string, input: object) => {
    await by.coordinator.does('decide', verdict(await by.treasurer.does(mutation, input, proposals)));
    await caughtUp(server);
  };
  const findLatest = async (partyId: string | undefined) => {
    const query = `{ accountItems(last: 1, partyId: "${partyId}") { nodes { id amount { amount } payer { id } } } }`;
    return (await by.treasurer.ask(query)).accountItems.nodes[0];
  };
  const period = { periodStartsAt: '2026-01-01T00:00:00Z', periodEndsAt: '2026-12-31T00:00:00Z' };
  const rates = [{ amount: birr(200) }];
  await enter('proposeDues', { title: 'Dues', ...period, dueAt: '2026-02-01T00:00:00Z', rates });
  const payment = {
    party: { kind: 'MEMBER', id: debtorId },
    payer: { kind: 'MEMBER', id: guarantorId },
    obligationId: (await findLatest(debtorId)).id,
  };
  const paid = { direction: 'IN', amount: birr(150), paidAt: '2026-01-02T00:00:00Z', reference: 'Slip 3' };
  await enter('enterPayments', { payments: [{ ...payment, ...paid }] });
  const [treasurer] = await signIn(server, village, [by.treasurer]);
  const correctionPage = `${server.url}/village/money/items/${(await findLatest(debtorId)).id}/correct`;

  await treasurer.goto(correctionPage);
  await send(treasurer, 'Save the correction', { Amount: '105' });
  expect(await findLatest(debtorId)).toMatchObject({ amount: { amount: '105.00' }, payer: { id: guarantorId } });

  const { proposals: waiting } = await by.coordinator.ask('{ proposals(first: 1) { id } }');
  await by.coordinator.does('decide', verdict({ proposals: waiting }, 'AGAINST', 'It was its own payment.'));
  await treasurer.goto(correctionPage);
  await treasurer.getByLabel('Member or supplier').selectOption('Presser 1');
  await send(treasurer, 'Save the correction');
  expect(await findLatest(guarantorId)).toMatchObject({ amount: { amount: '150.00' }, payer: null });
});
