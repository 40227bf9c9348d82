import { setTimeout as pause } from 'node:timers/promises';
import { inspect } from 'node:util';
import { requireListed } from '../../docs/reference/listed';
import { requestJson } from './json-request';
import type { SpawnedServer } from './spawned-server';

interface UserError {
  readonly code: string;
  readonly message: string;
  readonly path: string | null;
}

// eslint-disable-next-line @typescript-eslint/no-explicit-any -- what a test reads of an answer, it checks itself
type Json = any;

/** The answer of a mutation. Every mutation has the two named fields. */
export interface Payload {
  readonly consistencyToken: string | null;
  readonly userErrors: readonly UserError[];
  readonly [field: string]: Json;
}

interface RequestOptions {
  /** Names another association than the client's own. */
  readonly association?: string;
  /** A consistency token. The answer then includes the write that gave this token. */
  readonly atLeast?: string | null;
}

let idempotencyKeyCount = 0;

/** The latest consistency token that any client got, by log and association. */
const latestTokens = new Map<string, string>();

/** Sends an accepted request again, and describes how the answer differs from the first one. */
type Repeat = (server: SpawnedServer) => Promise<string[]>;

/** For each server's URL and each mutation, this holds the repeat of the first accepted request. */
const repeats = new Map<string, Map<string, Repeat>>();

/** Only ids and refusals must be the same in a repeat. The other fields of a payload show the current state. */
const describeIdsAndRefusals = (payload: Json): string =>
  JSON.stringify(Object.entries(payload ?? {}).filter(([name]) => /Ids?$|^userErrors$/.test(name)));

/**
 * Gives a function for the end of a story. It repeats one request of each mutation that the server has accepted since.
 * That function throws if a repeat does not get the first answer.
 * @param server gives the running one, since a story may restart it
 */
export function repeatLater(server: () => SpawnedServer): () => Promise<void> {
  const { url } = server();
  repeats.set(url, new Map());
  return async () => {
    const differences: string[] = [];
    for (const repeat of repeats.get(url)!.values()) differences.push(...(await repeat(server())));
    repeats.delete(url);
    if (differences.length > 0) throw new Error(differences.join('\n'));
  };
}

/** One person who uses the API over HTTP. */
export class Client {
  /** How idempotency keys begin. Data that another process has written need another prefix. */
  static keyPrefix = 'journey';
  /** The errors after which a request is sent again. */
  static repeatedErrors = ['OVERLOADED'];

  /** The consistency token of this client's last mutation. */
  token: string | null = null;
  /** How many of this client's mutations were accepted, at least in part. */
  accepted = 0;

  private constructor(
    private readonly url: string,
    private readonly bearer: string,
    private readonly association: string,
    /** Identifies the event log, which several servers may share. A later server may get the same port. */
    private readonly log: string,
    /** Signs in another person of the association. */
    private readonly signInColleague?: (subject: string) => Promise<Client>,
    private readonly furtherHeaders: Readonly<Record<string, string>> = {},
  ) {}

  /** Signs in the person whose login is `subject`. */
  static async of(server: SpawnedServer, subject: string, association: string): Promise<Client> {
    const signInColleague = (colleague: string) => Client.of(server, colleague, association);
    const log = `${server.url} ${server.directory}`;
    return new Client(server.url, await server.token(subject), association, log, signInColleague);
  }

  private get latestToken(): string | null {
    return latestTokens.get(`${this.log} ${this.association}`) ?? this.token;
  }

  /** Returns a client for the same person, with the same bearer token, at another server. */
  on({ url }: Pick<SpawnedServer, 'url'>): Client {
    return new Client(url, this.bearer, this.association, this.log, this.signInColleague, this.furtherHeaders);
  }

  /** Returns a client for the same person that adds these headers to each request. */
  withHeaders(headers: Readonly<Record<string, string>>): Client {
    return new Client(this.url, this.bearer, this.association, this.log, this.signInColleague, headers);
  }

  /** Sends one GraphQL request, and returns the raw answer. */
  async send(
    query: string,
    variables: object = {},
    options: RequestOptions = {},
  ): Promise<{ status: number; body: Json }> {
    const { association = this.association, atLeast } = options;
    const headers = {
      'content-type': 'application/json',
      accept: 'application/graphql-response+json',
      authorization: `Bearer ${this.bearer}`,
      'jointly-association': association,
      ...(atLeast && { 'jointly-at-least': atLeast }),
      ...this.furtherHeaders,
    };
    return requestJson(`${this.url}/graphql`, headers, { query, variables });
  }

  /** Sends a request. While the server is overloaded, it waits and sends the same request again, as clients should. */
  async inTurn(query: string, variables: object = {}, options: RequestOptions = {}): Promise<{ body: Json }> {
    for (;;) {
      const answer = await this.send(query, variables, options);
      const [{ extensions }] = answer.body.errors ?? [{}];
      if (!Client.repeatedErrors.includes(extensions?.code)) return answer;
      await pause(extensions.retryAfter * 1_000);
    }
  }

