import { createClient, type Client } from 'graphql-ws';
import { WebSocket } from 'ws';
import { eventually } from '../../support/harness/client';

// eslint-disable-next-line @typescript-eslint/no-explicit-any -- what a test reads of an answer, it checks itself
type Json = any;

/** What one subscription has received. */
export class Heard {
  readonly messages: Json[] = [];
  error: Json;
  /** Those of the latest message. */
  extensions: Json;

  /** Resolves to the first message that satisfies the condition. */
  async message(satisfies: (data: Json) => boolean = () => true): Promise<Json> {
    await eventually(
      async () => this,
      ({ messages, error }) => error !== undefined || messages.some(satisfies),
    );
    if (!this.messages.some(satisfies)) throw new Error(`It ended: ${JSON.stringify(this.error)}`);
    return this.messages.find(satisfies);
  }

  /** Resolves to the error that ended it, or to the code and the reason with which its connection was closed. */
  ending(): Promise<Json> {
    return eventually(async () => this.error, Boolean);
  }
}

/** One connection of an app, made with the ordinary client of graphql-ws. */
export class Listener {
  private readonly client: Client;

  constructor(url: string, token: string, association?: string) {
    this.client = createClient({
      url: `${url.replace('http', 'ws')}/graphql`,
      webSocketImpl: WebSocket,
      connectionParams: { Authorization: `Bearer ${token}`, 'Jointly-Association': association },
      retryAttempts: 0,
    });
  }

  subscribe(query: string, variables: Record<string, unknown> = {}): Heard {
    const heard = new Heard();
    this.client.subscribe(
      { query, variables },
      {
        next({ data, extensions }) {
          heard.messages.push(Object.values(data!)[0]);
          heard.extensions = extensions;
        },
        error: (error: Json) =>
          (heard.error = Array.isArray(error)
            ? { message: error[0].message, ...error[0].extensions }
            : { code: error.code, reason: error.reason }),
        complete: () => undefined,
      },
    );
    return heard;
  }

  async close(): Promise<void> {
    await Promise.resolve(this.client.dispose()).catch(() => undefined);
  }
}
