// Wraps one WebSocket for graphql-ws. It closes the connection of a client that stops reading or answers no ping.
import type { WebSocket as ProtocolSocket } from 'graphql-ws';
import { WebSocket } from 'ws';

/** The codes with which this server closes a connection. Clients of graphql-ws connect again after each of them. */
export const closeCodes = { stopping: 1001, tryLater: 1013, forbidden: 4403 } as const;

const maxWaitingBytes = 1_024 * 1_024;

/** The close code that WebSocket defines for a message that is too long. */
const messageTooBig = 1009;

/** The time that a client has to receive the close message before the connection is cut. */
const closeTimeoutMs = 10_000;

const tooSlow = 'This client reads too slowly. Connect again.';

export const maxMessageBytes = 32 * 1_024;

const tooLong = `A message can have ${maxMessageBytes / 1_024} kB at most. Send a shorter one.`;

/** Adds a reason when the library `ws` closes a connection because of a message that is too long. */
export class ExplainingWebSocket extends WebSocket {
  override close(code?: number, reason?: string | Buffer): void {
    super.close(code, code === messageTooBig ? tooLong : reason);
  }
}

export class Socket implements ProtocolSocket {
  readonly protocol: string;
  private hasAnswered = true;

  constructor(
    private readonly ws: WebSocket,
    private readonly onFailure: (error: unknown) => void,
  ) {
    this.protocol = ws.protocol;
    ws.on('pong', () => {
      this.hasAnswered = true;
    });
    // `ws` answers each ping with a pong, which also fills the buffer of a client that does not read.
    ws.on('ping', () => this.dropIfSlow());
    // After a malformed or too long message, `ws` closes the connection by itself.
    ws.on('error', () => undefined);
  }

  get isOpen(): boolean {
    return this.ws.readyState === this.ws.OPEN;
  }

  /** Resolves when the message has left this process, or when the connection is closed. */
  async send(text: string): Promise<void> {
    this.dropIfSlow();
    if (this.isOpen) await new Promise((sent) => this.ws.send(text, sent));
  }

  /** Closes the connection. A long reason is shortened, since WebSocket allows only 123 bytes for it. */
  close(code?: number, reason = '', withinMs = closeTimeoutMs): void {
    this.ws.close(code, Buffer.byteLength(reason) > 123 ? `${reason.slice(0, 40)}…` : reason);
    setTimeout(() => this.ws.terminate(), withinMs).unref();
  }

  onMessage(handleMessage: (text: string) => Promise<void>): void {
    this.ws.on('message', (bytes: Buffer) => {
      if (this.isOpen) handleMessage(bytes.toString()).catch(this.onFailure);
    });
  }

  /** Drops a client that has not answered the last ping. Pings also keep proxies from closing a quiet connection. */
  ping(): void {
    if (!this.isOpen) return;
    if (!this.hasAnswered) return this.close(closeCodes.tryLater, tooSlow);
    this.hasAnswered = false;
    this.ws.ping();
  }

  private dropIfSlow(): void {
    if (this.isOpen && this.ws.bufferedAmount > maxWaitingBytes) this.close(closeCodes.tryLater, tooSlow);
  }
}