  /** Runs a query, and returns its data. The data includes what any client wrote last. */
  async ask(query: string, variables: object = {}, atLeast = this.latestToken): Promise<Json> {
    const { body } = await this.inTurn(query, variables, { atLeast });
    if (body.errors) throw new Error(JSON.stringify(body.errors));
    return body.data;
  }

  /** Sends a mutation, and returns its payload, whether it is accepted or refused. */
  async say(mutation: string, input: object, selection = ''): Promise<Payload> {
    const type = `${mutation[0]!.toUpperCase()}${mutation.slice(1)}Input`;
    const query = `mutation ($input: ${type}!) { ${mutation}(input: $input) { ${selection} consistencyToken userErrors { code message path } } }`;
    const variables = { input: { idempotencyKey: `${Client.keyPrefix}-${idempotencyKeyCount++}`, ...input } };
    const { body } = await this.inTurn(query, variables);
    if (body.errors) throw new Error(JSON.stringify(body.errors));
    const payload = body.data[mutation] as Payload;
    for (const { code } of payload.userErrors) requireListed(mutation, code);
    this.token = payload.consistencyToken ?? this.token;
    if (this.token) latestTokens.set(`${this.log} ${this.association}`, this.token);
    if (payload.userErrors.length === 0 || payload['proposals']?.length > 0) this.accepted++;
    if (payload.userErrors.length === 0) this.keepForRepeat(mutation, query, variables, payload);
    return payload;
  }

  /** Keeps the first accepted request of each mutation, if the test has called `repeatLater`. */
  private keepForRepeat(mutation: string, query: string, variables: object, payload: Payload): void {
    const serverRepeats = repeats.get(this.url);
    if (!serverRepeats || serverRepeats.has(mutation)) return;
    serverRepeats.set(mutation, async (server) => {
      const again = (await this.on(server).inTurn(query, variables)).body;
      // Somebody who has left the association gets no answer at all.
      if (again.errors?.[0].extensions.code === 'ASSOCIATION_UNKNOWN') return [];
      const expected = describeIdsAndRefusals(payload);
      if (describeIdsAndRefusals(again.data?.[mutation]) === expected) return [];
      return [`A repeat of ${mutation} gives ${JSON.stringify(again)}, not ${expected}.`];
    });
  }

  /** Sends a mutation, and throws if it is refused. */
  async does(mutation: string, input: object, selection = ''): Promise<Payload> {
    const payload = await this.say(mutation, input, selection);
    if (payload.userErrors.length > 0) throw new Error(`${mutation}: ${JSON.stringify(payload.userErrors)}`);
    return payload;
  }

  /** Sends a mutation that needs a second person. A treasurer of the village approves it. */
  async doesApproved(mutation: string, input: object): Promise<void> {
    const proposed = await this.does(mutation, input, proposals);
    for (const officer of ['treasurer', 'cashier']) {
      const second = await this.signInColleague!(`${officer}@${this.association}`);
      const { userErrors, consistencyToken } = await second.say('decide', verdict(proposed));
      this.token = consistencyToken ?? this.token;
      if (userErrors.length === 0) return;
    }
    throw new Error(`No treasurer can approve ${mutation}.`);
  }

  /** Sends a mutation, and returns the code of its refusal, or undefined if it is accepted. */
  async isRefused(mutation: string, input: object): Promise<string | undefined> {
    return (await this.say(mutation, input)).userErrors[0]?.code;
  }
}

/** Selects the proposals that a mutation has opened. They wait for a second person's decision. */
export const proposals = 'proposals { id }';

/** Builds the input of the mutation `decide` for all proposals in a payload. */
export const verdict = (
  { proposals }: Payload | { readonly proposals: Json },
  verdict: 'FOR' | 'AGAINST' = 'FOR',
  reason?: string,
  login?: { readonly subject: string },
) => ({
  decisions: (proposals as { id: string }[]).map(({ id: proposalId }) => ({ proposalId, verdict, reason, login })),
});

export async function moveClock(server: SpawnedServer, to: string): Promise<void> {
  const answer = await fetch(`${server.url}/demo/clock`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', authorization: `Bearer ${await server.token('operator')}` },
    body: JSON.stringify({ to }),
  });
  if (answer.status === 503) {
    await pause(1_000);
    return moveClock(server, to);
  }
  if (!answer.ok) throw new Error(`The clock did not move: ${await answer.text()}`);
}

/**
 * Asks until the answer satisfies the condition: what follows from a command can take long on a busy machine.
 * @throws with the last answer, if it still does not after the given milliseconds
 */
export async function eventually<Answer>(
  ask: () => Promise<Answer>,
  satisfies: (answer: Answer) => boolean,
  timeoutMs = 120_000,
): Promise<Answer> {
  const startedAt = Date.now();
  for (;;) {
    const answer = await ask();
    if (satisfies(answer)) return answer;
    const waitedMs = Date.now() - startedAt;
    if (waitedMs > timeoutMs)
      throw new Error(
        `This did not come true: ${satisfies.toString()}\nThe last answer was: ${inspect(answer, { depth: 6 })}`,
      );
    // Each question takes processor time from the work that it waits for.
    await pause(Math.min(30 + waitedMs / 20, 500));
  }
}
