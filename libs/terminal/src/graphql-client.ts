import { setTimeout as pause } from 'node:timers/promises';
import { Failure } from './failure';

type Variables = Readonly<Record<string, unknown>>;

interface UserError {
  readonly code: string;
  readonly message: string;
  readonly path: string | null;
}

export interface Payload {
  readonly consistencyToken: string | null;
  readonly userErrors: readonly UserError[];
}

interface Answer {
  readonly data?: unknown;
  readonly errors?: readonly {
    readonly message: string;
    readonly extensions?: { readonly code?: string; readonly consistencyToken?: string; readonly percent?: number };
  }[];
}

/** The server refused a mutation. */
export class Refused extends Failure {
  constructor(
    mutation: string,
    readonly errors: readonly UserError[],
  ) {
    super(`${mutation} was refused. ${errors.map(({ code, message }) => `${message} (${code})`).join(' ')}`);
    this.name = 'Refused';
  }
}

/** The milliseconds between attempts, while the server is overloaded or has not processed the last mutation yet. */
const pauses = [100, 300, 1_000, 3_000];

/** Sends GraphQL requests over HTTP with a token. */
export class GraphQLClient {
  /** The consistency token of the last mutation. Queries send it, so that their answers include what was written. */
  private consistencyToken: string | null = null;

  constructor(
    private readonly url: string,
    private readonly token: string,
    /** May be left out by people who belong to one association only. */
    private readonly association?: string,
  ) {}

  /** @throws Failure when the server can't be reached or answers with an error */
  async query<Data>(document: string, variables: Variables = {}): Promise<Data> {
    // `serverState` and `advice` make up the message for the case that all attempts fail.
    let serverState = 'is too busy to answer';
    let advice = 'Try again later.';
    for (const pauseMs of pauses) {
      const { data, errors } = await this.post(document, variables);
      if (!errors) return data as Data;
      const { message, extensions } = errors[0] ?? { message: 'No reason was given.' };
      const code = extensions?.code ?? 'UNKNOWN';
      if (code === 'UNAUTHENTICATED') throw new Failure(`${this.url} does not take the token. ${message} (${code})`);
      if (code !== 'OVERLOADED' && code !== 'PROJECTION_BEHIND') throw new Failure(`${message} (${code})`);
      if (extensions?.percent !== undefined) serverState = `is still preparing its data (${extensions.percent}% done)`;
      // Something was recorded, and the message says what.
      if (extensions?.consistencyToken) advice = message;
      await pause(pauseMs);
    }
    throw new Failure(`${this.url} ${serverState}. ${advice}`);
  }

  /**
   * Calls one mutation, such as `registerDemand` with a RegisterDemandInput. `selection` names the fields to read of
   * its payload.
   * @throws Refused, Failure
   */
  async mutate<Selected>(mutation: string, input: Variables, selection = ''): Promise<Selected & Payload> {
    const type = `${mutation.charAt(0).toUpperCase()}${mutation.slice(1)}Input`;
    const document = `mutation ($input: ${type}!) {
      ${mutation}(input: $input) { ${selection} consistencyToken userErrors { code message path } }
    }`;
    const { [mutation]: payload } = await this.query<Record<string, Selected & Payload>>(document, { input });
    if (!payload) throw new Failure(`${mutation} gave no answer.`);
    if (payload.userErrors.length > 0) throw new Refused(mutation, payload.userErrors);
    this.consistencyToken = payload.consistencyToken ?? this.consistencyToken;
    return payload;
  }

  private async post(query: string, variables: Variables): Promise<Answer> {
    const response = await fetch(`${this.url}/graphql`, {
      method: 'POST',
      headers: {
        'content-type': 'application/json',
        authorization: `Bearer ${this.token}`,
        ...(this.association && { 'jointly-association': this.association }),
        ...(this.consistencyToken && { 'jointly-at-least': this.consistencyToken }),
      },
      body: JSON.stringify({ query, variables }),
    }).catch((error: Error) => {
      throw new Failure(`${this.url} can't be reached (${describeNetworkError(error)}). Is the server running there?`);
    });
    return response.json().catch(() => {
      // A proxy before the server may answer with a page of its own.
      throw new Failure(
        `${this.url} gave no answer that can be read (HTTP status ${response.status}). Check the address and whether the server runs, then try again.`,
      );
    }) as Promise<Answer>;
  }
}

const describeNetworkError = ({ message, cause }: Error): string =>
  (cause as { code?: string } | undefined)?.code ?? message;
