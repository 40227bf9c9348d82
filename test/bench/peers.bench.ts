// `npm run bench -- peers booking` compares one request alone: the one whose name has that word.
import { randomUUID } from 'node:crypto';
import { existsSync, rmSync } from 'node:fs';
import { resolve } from 'node:path';
import type autocannon from 'autocannon';
import { mapAsync } from 'es-toolkit';
import { caughtUp } from '../support/harness/caught-up';
import { linesInBasket, linesOf } from './baskets';
import type { Jointly } from './demand';
import { takeTurns, type Bench, type Figure } from './figures';
import { headersFor, listQuery, load, start } from './load';
import { startPostgres } from './postgres';
import { isMeasurable, processorTime } from './processor-time';

const rounds = 5;
const warmUp = 6;
const counts = { enterprises: 500, invited: warmUp + rounds, listed: 60 };

interface Peer {
  readonly url: string;
  readonly association: string;
  readonly token: string;
  readonly memberToken: string;
  readonly purchaseIds: readonly string[];
  readonly assetIds: readonly string[];
  readonly quotedId: string;
  readonly roundIds: readonly string[];
  /** The processes that answer. */
  readonly pids: readonly number[];
  /** Resolves when the work that follows from the requests is done, which counts too. */
  readonly finished: () => Promise<unknown>;
}

