import { get } from 'es-toolkit/compat';
import { Listener } from '../../api/live/listener';
import { caughtUp } from '../../support/harness/caught-up';
import { eventually, moveClock } from '../../support/harness/client';
import { requestJson } from '../../support/harness/json-request';
import type { SpawnedServer } from '../../support/harness/spawned-server';
import type { Access, Call, ClockMove, Route, Unanswered } from './recording';

type Path = readonly (string | number)[];

export interface Body {
  readonly data?: Readonly<Record<string, { readonly consistencyToken?: string } | null>>;
  readonly errors?: readonly { readonly path?: Path; readonly extensions: { readonly code: string } }[];
  readonly extensions?: { readonly withheld?: readonly { readonly path: Path }[] };
}

/** Sends a program's requests to a server, both to record its answers and to compare them later. */
export class Sender {
  private readonly tokens: Record<string, string | undefined>;
  private readonly seen: Record<string, string>;
  private readonly made = new Map<string, string>();

  constructor(
    private readonly server: SpawnedServer,
    { tokens, seen }: Access,
  ) {
    this.tokens = { ...tokens };
    this.seen = { ...seen };
  }

  /** A busy server asks its clients to send again. */
  request(route: Unanswered<Route>): Promise<object> {
    return eventually(
      () => this.fetchRoute(route),
      ({ status }) => status !== 503,
    );
  }

  /** A move of the clock has an empty answer. */
  async send(step: Unanswered<Call> | ClockMove): Promise<object> {
    if ('clock' in step) {
      await moveClock(this.server, step.clock);
      await caughtUp(this.server);
      return {};
    }
    if (step.waits) await caughtUp(this.server);
    return step.query.startsWith('subscription') ? this.subscribe(step) : this.ask(step);
  }

  private async fetchRoute({ path, method = 'GET', headers, as, body, lines, keeps }: Unanswered<Route>) {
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

  private async ask(call: Unanswered<Call>): Promise<object> {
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

  private async post({ as, association, query, variables }: Unanswered<Call>): Promise<Body> {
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
  private async subscribe({ as, association, query }: Unanswered<Call>): Promise<object> {
    const listener = new Listener(this.server.url, this.tokens[as]!, association);
    const field = /\{(\w+)/.exec(query)![1]!;
    try {
      return { data: { [field]: await listener.subscribe(query).message() } };
    } finally {
      await listener.close();
    }
  }
}
