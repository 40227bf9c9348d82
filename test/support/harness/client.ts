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

/** A payload as every mutation answers. */
export interface Payload {
  readonly consistencyToken: string | null;
  readonly userErrors: readonly UserError[];
  readonly [field: string]: Json;
}

interface About {
  readonly association?: string;
  readonly atLeast?: string | null;
}

let keys = 0;

/** The last consistency token of each association, by log. */
const written = new Map<string, string>();

/** By server: for each mutation, what sends its first accepted request again and says how the answer differs. */
const repeats = new Map<string, Map<string, (at: SpawnedServer) => Promise<string[]>>>();

/** The ids and the refusals. The things in a payload are shown as they are now. */
const lastingPartOf = (payload: Json): string =>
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
  /** Of the last mutation. */
  token: string | null = null;
  /** So many of its mutations were done, at least in part. */
  accepted = 0;

  private constructor(
    private readonly url: string,
    private readonly bearer: string,
    private readonly association: string,
    /** The first server that a test asked of those on one log. */
    private readonly log = url,
    /** Signs in another person of the association. */
    private readonly other?: (subject: string) => Promise<Client>,
  ) {}

  static async of(server: SpawnedServer, subject: string, association: string): Promise<Client> {
    return new Client(server.url, await server.token(subject), association, server.url, (other) =>
      Client.of(server, other, association),
    );
  }

  private get written(): string | null {
    return written.get(`${this.log} ${this.association}`) ?? this.token;
  }

  /** The same person, with the same token, at another server. */
  on({ url }: Pick<SpawnedServer, 'url'>): Client {
    return new Client(url, this.bearer, this.association, this.log, this.other);
  }

  /** `about` is what the request says of itself, where that is not this client's own association. */
  async send(query: string, variables: object = {}, about: About = {}): Promise<{ status: number; body: Json }> {
    const { association = this.association, atLeast } = about;
    const headers = {
      'content-type': 'application/json',
      accept: 'application/graphql-response+json',
      authorization: `Bearer ${this.bearer}`,
      'jointly-association': association,
      ...(atLeast && { 'jointly-at-least': atLeast }),
    };
    return requestJson(`${this.url}/graphql`, headers, { query, variables });
  }

  /** As clients are told to: what a busy server did not take is sent again, with the same key. */
  async inTurn(query: string, variables: object = {}, about: About = {}): Promise<{ body: Json }> {
    for (;;) {
      const answer = await this.send(query, variables, about);
      const [{ extensions }] = answer.body.errors ?? [{}];
      if (extensions?.code !== 'OVERLOADED') return answer;
      await pause(extensions.retryAfter * 1_000);
    }
  }

  /** A query's data, including what any client wrote last. */
  async ask(query: string, variables: object = {}, atLeast = this.written): Promise<Json> {
    const { body } = await this.inTurn(query, variables, { atLeast });
    if (body.errors) throw new Error(JSON.stringify(body.errors));
    return body.data;
  }

  /** A mutation's payload, refused or not. */
  async say(verb: string, input: object, selection = ''): Promise<Payload> {
    const type = `${verb[0]!.toUpperCase()}${verb.slice(1)}Input`;
    const query = `mutation ($input: ${type}!) { ${verb}(input: $input) { ${selection} consistencyToken userErrors { code message path } } }`;
    const whole = { idempotencyKey: `journey-${keys++}`, ...input };
    const { body } = await this.inTurn(query, { input: whole });
    if (body.errors) throw new Error(JSON.stringify(body.errors));
    const payload = body.data[verb] as Payload;
    for (const { code } of payload.userErrors) requireListed(verb, code);
    this.token = payload.consistencyToken ?? this.token;
    if (this.token) written.set(`${this.log} ${this.association}`, this.token);
    if (payload.userErrors.length === 0 || payload['proposals']?.length > 0) this.accepted++;
    const later = repeats.get(this.url);
    if (later && !later.has(verb) && payload.userErrors.length === 0)
      later.set(verb, async (at) => {
        const again = (await this.on(at).inTurn(query, { input: whole })).body;
        // Somebody who has left the association gets no answer at all.
        if (again.errors?.[0].extensions.code === 'ASSOCIATION_UNKNOWN') return [];
        const isSame = lastingPartOf(again.data?.[verb]) === lastingPartOf(payload);
        return isSame ? [] : [`A repeat of ${verb} gives ${JSON.stringify(again)}, not ${lastingPartOf(payload)}.`];
      });
    return payload;
  }

  /** A mutation that has to be accepted. */
  async does(verb: string, input: object, selection = ''): Promise<Payload> {
    const payload = await this.say(verb, input, selection);
    if (payload.userErrors.length > 0) throw new Error(`${verb}: ${JSON.stringify(payload.userErrors)}`);
    return payload;
  }

  /** A mutation that needs a second person. A treasurer of the village approves it. */
  async doesApproved(verb: string, input: object): Promise<void> {
    const proposed = await this.does(verb, input, proposals);
    for (const who of ['treasurer', 'cashier']) {
      const second = await this.other!(`${who}@${this.association}`);
      const { userErrors, consistencyToken } = await second.say('decide', verdict(proposed));
      this.token = consistencyToken ?? this.token;
      if (userErrors.length === 0) return;
    }
    throw new Error(`No treasurer can approve ${verb}.`);
  }

  /** The code that a mutation is refused with. */
  async isRefused(verb: string, input: object): Promise<string | undefined> {
    return (await this.say(verb, input)).userErrors[0]?.code;
  }
}

/** Selects what a mutation brought before another person. */
export const proposals = 'proposals { id }';

/** The input with which another person decides on it. */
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
  patience = 120_000,
): Promise<Answer> {
  for (const end = Date.now() + patience; ; await pause(30)) {
    const answer = await ask();
    if (satisfies(answer)) return answer;
    if (Date.now() > end)
      throw new Error(
        `This did not come true: ${satisfies.toString()}\nThe last answer was: ${inspect(answer, { depth: 6 })}`,
      );
  }
}