/** Answers per second of processor time, of all processes that answer. */
async function rateOf({ url, association, pids, finished }: Peer, token: string, options: Partial<autocannon.Options>) {
  const earlier = processorTime(pids);
  let answered = 0;
  const setupClient = (client: autocannon.Client): void => {
    client.on('body', (body) => {
      answered++;
      if (!/"errors":|"userErrors":\[\{/.test(String(body))) return;
      throw new Error(`A request failed: ${String(body).slice(0, 300)}`);
    });
  };
  const headers = headersFor(token, association);
  await load({
    url: `${url}/graphql`,
    headers,
    connections: 64,
    amount: 4 * counts.enterprises,
    setupClient,
    ...options,
  });
  await finished();
  return answered / (processorTime(pids) - earlier);
}

const reading = (query: string, variables: (peer: Peer) => object = () => ({}), asMember = false) => {
  return (peer: Peer): Promise<number> =>
    rateOf(peer, asMember ? peer.memberToken : peer.token, {
      body: JSON.stringify({ query, variables: variables(peer) }),
    });
};

const mutation = (name: string, input: string): string => `mutation ($input: ${input}!) {
  ${name}(input: $input) { consistencyToken userErrors { code message } }
}`;

/** In each round, every enterprise sends one mutation. `inputOf` makes its input for a peer, a round and an enterprise. */
function writing(query: string, inputOf: (peer: Peer, round: number, enterprise: number) => object) {
  const rounds = new Map<Peer, number>();
  return (peer: Peer): Promise<number> => {
    const round = rounds.get(peer) ?? 0;
    rounds.set(peer, round + 1);
    let n = 0;
    const body = (): string => {
      const who = { idempotencyKey: randomUUID(), enterpriseId: `enterprise_${n}` };
      return JSON.stringify({ query, variables: { input: { ...who, ...inputOf(peer, round, n++) } } });
    };
    const requests = [{ setupRequest: (request: autocannon.Request) => ({ ...request, body: body() }) }];
    return rateOf(peer, peer.token, { amount: counts.enterprises, requests });
  };
}

const demand = ({ purchaseIds }: Peer, round: number) => ({
  purchaseId: purchaseIds[round],
  termsVersion: 1,
  quantity: { value: '120', unit: 'kg' },
});

const hour = 3_600_000;
const tomorrow = Math.ceil(Date.now() / hour + 24);

/** An hour for each booking, on one machine after the other. */
function booking({ assetIds }: Peer, round: number, enterprise: number) {
  const start = tomorrow + round * counts.enterprises + enterprise;
  const assetId = assetIds[enterprise % assetIds.length]!;
  const [from, until] = [start, start + 1].map((hours) => new Date(hours * hour).toISOString());
  return { assetId, start: from, end: until };
}

const basket = ({ roundIds }: Peer, round: number, enterprise: number) => ({
  roundId: roundIds[round],
  lines: linesOf(enterprise),
});

/** Opens Jointly's order rounds. This is done late, since they would be among a member's tasks. */
async function openRounds({ url, token, association, agreementId, clusterId }: Jointly): Promise<string[]> {
  const query = `mutation ($input: OpenOrderRoundInput!) { openOrderRound(input: $input) { roundId } }`;
  const closesAt = new Date(tomorrow * hour).toISOString();
  const roundIds: string[] = [];
  for (let number = 1; number <= warmUp + rounds; number++) {
    const input = { idempotencyKey: randomUUID(), agreementId, clusterId, number, closesAt };
    const body = JSON.stringify({ query, variables: { input } });
    const answer = await fetch(`${url}/graphql`, { method: 'POST', headers: headersFor(token, association), body });
    const { data } = (await answer.json()) as { data: { openOrderRound: { roundId: string } } };
    roundIds.push(data.openOrderRound.roundId);
  }
  return roundIds;
}

const toDo = `{ me { toDo { command dueAt enterprise { id name } subject { id } } } }`;
const purchase = `query ($id: ID!) {
  bulkPurchase(id: $id) {
    id title phase item { name unit unitDecimals } currency termsVersion demandClosesAt
    participants(first: 30) { nodes { enterprise { id name } response demand { quantity { value unit } } } }
  }
}`;

const whatWillIPay = `query ($id: ID!) {
  whatWillIPay(purchaseId: $id, enterpriseId: "enterprise_0") {
    quantity { value unit } saving { amount currency }
    present { total { amount currency } unitPrice { amount currency } }
    alone { total { amount currency } unitPrice { amount currency } }
  }
}`;

const demands = writing(mutation('registerDemand', 'RegisterDemandInput'), demand);
const baskets = writing(mutation('setBasket', 'SetBasketInput'), basket);
const onePurchase = reading(purchase, ({ purchaseIds }) => ({ id: purchaseIds[0] }));

type Ask = (peer: Peer) => Promise<number>;
type Request = readonly [name: string, goal: number, ask: Ask];

const compared: readonly Request[] = [
  ['a member’s tasks', 2, reading(toDo, undefined, true)],
  ['registerDemand', 2, demands],
  ['a booking', 1, writing(mutation('requestBooking', 'RequestBookingInput'), booking)],
  ['what a member will pay', 5, reading(whatWillIPay, ({ quotedId }) => ({ id: quotedId }), true)],
  ['a purchase with 30 members', 3, onePurchase],
  ['a list of 50 purchases', 5, reading(listQuery, () => ({ first: 50 }))],
  [`a basket of ${linesInBasket} lines`, 2, baskets],
];

type Told = Omit<Peer, 'pids' | 'finished'>;

/** Starts the server of this checkout, or of the one in a folder. */
async function startJointly(checkout?: string): Promise<Peer & Jointly> {
  const program = checkout ? resolve(checkout, 'dist/test/bench/servers/jointly.js') : 'jointly.js';
  if (checkout && !existsSync(program))
    throw new Error(`${program} is missing. Run "npm ci" and "node scripts/build.mjs test" in ${checkout}.`);
  const server = await start<Jointly & Told>(program, JSON.stringify(counts));
  const told = await server.told();
  process.once('exit', () => rmSync(told.directory, { recursive: true, force: true }));
  return { ...told, pids: [server.child.pid!], finished: () => caughtUp(told) };
}

/** Compares one request. The first server is this checkout's, and a second one is the other checkout's. */
async function compare([name, goal, ask]: Request, servers: readonly Peer[], plain: Peer): Promise<Figure[]> {
  for (const server of servers) await server.finished();
  const turns = [plain, ...servers].map((peer) => () => ask(peer));
  const [bare = [], ours = [], other] = await takeTurns(rounds, turns, warmUp);
  const ratios = (rates: readonly number[]) => rates.map((rate, round) => (rate / bare[round]!).toFixed(2)).join(', ');
  const figure = (rates: readonly number[]) => ({
    ours: rates,
    bare,
    unit: 'requests',
    note: `rounds: ${ratios(rates)}`,
  });
  return [
    { name: `${name}, beside NestJS and PostgreSQL`, goal, ...figure(ours) },
    ...(other ? [{ name: 'the same in the other checkout', ...figure(other) }] : []),
  ];
}

async function compareAll(chosen: readonly Request[], started: readonly (Peer & Jointly)[], plain: Peer) {
  const figures: Figure[] = [];
  for (const request of chosen) {
    const ask = request[2];
    const withRounds = async (server: Peer & Jointly) => ({ ...server, roundIds: await openRounds(server) });
    const servers = ask === baskets ? await mapAsync(started, withRounds) : started;
    // The members of the purchase have stated their demand, also if it is measured alone.
    if (ask === onePurchase && !chosen.some((earlier) => earlier[2] === demands))
      for (const peer of [...servers, plain]) await demands(peer);
    figures.push(...(await compare(request, servers, plain)));
  }
  return figures;
}

/** The same requests to a plain program with NestJS and PostgreSQL, see `servers/plain.ts`. */
export const bench: Bench = {
  measuresBeside: true,
  tinySize: 64,
  async run(enterprises = counts.enterprises, part = '', beside): Promise<readonly Figure[]> {
    counts.enterprises = enterprises;
    const chosen = compared.filter(([name]) => name.toLowerCase().includes(part.toLowerCase()));
    if (chosen.length === 0) throw new Error(`No request has "${part}" in its name.`);
    const postgres = isMeasurable ? await startPostgres() : 'processor time can’t be read on this system';
    if (typeof postgres === 'string') {
      console.log(`| peers: skipped, since ${postgres} | | | | | |`);
      return [];
    }
    const plain = await start<Told>('plain.js', postgres.socket, JSON.stringify(counts));
    try {
      const servers = await mapAsync(beside ? [undefined, beside] : [undefined], startJointly);
      const bare = { ...(await plain.told()), pids: [plain.child.pid!, postgres.pid], finished: async () => undefined };
      return await compareAll(chosen, servers, bare);
    } finally {
      plain.child.kill();
      await postgres.stop();
    }
  },
};
