import { IncomingMessage } from 'node:http';

/**
 * A request that counts as an upgrade only if it asks for a WebSocket or is a CONNECT. Node sets and reads `upgrade`.
 *
 * Once a server accepts WebSockets, Node treats every request with an `Upgrade` header as one. But Java's client and
 * `curl --http2` offer HTTP/2 in that header, and expect an ordinary answer.
 */
export class UpgradingOnlyToWebSocket extends IncomingMessage {
  declare private asksForUpgrade: boolean | null;

  get upgrade(): boolean | null {
    return this.asksForUpgrade && (this.method === 'CONNECT' || this.headers.upgrade?.toLowerCase() === 'websocket');
  }

  set upgrade(asks: boolean | null) {
    this.asksForUpgrade = asks;
  }
}
