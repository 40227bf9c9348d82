import { once } from 'node:events';
import { request, type IncomingMessage } from 'node:http';
import { repeatLater, verdict, type Client } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, evidence, found } from '../../support/scenes/village';
import { hireRate, pressInService, slot } from '../../support/scenes/workshop';

const nothing = { consistencyToken: null, userErrors: [] };

test('A pending proposal is listed only for the people who may approve or reject it', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  afterTest(repeatLater(() => server));
  const village = await found(server, 'village', 1);
  const assetId = await pressInService(village, { approval: 'REQUIRED' });

  const waiting = async (who: Client, after: Client): Promise<{ id: string; kind: string }[]> =>
    (
      await who.ask(
        '{ proposals { id kind proposedBy { name } asset { title } enterprise { name } } }',
        {},
        after.token,
      )
    ).proposals;

  await step('waits for those who may decide, and for nobody else', async () => {
    const { by, enterpriseId } = village.members[0]!;
    const { inspector, verifier, treasurer, coordinator } = village.by;
    await coordinator.does('declareHireBaseline', { assetId, ...hireRate });
    const { proposals } = await by.does(
      'requestBooking',
      { assetId, enterpriseId, ...slot(7, '09:00', '11:00') },
      'proposals { id }',
    );
    expect(await waiting(inspector, by)).toEqual([
      {
        id: proposals[0].id,
        kind: 'BOOKING',
        proposedBy: { name: 'Delegate of Presser 0' },
        asset: { title: 'Filter press' },
        enterprise: { name: 'Presser 0' },
      },
    ]);
    expect((await waiting(verifier, by)).map(({ kind }) => kind)).toEqual(['BASELINE']);
    expect(await waiting(treasurer, by)).toEqual([]);
    expect(await waiting(by, by)).toEqual([]);
  });

  await step('is also shown to another member’s delegate, who may confirm a role', async () => {
    const { by } = village.members[0]!;
    const { coordinator } = village.by;
    const person = { person: { name: 'Saba', login: { subject: 'saba' } } };
    const { personId } = await coordinator.does('registerPerson', person, 'personId');
    const selection = 'proposals { id waitsFor { name } }';
    const { proposals } = await coordinator.does('grantRole', { personId, role: 'MEDIATOR' }, selection);
    expect(proposals[0].waitsFor).not.toContainEqual({ name: 'Delegate of Presser 0' });
    expect(await waiting(by, coordinator)).toMatchObject([{ id: proposals[0].id, kind: 'ROLE' }]);
    const decided = verdict({ proposals }, 'FOR', undefined, { subject: 'saba' });
    await by.does('decide', decided);
    expect(await waiting(by, by)).toEqual([]);
  });

  await step('waits for members’ delegates where no other officer can decide', async () => {
    const small = await found(server, 'small', 2, ['coordinator', 'treasurer']);
    const { coordinator, treasurer } = small.by;
    const { personId } = await coordinator.does('registerPerson', { person: { name: 'Saba' } }, 'personId');
    const treasurerId = (await treasurer.ask('{ me { person { id } } }')).me.person.id;
    await treasurer.does('revokeRole', { personId: treasurerId, role: 'TREASURER' });
    const selection = 'proposals { waitsFor { name } }';
    const { proposals } = await coordinator.does('grantRole', { personId, role: 'MEDIATOR' }, selection);
    expect(proposals[0].waitsFor).toContainEqual({ name: 'Delegate of Presser 0' });
  });

  await step('is decided by its id alone, under the rules of its kind', async () => {
    const { by } = village.members[0]!;
    const { inspector, treasurer } = village.by;
    const [booking] = await waiting(inspector, by);
    const approval = verdict({ ...nothing, proposals: [booking] });
    expect(await treasurer.isRefused('decide', approval)).toBe('NOT_PERMITTED');
    const turnsDown = verdict({ ...nothing, proposals: [booking] }, 'AGAINST');
    expect((await inspector.say('decide', turnsDown)).userErrors).toEqual([
      expect.objectContaining({ code: 'INVALID_INPUT', path: 'decisions.0.reason' }),
    ]);
    const selection = 'proposals { status waitsFor { id } } query { proposals { id } }';
    expect(await inspector.does('decide', approval, selection)).toMatchObject({
      proposals: [{ status: 'ACCEPTED', waitsFor: [] }],
      query: { proposals: [] },
    });
    expect(await inspector.isRefused('decide', approval)).toBe('NOT_AWAITING_APPROVAL');
  });

  await step('names who can decide it, and is accepted in a batch in which another decision fails', async () => {
    const { by, enterpriseId } = village.members[0]!;
    const { inspector } = village.by;
    const wish = { assetId, enterpriseId };
    const asked = await by.does(
      'requestBooking',
      { ...wish, ...slot(8, '09:00', '11:00') },
      'proposals { id waitsFor { name } }',
    );
    expect(new Set(asked.proposals[0].waitsFor.map(({ name }: { name: string }) => name))).toEqual(
      new Set(['Almaz', 'inspector']),
    );
    const { decisions } = verdict(asked);
    const both = { decisions: [{ proposalId: 'nothing', verdict: 'FOR' }, ...decisions] };
    const answer = await inspector.say('decide', both, 'proposals { status }');
    expect(answer.userErrors).toMatchObject([{ code: 'NOT_FOUND', path: 'decisions.0.proposalId' }]);
    expect(answer.proposals).toEqual([{ status: 'ACCEPTED' }]);
  });

  await step('waits for a treasurer who did not enter it, if it is a payment', async () => {
    const { treasurer, cashier } = village.by;
    const party = { kind: 'MEMBER', id: village.members[0]!.enterpriseId };
    const payment = {
      party,
      direction: 'IN',
      amount: birr('100'),
      paidAt: '2026-01-05T08:00:00Z',
      reference: 'transfer',
      evidence,
    };
    await treasurer.does('enterPayments', { payments: [payment] });
    expect(await waiting(treasurer, treasurer)).toEqual([]);
    const [entered] = await waiting(cashier, treasurer);
    expect(entered).toMatchObject({ kind: 'PAYMENT', enterprise: { name: 'Presser 0' } });
    await cashier.does('decide', verdict({ ...nothing, proposals: [entered] }, 'AGAINST', 'It never came.'));
    expect(await waiting(cashier, cashier)).toEqual([]);
  });

  await step('has an uploaded paper that opens by its link, and wrong uploads are refused', async () => {
    const { treasurer, cashier } = village.by;
    const photo = Buffer.concat([Buffer.from('\x89PNG\r\n\x1a\n', 'latin1'), Buffer.alloc(100_000, 7)]);
    const authorization = `Bearer ${await server.token('treasurer@village')}`;
    const asked = { method: 'POST', headers: { authorization, 'content-type': 'image/png' } };
    const sent = (body: Buffer) => fetch(`${server.url}/evidence`, { ...asked, body: new Uint8Array(body) });
    const kept = await sent(photo);
    expect(kept.status).toBe(201);
    const party = { kind: 'MEMBER', id: village.members[0]!.enterpriseId };
    const paid = { direction: 'IN', amount: birr('7'), paidAt: '2026-01-05T08:00:00Z', reference: 'cash' };
    await treasurer.does('enterPayments', { payments: [{ party, ...paid, evidence: await kept.json() }] });
    const { proposals } = await cashier.ask('{ proposals { evidence { path } } }', {}, treasurer.token);
    const { path } = proposals.at(-1).evidence;
    const shown = await fetch(server.url + path);
    expect([shown.headers.get('content-type'), Buffer.from(await shown.arrayBuffer())]).toEqual(['image/png', photo]);
    expect((await fetch(`${server.url}${path.slice(0, -1)}_`)).status).toBe(404);
    expect((await sent(Buffer.from('<script>'))).status).toBe(415);
    const announced = { ...asked, headers: { ...asked.headers, 'content-length': 10 * 1_048_576 + 1 } };
    const asking = request(`${server.url}/evidence`, announced);
    asking.flushHeaders();
    const [refused] = (await once(asking, 'response')) as [IncomingMessage];
    expect(refused.statusCode).toBe(413);
    refused.destroy();
    expect((await fetch(`${server.url}/evidence`, { method: 'POST' })).status).toBe(401);
  });
});
