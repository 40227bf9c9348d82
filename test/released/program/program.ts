import { createHash } from 'node:crypto';
import { sortBy } from 'es-toolkit';
import { get } from 'es-toolkit/compat';
import { Listener } from '../../api/live/listener';
import { caughtUp } from '../../support/harness/caught-up';
import { eventually, moveClock } from '../../support/harness/client';
import { requestJson } from '../../support/harness/json-request';
import type { SpawnedServer } from '../../support/harness/spawned-server';
import { differences, type Release } from '../release';
import { alignLists } from './growing-lists';
import type { Call, ClockMove, Recorded, Recording, Route } from './recording';

type Path = readonly (string | number)[];

interface Body {
  readonly data?: Readonly<Record<string, { readonly consistencyToken?: string } | null>>;
  readonly errors?: readonly { readonly path?: Path; readonly extensions: { readonly code: string } }[];
  readonly extensions?: { readonly withheld?: readonly { readonly path: Path }[] };
}

/** Withheld fields are listed as they are refused, so their order is not promised. */
function sortWithheld(answer: object): object {
  const { withheld } = answer as NonNullable<Body['extensions']>;
  return withheld ? { ...answer, withheld: sortBy(withheld, [({ path }) => String(path)]) } : answer;
}

/** Sends recorded requests to today's server. Each public method returns where the answers differ. */
export class Program {
  private readonly tokens: Record<string, string | undefined>;
  private readonly seen: Record<string, string>;
  private readonly made = new Map<string, string>();

  constructor(
    private readonly release: Release,
    private readonly server: SpawnedServer,
    { tokens, seen }: Pick<Recording, 'tokens' | 'seen'>,
  ) {
    this.tokens = { ...tokens };
    this.seen = { ...seen };
  }

  async request(routes: readonly Route[]): Promise<string[]> {
    const found: string[] = [];
    for (const route of routes) {
      // A busy server asks its clients to send again.
      const answer = await eventually(
        () => this.fetchRoute(route),
        ({ status }) => status !== 503,
      );
      found.push(...this.compare('route', route, answer));
    }
    return found;
  }

  /** @param prefix how the places of these answers begin in accepted.json */
  async send(steps: readonly (Call | ClockMove)[], prefix = 'answer'): Promise<string[]> {
    const found: string[] = [];
    for (const step of steps) {
      if ('clock' in step) {
        await moveClock(this.server, step.clock);
        await caughtUp(this.server);
        continue;
      }
      if (step.waits) await caughtUp(this.server);
      const answer = await (step.query.startsWith('subscription') ? this.subscribe(step) : this.ask(step));
      found.push(...this.compare(prefix, step, answer));
      if (step.paper && step.paper !== (await this.hashPaper(answer))) found.push(`${step.name} has another paper`);
    }
    return found;
  }

  private compare(prefix: string, { name, answer, grows }: Recorded, current: object): string[] {
    const released = sortWithheld(answer);
    const comparable = grows ? alignLists(released, current) : sortWithheld(current);
    return differences(this.release, `${prefix} ${name}`, released, comparable);
  }

  private async fetchRoute({ path, method = 'GET', headers, as, body, lines, keeps }: Route) {
    const response = await fetch(this.server.url + path, {
      method,
      redirect: 'manual',
      headers: { ...headers, ...(as && { authorization: `Bearer ${this.tokens[as]}` }) },
      body: body ?? null,
    });
    const type = response.headers.get('content-type')?.split(';')[0];
    const text = await response.text();
    const json = type === 'application/json' ? (JSON.parse(text) as { access_token?: string }) : undefined;
    if (keeps) this.tokens[keeps] = json?.access_token;
    return { status: response.status, type, json, lines: lines && text.match(new RegExp(lines, 'gm')) };
  }

  private async ask(call: Call): Promise<object> {
    const { data, errors, extensions } = await eventually(
      () => this.post(call),
      (body) => body.errors?.[0]?.extensions.code !== 'OVERLOADED',
    );
    const token = Object.values(data ?? {})[0]?.consistencyToken;
    if (token) this.seen[call.association] = token;
    for (const [name, path] of Object.entries(call.makes ?? {})) this.made.set(name, get(data, path) as string);
    const codes = errors?.map((error) => ({ path: error.path, code: error.extensions.code }));
    return { data, errors: codes, withheld: extensions?.withheld };
  }

  private async post({ as, association, query, variables }: Call): Promise<Body> {
    const seen = this.seen[association];
    const headers = {
      'content-type': 'application/json',
      authorization: `Bearer ${this.tokens[as]}`,
      'jointly-association': association,
      ...(seen && { 'jointly-at-least': seen }),
    };
    const request = JSON.stringify({ query, variables });
    const filled = request.replace(/\{made\.(\w+)\}/g, (placeholder, name) => this.made.get(name) ?? placeholder);
    return (await requestJson(`${this.server.url}/graphql`, headers, JSON.parse(filled))).body as Body;
  }

  /** Returns the first message. */
  private async subscribe({ as, association, query }: Call): Promise<object> {
    const listener = new Listener(this.server.url, this.tokens[as]!, association);
    const field = /\{(\w+)/.exec(query)![1]!;
    try {
      return { data: { [field]: await listener.subscribe(query).message() } };
    } finally {
      await listener.close();
    }
  }

  private async hashPaper(answer: object): Promise<string> {
    const [path = '/evidence'] = /\/evidence\/[^"]+/.exec(JSON.stringify(answer)) ?? [];
    const bytes = await (await fetch(this.server.url + path)).arrayBuffer();
    return createHash('sha256').update(Buffer.from(bytes)).digest('hex');
  }
}
