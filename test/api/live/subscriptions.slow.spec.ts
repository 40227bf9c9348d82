import { once } from 'node:events';
import { request, type IncomingMessage } from 'node:http';
import { setTimeout as pause } from 'node:timers/promises';
import { WebSocket } from 'ws';
import { moveClock, proposals } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { found, giveRole, kg, opening, type Village } from '../../support/scenes/village';
import { Listener } from './listener';

let server: SpawnedServer;
let village: Village;
let purchaseId: string;
let listeners: Listener[] = [];

beforeAll(async () => {
  server = await SpawnedServer.here(undefined, { JOINTLY_CORS_ORIGINS: 'https://app.example' });
  village = await found(server, 'village', 3, ['coordinator', 'treasurer']);
  ({ purchaseId } = await village.by.coordinator.does('openBulkPurchase', opening(village), 'purchaseId'));
  const enterpriseIds = village.members.map(({ enterpriseId }) => enterpriseId);
  await village.by.coordinator.does('inviteEnterprises', { purchaseId, enterpriseIds });
});
afterEach(async () => {
  await Promise.all(listeners.map((listener) => listener.close()));
  listeners = [];
});
afterAll(() => server.discard());

async function connect(subject: string, seconds?: number): Promise<Listener> {
  listeners.push(new Listener(server.url, await server.token(subject, seconds), 'village'));
  return listeners.at(-1)!;
}

const purchase = `subscription ($id: ID!) { jointActionChanged(id: $id) {
  title stage dueAt savings { __typename }
  ... on BulkPurchase { participants(first: 10) { totalCount nodes { enterprise { id } demand { quantity { value } } } } }
} }`;
const tasks = 'subscription { myTasksChanged { command } }';

const demands = (member: number, quantity: number) => {
  const { by, enterpriseId } = village.members[member]!;
  return by.does('registerDemand', { purchaseId, enterpriseId, termsVersion: 1, quantity: kg(quantity) });
};
const shows = (quantity: number) => (data: object) => JSON.stringify(data).includes(`"value":"${quantity}"`);

it('A member’s subscription reports its own demand, and sends nothing for a competitor’s', async () => {
  const member = (await connect('delegate0@village')).subscribe(purchase, { id: purchaseId });
  const coordinator = (await connect('coordinator@village')).subscribe(purchase, { id: purchaseId });
  expect(await member.message()).toMatchObject({ title: 'Oilseed for spring' });
  await demands(1, 321);
  await coordinator.message(shows(321));
  // Several beats, on which a message to the member would have been sent.
  await pause(1_000);
  await demands(0, 123);
  await member.message(shows(123));
  expect(member.messages).toHaveLength(2);
  expect(member.messages.some(shows(321))).toBe(false);
});

it('The first answer of a subscription includes what was written just before', async () => {
  const listener = await connect('coordinator@village');
  await listener.subscribe(tasks).message();
  const open = () => village.by.coordinator.does('openBulkPurchase', opening(village), 'purchaseId');
  for (let round = 0; round < 5; round++) {
    // Under load, the read models fall behind the log.
    const [opened] = (await Promise.all(Array.from({ length: 20 }, open))).toReversed();
    const query = `subscription { jointActionChanged(id: "${opened!['purchaseId']}") { title } }`;
    expect(await listener.subscribe(query).message()).toEqual({ title: 'Oilseed for spring' });
  }
});

it.each(['savings { sequence }', 'savings { when: asOf }', 'reliability { __typename }'])(
  'A subscription to %s is refused, since its answer would change with every event',
  async (fields) => {
    const query = `subscription ($id: ID!) { enterpriseChanged(id: $id) { ${fields} } }`;
    const heard = (await connect('delegate0@village')).subscribe(query, { id: village.members[0]!.enterpriseId });
    expect((await heard.ending()).message).toMatch(/changes with what other members do/);
  },
);

it('A member can subscribe to its own enterprise, including its savings', async () => {
  const query = 'subscription ($id: ID!) { enterpriseChanged(id: $id) { name savings { __typename } } }';
  const heard = (await connect('delegate0@village')).subscribe(query, { id: village.members[0]!.enterpriseId });
  expect(await heard.message()).toEqual({ name: 'Presser 0', savings: [] });
});

it('A treasurer’s subscription reports a new task', async () => {
  const heard = (await connect('treasurer@village')).subscribe(tasks);
  const before = await heard.message();
  const person = { name: 'Hawi', login: { subject: 'hawi' } };
  await village.by.coordinator.does('grantRole', { person, role: 'MEDIATOR' }, proposals);
  expect(await heard.message((tasks) => tasks.length > before.length)).toContainEqual({ command: 'decide' });
});

it('A subscription ends when its subscriber loses their role', async () => {
  const verifier = await giveRole(server, village, 'verifier', { role: 'VERIFIER' });
  const heard = (await connect('verifier')).subscribe(purchase, { id: purchaseId });
  await heard.message();
  const personId = (await verifier.ask('{ me { person { id } } }')).me.person.id;
  await village.by.coordinator.doesApproved('revokeRole', { personId, role: 'VERIFIER' });
  expect(await heard.ending()).toMatchObject({ code: 'ASSOCIATION_UNKNOWN' });
});

