// `npm run bench -- peers booking` compares one request alone: the one whose name has that word.
import { randomUUID } from 'node:crypto';
import { rmSync } from 'node:fs';
import type autocannon from 'autocannon';
import { caughtUp } from '../harness/caught-up';
import { linesInBasket, linesOf } from './baskets';
import type { Jointly } from './demand';
import { interleaved, type Bench, type Figure } from './figures';
import { headersFor, listQuery, load, start } from './load';
import { startPostgres } from './postgres';
import { isMeasurable, processorTime } from './processor-time';

const rounds = 3;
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
  await load({ url: `${url}/graphql`, headers, connections: 64, amount: 2_000, setupClient, ...options });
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

const compared: readonly (readonly [name: string, goal: number, ask: (peer: Peer) => Promise<number>])[] = [
  ['a member’s tasks', 1.2, reading(toDo, undefined, true)],
  ['registerDemand', 1.2, demands],
  ['a booking', 1, writing(mutation('requestBooking', 'RequestBookingInput'), booking)],
  ['what a member will pay', 2.28, reading(whatWillIPay, ({ quotedId }) => ({ id: quotedId }), true)],
  ['a purchase with 30 members', 1.36, onePurchase],
  ['a list of 50 purchases', 2.5, reading(listQuery, () => ({ first: 50 }))],
  [`a basket of ${linesInBasket} lines`, 1, baskets],
];

type Told = Omit<Peer, 'pids' | 'finished'>;

async function compare(chosen: typeof compared, told: Jointly & Told, pid: number, plain: Peer): Promise<Figure[]> {
  let ours: Peer = { ...told, pids: [pid], finished: () => caughtUp(told) };
  const figures: Figure[] = [];
  for (const [name, goal, ask] of chosen) {
    if (ask === baskets) ours = { ...ours, roundIds: await openRounds(told) };
    // The members of the purchase have stated their demand, also if it is measured alone.
    if (ask === onePurchase && !chosen.some(([, , other]) => other === demands))
      for (const peer of [ours, plain]) await demands(peer);
    await ours.finished();
    const rates = await interleaved(
      rounds,
      () => ask(ours),
      () => ask(plain),
      warmUp,
    );
    const ratios = rates.ours.map((rate, round) => (rate / rates.bare[round]!).toFixed(2));
    const note = `rounds: ${ratios.join(', ')}`;
    figures.push({ name: `${name}, beside NestJS and PostgreSQL`, unit: 'requests', goal, note, ...rates });
  }
  return figures;
}

/** The same requests to a plain program with NestJS and PostgreSQL, see `servers/plain.ts`. */
export const bench: Bench = {
  async run(_size, part = ''): Promise<readonly Figure[]> {
    const chosen = compared.filter(([name]) => name.toLowerCase().includes(part.toLowerCase()));
    if (chosen.length === 0) throw new Error(`No request has "${part}" in its name.`);
    const postgres = isMeasurable ? await startPostgres() : 'processor time can’t be read on this system';
    if (typeof postgres === 'string') {
      console.log(`| peers: skipped, since ${postgres} | | | | | |`);
      return [];
    }
    const ours = await start<Jointly & Told>('jointly.js', JSON.stringify(counts));
    const plain = await start<Told>('plain.js', postgres.socket, JSON.stringify(counts));
    try {
      const told = await ours.told();
      process.once('exit', () => rmSync(told.directory, { recursive: true, force: true }));
      const bare = { ...(await plain.told()), pids: [plain.child.pid!, postgres.pid], finished: async () => undefined };
      return await compare(chosen, told, ours.child.pid!, bare);
    } finally {
      ours.child.kill();
      plain.child.kill();
      await postgres.stop();
    }
  },
};
