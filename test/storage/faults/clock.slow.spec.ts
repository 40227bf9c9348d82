import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freshDirectory, SpawnedServer } from '../../support/harness/spawned-server';
import { found } from '../../support/scenes/village';
import { whenHealthIs } from './health';
import { fakeTimeLibrary, itWith } from './real-faults';

describe('A server whose machine’s clock is set 400 days ahead for a while', () => {
  itWith(
    ['libfaketime'],
    'records nothing meanwhile, asks its operator, and goes on when the clock is right',
    async () => {
      const directory = freshDirectory();
      const leap = join(directory, 'leap');
      writeFileSync(leap, '+0');
      const server = await SpawnedServer.start(directory, {
        JOINTLY_CLOCK: 'wall',
        LD_PRELOAD: fakeTimeLibrary,
        FAKETIME_TIMESTAMP_FILE: leap,
        FAKETIME_NO_CACHE: '1',
        FAKETIME_DONT_FAKE_MONOTONIC: '1',
      });
      const { coordinator } = (await found(server, 'village', 0)).by;
      const registers = 'mutation ($input: RegisterSupplierInput!) { registerSupplier(input: $input) { supplierId } }';
      const supplier = { input: { name: 'Union', idempotencyKey: 'once' } };

      writeFileSync(leap, '+400d');
      expect(await whenHealthIs('not ready', server)).toMatchObject({
        clock: { state: 'retrying', error: expect.stringMatching(/clock jumped to .* Correct the clock/) as string },
      });
      const { status, body } = await coordinator.send(registers, supplier);
      expect([status, body.errors[0].extensions.code]).toEqual([503, 'UNAVAILABLE']);

      writeFileSync(leap, '+0');
      await whenHealthIs('ready', server);
      expect((await coordinator.send(registers, supplier)).status).toBe(200);
      await server.discard();
    },
  );
});
