import { existsSync, readdirSync, readlinkSync, rmSync } from 'node:fs';
import { attempt } from 'es-toolkit';
import { signedIn } from '../../support/harness/sign-in';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { found } from '../../support/scenes/village';

/** Only Linux lists them. On Windows, an open database shows when its folder is removed. */
function listOpenFiles(directory: string): string[] {
  const handles = existsSync('/proc/self/fd') ? readdirSync('/proc/self/fd') : [];
  const paths = handles.flatMap((handle) => attempt(() => readlinkSync(`/proc/self/fd/${handle}`))[1] ?? []);
  return paths.filter((path) => path.startsWith(directory));
}

it('A stopped server has closed all its files, so that Windows can remove them', async () => {
  const server = await SpawnedServer.here();
  const { by } = await found(server, 'village', 1);
  const open = await signedIn(server, by.coordinator);
  expect(await (await open('/village')).text()).toContain('<main');
  await server.stop();
  expect(listOpenFiles(server.directory)).toEqual([]);
  rmSync(server.directory, { recursive: true });
});
