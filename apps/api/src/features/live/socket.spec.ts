import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { WebSocket, WebSocketServer } from 'ws';
import { Socket } from './socket';

let server: WebSocketServer;
let client: WebSocket;
let socket: Socket;

beforeEach(async () => {
  server = new WebSocketServer({ host: '127.0.0.1', port: 0 });
  await once(server, 'listening');
  client = new WebSocket(`ws://127.0.0.1:${(server.address() as AddressInfo).port}`);
  const [[accepted]] = await Promise.all([once(server, 'connection'), once(client, 'open')]);
  socket = new Socket(accepted, () => undefined);
  client.pause();
});
afterEach(() => {
  client.terminate();
  server.close();
});

async function reasonOfClosing(): Promise<string> {
  client.resume();
  return (await once(client, 'close')).join(' ');
}

it('A WebSocket client that stops reading is closed with a reason once a megabyte is buffered', async () => {
  let sent = 0;
  for (; socket.isOpen && sent < 1_000; sent++) void socket.send('x'.repeat(100_000));
  expect(sent).toBeLessThan(1_000);
  expect(await reasonOfClosing()).toBe('1013 This client reads too slowly. Connect again.');
});

it('A WebSocket client that does not answer a ping is closed at the next ping', async () => {
  socket.ping();
  expect(socket.isOpen).toBe(true);
  socket.ping();
  expect(await reasonOfClosing()).toBe('1013 This client reads too slowly. Connect again.');
});
