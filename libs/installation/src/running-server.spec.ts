import { once } from 'node:events';
import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo, type Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findRunningServer, noteRunningServer, type ServerAddresses } from './running-server';

describe('The server that runs on a data directory', () => {
  let dataDir: string;
  let server: Server;
  let addresses: ServerAddresses;
  let removeNote: () => void;

  beforeEach(async () => {
    dataDir = mkdtempSync(join(tmpdir(), 'running-'));
    server = createServer().listen(0, '127.0.0.1');
    await once(server, 'listening');
    const { port } = server.address() as AddressInfo;
    addresses = { localUrl: `http://127.0.0.1:${port}`, publicUrl: 'https://jointly.example.org' };
    removeNote = noteRunningServer(dataDir, addresses);
  });

  afterEach(() => {
    server.close();
    for (const directory of [dataDir, `${dataDir}-copy`]) rmSync(directory, { recursive: true, force: true });
  });

  it('is found by findRunningServer, with its addresses, until it stops', async () => {
    expect(await findRunningServer(dataDir)).toEqual(addresses);
    removeNote();
    expect(await findRunningServer(dataDir)).toBeUndefined();
  });

  it('is not found after it was killed', async () => {
    await once(server.close(), 'close');
    expect(await findRunningServer(dataDir)).toBeUndefined();
  });

  it('is not found from a copy of the directory', async () => {
    cpSync(dataDir, `${dataDir}-copy`, { recursive: true });
    expect(await findRunningServer(`${dataDir}-copy`)).toBeUndefined();
  });

  it('is not found if its server.json is damaged, or the directory is missing', async () => {
    writeFileSync(join(dataDir, 'server.json'), '{"localUrl":');
    expect(await findRunningServer(dataDir)).toBeUndefined();
    expect(await findRunningServer(join(dataDir, 'missing'))).toBeUndefined();
  });
});
