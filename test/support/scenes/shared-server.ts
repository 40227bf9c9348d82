// A further association costs a sixth of a server's start. A test that moves the clock needs a server of its own.
import { SpawnedServer } from '../harness/spawned-server';
import { found, type Officer } from './village';

let started: Promise<SpawnedServer> | undefined;
let associationCount = 0;

afterAll(async () => (await started)?.discard());

/** Founds a further village on the server that the tests of this spec file share. */
export async function foundOnSharedServer(memberCount: number, officers?: readonly Officer[]) {
  const server = await (started ??= SpawnedServer.here());
  const village = await found(server, `village${++associationCount}`, memberCount, officers);
  return { server, village, home: `${server.url}/${village.association}` };
}
