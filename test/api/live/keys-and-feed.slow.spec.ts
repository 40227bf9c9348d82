import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import { WebSocket } from 'ws';
import { send, signIn } from '../../console/driver';
import { Client, moveClock, proposals, verdict } from '../../support/harness/client';
import { jointly } from '../../support/harness/command-line';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { step } from '../../support/harness/story';
import { birr, found, giveRole, opening, type Village } from '../../support/scenes/village';
import { approvedKey, book, feedFields, Follower, sendWith } from './follower';
import { exchange, refresh } from '../sessions/app';
import { Listener } from './listener';

let server: SpawnedServer;
let village: Village;
let auditor: string;
const purchases: string[] = [];
const permit = { role: 'AUDITOR', end: '2026-06-01T00:00:00Z' };

beforeAll(async () => {
  server = await SpawnedServer.here();
  village = await found(server, 'village', 1, ['coordinator', 'treasurer', 'cashier']);
  await giveRole(server, village, 'auditor', { ...permit, scope: { purpose: 'Yearly audit' } });
  auditor = await server.token('auditor');
  for (let count = 0; count < 2; count++)
    purchases.push(
      (await village.by.coordinator.does('openBulkPurchase', opening(village), 'purchaseId'))['purchaseId'],
    );
  await book(village, 100);
});
afterAll(() => server.discard());

const read = async (token: string, types?: string[]) => (await new Follower(token, types).catchUp(server)).events;
const typesIn = async (token: string) => new Set((await read(token)).map(({ type }) => type));
const feed = `{ eventFeed { ${feedFields} } }`;

