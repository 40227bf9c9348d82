import { randomInt } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { once, type EventEmitter } from 'node:events';
import { createServer } from 'node:net';

const listens = (socket: EventEmitter): Promise<boolean> =>
  once(socket, 'listening').then(
    () => true,
    () => false,
  );

/**
 * A free TCP port below those that the system gives to programs which ask for any port. This process keeps the UDP port
 * of the same number as a reservation, so no other test gets the port while its server starts or restarts.
 */
export async function freePort(): Promise<number> {
  const port = randomInt(11_000, 32_000);
  const reservation = createSocket('udp4').bind({ port, address: '127.0.0.1', exclusive: true }).unref();
  if ((await listens(reservation)) && (await isFree(port))) return port;
  reservation.close();
  return freePort();
}

async function isFree(port: number): Promise<boolean> {
  const server = createServer().listen(port, '127.0.0.1');
  if (!(await listens(server))) return false;
  await once(server.close(), 'close');
  return true;
}