it('A subscription ends when its subscriber’s role expires', async () => {
  await giveRole(server, village, 'inspector', { role: 'INSPECTOR', end: '2026-01-06T00:00:00Z' });
  const heard = (await connect('inspector')).subscribe(purchase, { id: purchaseId });
  await heard.message();
  await moveClock(server, '2026-01-06T00:00:00Z');
  expect(await heard.ending()).toMatchObject({ code: 'ASSOCIATION_UNKNOWN' });
});

it('A connection is closed when its person signs out everywhere', async () => {
  const heard = (await connect('delegate2@village')).subscribe(tasks);
  await heard.message();
  await village.members[2]!.by.does('signOutEverywhere', { personId: village.members[2]!.personId });
  expect(await heard.ending()).toEqual({ code: 4403, reason: expect.stringContaining('signed out') });
});

it('A WebSocket connection is closed when its token expires, and is refused for a wrong token', async () => {
  const heard = (await connect('delegate0@village', 4)).subscribe(tasks);
  expect(await heard.ending()).toEqual({ code: 4403, reason: 'The bearer token has expired. Get a new one.' });
  const stranger = new Listener(server.url, 'no-token');
  expect(await stranger.subscribe(tasks).ending()).toMatchObject({ code: 4403 });
});

it('A person has ten connections at most, and a limited number of subscriptions', async () => {
  for (let count = 0; count < 10; count++) await (await connect('delegate1@village')).subscribe(tasks).message();
  const eleventh = (await connect('delegate1@village')).subscribe(tasks);
  expect(await eleventh.ending()).toEqual({ code: 1013, reason: expect.stringContaining('10 connections') });
  const more = Array.from({ length: 10 }, () => listeners[0]!.subscribe(tasks));
  expect(await more.at(-1)!.ending()).toMatchObject({ code: 'RATE_LIMITED' });
  await more[0]!.message();
});

it('A person has 50 subscriptions at most, even if each has a low query cost', async () => {
  const listener = await connect('delegate2@village');
  const cheap = `subscription { enterpriseChanged(id: "${village.members[2]!.enterpriseId}") { id } }`;
  await Promise.all(Array.from({ length: 50 }, () => listener.subscribe(cheap).message()));
  expect(await listener.subscribe(cheap).ending()).toMatchObject({ code: 'RATE_LIMITED' });
});

it.each([
  ['{ me { roles } }', 'GRAPHQL_VALIDATION_FAILED'],
  ['subscription {', 'GRAPHQL_PARSE_FAILED'],
  [purchase, 'GRAPHQL_VALIDATION_FAILED'],
  ['subscription { jointActionChanged(id: "purchase_none") { id } }', 'NOT_FOUND'],
  ['subscription { jointActionChanged(id: "purchase_no such") { id } }', 'NOT_FOUND'],
  ['subscription { jointActionChanged(id: "cluster_one") { id } }', 'NOT_FOUND'],
  ['subscription { enterpriseChanged(id: "no id") { id } }', 'BAD_USER_INPUT'],
  [
    `subscription { enterpriseChanged(id: "a") { ${'mandates { enterprise { '.repeat(8)} id ${'} } '.repeat(8)} } }`,
    'GRAPHQL_VALIDATION_FAILED',
  ],
])(
  'An invalid subscription ends with an error that says why, and the connection stays open: %#',
  async (query, code) => {
    const listener = await connect('delegate0@village');
    const other = listener.subscribe(tasks);
    expect(await listener.subscribe(query).ending()).toMatchObject({ code });
    await other.message();
  },
);

it('A subscription that is sent over HTTP gets an error that says to use a WebSocket', async () => {
  const { body } = await village.by.coordinator.send(tasks);
  expect(body.errors[0].message).toMatch(/over a WebSocket/);
});

it('Only web pages from the configured origins can open a WebSocket', async () => {
  const open = async (origin: string) => {
    const socket = new WebSocket(`${server.url.replace('http', 'ws')}/graphql`, 'graphql-transport-ws', { origin });
    return once(socket, 'open').then(() => socket.terminate(), String);
  };
  expect(await open('https://app.example')).toBeUndefined();
  expect(await open('https://other.example')).toMatch(/403/);
});

it('A client that offers HTTP/2 still gets an ordinary answer', async () => {
  const headers = { connection: 'Upgrade', upgrade: 'h2c' };
  const [answer] = (await once(
    request(`${server.url}/health/live`, { headers }).end(),
    'response',
  )) as IncomingMessage[];
  expect(answer!.resume().statusCode).toBe(200);
});

it('Subscribers are told when the server stops', async () => {
  const stopping = await SpawnedServer.here();
  await found(stopping, 'village', 0, ['coordinator', 'treasurer']);
  listeners.push(new Listener(stopping.url, await stopping.token('coordinator@village'), 'village'));
  const heard = listeners[0]!.subscribe(tasks);
  await heard.message();
  await stopping.stop();
  expect(await heard.ending()).toEqual({ code: 1001, reason: 'This server is stopping. Connect again.' });
});