test('Auditors and programs with a key read the event feed', async () => {
  await step('The feed', async () => {
    await step('gives an auditor every event in order, with names encrypted', async () => {
      const events = await read(auditor);
      expect(events.map(({ sequence }) => sequence)).toEqual(events.map((_, index) => index + 1));
      expect(events.find(({ type }) => type === 'PersonRegistered').data.name).toHaveProperty('ciphertext');
      expect(JSON.stringify(events)).not.toMatch(/Almaz|Delegate of/);
    });

    await step('is filtered by type, and by the joint actions of a permit', async () => {
      const opened = async (token: string) =>
        (await read(token, ['BulkPurchaseOpened'])).map(({ data }) => data.purchaseId);
      await giveRole(server, village, 'donor', { ...permit, scope: { purpose: 'Our grant', actions: [purchases[1]] } });
      expect(await opened(auditor)).toEqual(purchases);
      expect(await opened(await server.token('donor'))).toEqual([purchases[1]]);
    });

    for (const who of ['delegate0', 'coordinator', 'treasurer'])
      await step(`is withheld from the ${who}`, async () => {
        await expect(read(await server.token(`${who}@village`))).rejects.toThrow(/^Only auditors/);
      });

    for (const [args, field] of [
      ['types: ["ItemPostd"]', 'types'],
      ['types: []', 'types'],
      ['after: "abc"', 'after'],
      ['first: 101', 'first'],
    ] as const)
      await step(`refuses ${args}`, async () => {
        const { errors } = await sendWith(server.url, auditor, `{ eventFeed(${args}) { nodes { id } } }`);
        expect(errors[0].extensions).toMatchObject({ code: 'BAD_USER_INPUT', field });
      });

    await step('records one FeedRead for each reader and day, so that a subscriber does not wake itself', async () => {
      const looks = async () => (await read(auditor, ['FeedRead'])).length;
      const listener = new Listener(server.url, auditor);
      const heard = listener.subscribe(`subscription { eventFeed(first: 1, types: ["FeedRead"]) { ${feedFields} } }`);
      await pause(1_000);
      // The auditor and the donor have looked.
      expect(await looks()).toBe(2);
      await moveClock(server, '2026-01-06T08:00:00Z');
      await heard.message(() => heard.messages.length >= 3);
      await pause(1_000);
      expect([await looks(), heard.messages.length]).toEqual([3, 3]);
      await listener.close();
    });

    await step('ends an auditor’s subscription with the permit', async () => {
      const donor = await Client.of(server, 'donor', 'village');
      const listener = new Listener(server.url, await server.token('donor'));
      const heard = listener.subscribe(`subscription ${feed}`);
      await heard.message();
      const personId = (await donor.ask('{ me { person { id } } }')).me.person.id;
      await village.by.coordinator.doesApproved('revokeRole', { personId, role: 'AUDITOR' });
      expect(await heard.ending()).toMatchObject({ code: 'FORBIDDEN' });
      await listener.close();
    });

    await step('is withheld from an auditor who is also a treasurer, since it has the ballots', async () => {
      const officer = await giveRole(server, village, 'officer', { ...permit, scope: { purpose: 'Own audit' } });
      const token = await server.token('officer');
      expect(await typesIn(token)).toContain('AssociationFounded');
      const personId = (await officer.ask('{ me { person { id } } }')).me.person.id;
      const granted = await village.by.coordinator.does('grantRole', { personId, role: 'TREASURER' }, proposals);
      await village.by.treasurer.does('decide', verdict(granted, 'FOR', undefined, { subject: 'officer' }));
      await expect(read(token)).rejects.toThrow(/^The feed shows how each member voted/);
    });
  });

  await step('A program key', async () => {
    const input = { name: 'Books', scopes: ['MONEY'], endsAt: '2026-12-01T00:00:00Z' };

    await step('shows its secret once, and the log has only its hash', async () => {
      const make = () =>
        village.by.treasurer.does('createProgramKey', { ...input, idempotencyKey: 'once' }, 'programKeyId secret');
      const first = await make();
      const again = await make();
      expect(again).toMatchObject({ programKeyId: first['programKeyId'], secret: null });
      expect(JSON.stringify(await read(auditor))).not.toContain(first['secret'].split('.').at(-1));
      await village.by.treasurer.does('revokeProgramKey', { programKeyId: first['programKeyId'] });
    });

    await step('reads only the events of its scopes, and never logins', async () => {
      const money = await typesIn((await approvedKey(village, ['MONEY'])).secret);
      expect(money).toEqual(new Set(['AssociationFounded', 'ItemEntered', 'ItemPosted']));
      const others = await typesIn((await approvedKey(village, ['JOINT_ACTIONS', 'MEMBERS', 'GOVERNANCE'])).secret);
      expect([...(await typesIn(auditor))].filter((type) => !others.has(type)).sort()).toEqual([
        'IdentityLinked',
        'ItemEntered',
        'ItemPosted',
      ]);
    });

    await step('can do nothing else, and obtains no code or session', async () => {
      const { secret } = await approvedKey(village, ['MONEY']);
      for (const query of [
        '{ me { roles } signInSheets { id } trialBalance { account } programKeys { id } }',
        'mutation { registerSupplier(input: { idempotencyKey: "a", name: "A" }) { supplierId } }',
        '{ sessions { id } }',
        'mutation { endSession(input: { idempotencyKey: "a", sessionId: "a" }) { consistencyToken } }',
        'mutation { giveOwnSignInCode(input: { idempotencyKey: "a" }) { consistencyToken } }',
      ]) {
        const answer = await sendWith(server.url, secret, query);
        expect(Object.values(answer.data ?? {}).filter(Boolean)).toEqual([]);
        expect(JSON.stringify(answer)).toContain('can only read');
      }
      for (const answer of [await exchange(server, secret), await refresh(server, { refresh_token: secret })])
        expect(answer).toMatchObject({ status: 400, error: 'invalid_grant' });
      const headers = { authorization: `Bearer ${secret}` };
      expect((await fetch(`${server.url}/log-export`, { headers })).status).toBe(401);
      const listener = new Listener(server.url, secret);
      expect(await listener.subscribe('subscription { myTasksChanged { command } }').ending()).toMatchObject({
        code: 'FORBIDDEN',
      });
      await listener.close();
    });

    await step('gets the names of firms and suppliers only with the scope NAMES, and no person’s', async () => {
      const names = (token: string, ids?: string[]) =>
        sendWith(server.url, token, 'query ($ids: [ID!]) { partyNames(ids: $ids) { id name memberNumber } }', { ids });
      const { secret: without } = await approvedKey(village, ['MONEY', 'JOINT_ACTIONS', 'MEMBERS', 'GOVERNANCE']);
      for (const token of [without, auditor, await server.token('delegate0@village')])
        expect((await names(token)).data).toEqual({ partyNames: null });
      const { secret } = await approvedKey(village, ['NAMES']);
      const { enterpriseId, personId } = village.members[0]!;
      const firm = { id: enterpriseId, name: 'Presser 0' };
      const supplier = { id: village.supplierId, name: expect.any(String), memberNumber: null };
      expect((await names(secret)).data.partyNames).toMatchObject([firm, supplier]);
      expect((await names(secret, [personId, enterpriseId])).data.partyNames).toMatchObject([firm]);
      expect(await typesIn(secret)).toEqual(new Set(['AssociationFounded']));
    });

    await step('is refused if it is cut off or names another association', async () => {
      const { secret } = await approvedKey(village, ['MONEY']);
      for (const wrong of [secret.slice(0, -1), secret.replace('village', 'other'), 'jointly_key.'])
        expect(await sendWith(server.url, wrong, feed)).toMatchObject({ status: 401 });
    });

    await step('ends with its maker’s role, and its connection is closed', async () => {
      const { cashier, coordinator } = village.by;
      const made = await cashier.does('createProgramKey', input, `secret ${proposals}`);
      await coordinator.does('decide', verdict(made));
      const heard = new Listener(server.url, made['secret']).subscribe(`subscription ${feed}`);
      await heard.message();
      const personId = (await cashier.ask('{ me { person { id } } }')).me.person.id;
      await coordinator.doesApproved('revokeRole', { personId, role: 'TREASURER' });
      expect(await heard.ending()).toEqual({ code: 4403, reason: expect.stringContaining('ended with the role') });
    });

    await step('is made, approved and revoked in the pages', async () => {
      const { treasurer, coordinator } = village.by;
      const [maker, approver, member] = await signIn(server, village, [treasurer, coordinator, village.members[0]!.by]);
      const address = `${server.url}/village/people/keys`;
      expect((await member.goto(address))?.status()).toBeGreaterThanOrEqual(403);
      await maker.goto(address);
      await send(maker, 'Create key', { Program: 'Ledger <sync>', 'Valid until': '2026-12-31' });
      const [secret] = /jointly_key\.[\w.-]+/.exec(await maker.content())!;
      await expect(read(secret)).rejects.toThrow(/waits for a second person/);
      await maker.goto(address);
      expect(await maker.content()).not.toContain(secret);

      await approver.goto(`${server.url}/village/tasks`);
      expect(await approver.content()).toMatch(/Give this program a key\?.*Ledger &lt;sync.*Accounts and payments/s);
      await send(approver, 'Approve');
      expect(await read(secret, ['ItemPosted'])).toHaveLength(1);

      await maker.goto(address);
      await send(maker, 'Revoke “Ledger <sync>” for good');
      await expect(read(secret)).rejects.toThrow(/was revoked/);
    });
  });

  await step('What is too large is refused with its limit', async () => {
    const authorization = `Bearer ${await server.token('operator')}`;
    for (const [path, type, bytes, limit] of [
      ['/evidence', 'application/pdf', 11 << 20, '10 MB'],
      ['/graphql', 'application/json', 11 << 20, '10 MB'],
      ['/demo/clock', 'application/json', 300_000, '256 kB'],
      ['/enter', 'application/x-www-form-urlencoded', 11 << 20, '10 MB'],
      ['/oauth/token', 'application/x-www-form-urlencoded', 5_000, '4 KB'],
    ] as const) {
      // Only the length is sent, since the server closes the connection without reading the body.
      const headers = { authorization, 'content-type': type, 'content-length': bytes };
      const sent = request(`${server.url}${path}`, { method: 'POST', headers }).on('error', () => undefined);
      sent.flushHeaders();
      const answer = await text((await once(sent, 'response'))[0]);
      expect(answer).toContain(limit);
      expect(answer).toContain('PAYLOAD_TOO_LARGE');
      sent.destroy();
    }
    const socket = new WebSocket(`${server.url.replace('http', 'ws')}/graphql`, 'graphql-transport-ws');
    await once(socket, 'open');
    socket.send('x'.repeat(40_000));
    expect(String(await once(socket, 'close'))).toMatch(/^1009,.*32 kB/);
  });

  await step('A phone whose clock is ahead records the server’s time, and can repeat its request', async () => {
    const paid = (paidAt: string) => ({
      idempotencyKey: paidAt,
      paidAt,
      amount: birr(5),
      reason: 'Tea',
      reference: 'V-1',
      category: 'OTHER',
    });
    const { treasurer } = village.by;
    expect(await treasurer.isRefused('enterExpense', paid('2026-01-06T08:06:00Z'))).toBe('OCCURRED_IN_THE_FUTURE');
    for (const _ of [1, 2]) await treasurer.does('enterExpense', paid('2026-01-06T08:04:00Z'));
    const { data } = (await read(auditor, ['ItemEntered'])).at(-1);
    expect(data.paidAt).toBe('2026-01-06T08:00:00.000Z');
  });

  await step('An audit finds no fault in a log with program keys and FeedRead events', async () => {
    const file = join(server.directory, 'export.ndjson');
    const headers = { authorization: `Bearer ${auditor}` };
    writeFileSync(file, await (await fetch(`${server.url}/log-export`, { headers })).text());
    expect(await jointly(server.directory, ['audit', 'verify', file])).toMatchObject({ code: 0 });
  });
});
