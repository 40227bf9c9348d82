import { proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { birr, found } from '../../support/scenes/village';
import { requestsAbout } from './requests';

test('No mutation denies a split to those who see it, and none reveals it to anybody else', async () => {
  const server = await SpawnedServer.here(undefined, { JOINTLY_WORK_PER_PERSON: '1000000' });
  afterTest(() => server.discard());
  const { by, members } = await found(server, 'village', 3, ['coordinator', 'treasurer']);
  const payer = members[0]!;
  const debtor = members[1]!;
  const outsider = members[2]!;
  await by.coordinator.doesApproved('changeRules', { membersMayStart: true });
  const rows = [payer, debtor].map(({ enterpriseId }) => ({ enterpriseId }));
  const split = { enterpriseId: payer.enterpriseId, title: 'Boxes', paid: birr(120), rows };
  const entered = await payer.by.does('splitExpense', split, `recordId ${proposals}`);
  await by.treasurer.does('decide', verdict(entered));

  /** Sends every mutation that can name a record. Returns the refusals, by the mutation's name. */
  async function tryAll(sender: typeof payer.by, enterpriseId: string, recordId: string) {
    const [requests] = requestsAbout({ recordId, enterpriseId, debtorId: payer.enterpriseId }, recordId);
    const refusals: Record<string, { code: string; path: string | null } | undefined> = {};
    for (const { name, query, variables } of requests) {
      const { input } = variables as { input: object };
      if (!('recordId' in input) && name !== 'splitExpense') continue;
      const corrects = name === 'splitExpense' ? recordId : undefined;
      const { body } = await sender.inTurn(query, { input: { ...input, corrects } });
      refusals[name] = body.data[name].userErrors[0];
    }
    return refusals;
  }

  const { recordId } = entered;
  const ofOutsider = await tryAll(outsider.by, outsider.enterpriseId, recordId);
  expect(ofOutsider['markRepaid']).toEqual({ code: 'NOT_FOUND', path: 'recordId' });
  expect(ofOutsider).toEqual(await tryAll(outsider.by, outsider.enterpriseId, 'recorded_purchase_none'));

  const ofDebtor = await tryAll(debtor.by, debtor.enterpriseId, recordId);
  const ofCoordinator = await tryAll(by.coordinator, outsider.enterpriseId, recordId);
  for (const name of ['markRepaid', 'withdrawSplit', 'splitExpense'])
    expect([name, ofDebtor[name]?.code]).toEqual([name, 'NOT_PERMITTED']);
  const denials = [...Object.entries(ofDebtor), ...Object.entries(ofCoordinator)].filter(
    ([, refusal]) => refusal?.code === 'NOT_FOUND' && refusal.path !== 'enterpriseId',
  );
  expect(denials).toEqual([]);
});
