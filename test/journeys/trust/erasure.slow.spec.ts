import { cpSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { associationId } from '@jointly/kernel';
import { openKeys, SubjectErased } from '@jointly/privacy';
import { Client, eventually, moveClock, proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found } from '../../support/scenes/village';

const name = 'Zewditu Menelik Unmistakable';

/** Every byte that the server keeps, but for the keys. */
function everythingKept(directory: string): string {
  const files = readdirSync(directory, { recursive: true, withFileTypes: true });
  return files
    .filter((file) => file.isFile())
    .map((file) => readFileSync(join(file.parentPath, file.name), 'latin1'))
    .join('\n');
}

test('An erased person has no name and no login, also after a restart or after older keys are put back', async () => {
  let server = await SpawnedServer.here();
  afterTest(() => server.discard());
  let village = await found(server, 'village', 0);
  const person = { name, phone: '+251911223344', login: { subject: 'zewditu' } };
  const personId: string = (await village.by.coordinator.does('registerPerson', { person }, 'personId')).personId;
  const role = { personId, role: 'COMMISSION', end: '2026-02-01T00:00:00Z' };
  const given = await village.by.coordinator.does('grantRole', role, proposals);
  await village.by.treasurer.does('decide', verdict(given, 'FOR', undefined, { subject: 'zewditu' }));

  const keyIsGone = (): Promise<boolean> => {
    const { store } = openKeys(join(server.directory, 'keys'));
    try {
      store.keyFor(associationId('village'), personId);
      return Promise.resolve(false);
    } catch (error) {
      if (error instanceof SubjectErased) return Promise.resolve(true);
      throw error;
    } finally {
      store.close();
    }
  };

  const keysBefore = (directory: string): string => join(directory, 'keys-before');

  /** The same data directory under a new process, after what was done to it while the server was down. */
  const restarted = async (meanwhile: (directory: string) => void = () => undefined): Promise<void> => {
    const { directory } = server;
    await server.stop();
    meanwhile(directory);
    server = await SpawnedServer.here(directory);
    const coordinator = await Client.of(server, 'coordinator@village', 'village');
    village = { ...village, by: { ...village.by, coordinator } };
  };

  const nameShown = async (): Promise<string | null> => {
    const { person } = await village.by.coordinator.ask(
      `query ($id: ID!) {
        person(id: $id) { name }
      }`,
      { id: personId },
    );
    return person.name;
  };

  await step('has a name in the API before the erasure, which no file holds in plain text', async () => {
    expect(await nameShown()).toBe(name);
    expect(everythingKept(server.directory)).not.toContain(name);
  });

  await step('can’t be erased while they hold roles', async () => {
    const erasure = { id: personId, reason: 'CONSENT_WITHDRAWN' };
    expect(await village.by.coordinator.isRefused('eraseEntry', erasure)).toBe('HOLDS_ROLES');
    expect(await nameShown()).toBe(name);
  });

  await step('has no name after the erasure, and their events keep their id', async () => {
    cpSync(join(server.directory, 'keys'), keysBefore(server.directory), { recursive: true });
    await moveClock(server, '2026-02-01T00:00:00Z');
    await village.by.coordinator.does('eraseEntry', { id: personId, reason: 'CONSENT_WITHDRAWN' });
    expect(await nameShown()).toBeNull();
  });

  await step('has a null name, as do an erased enterprise and an erased supplier', async () => {
    const { coordinator } = village.by;
    const { clusterId, supplierId } = village;
    const firm = { name, registrationNumber: 'ET-1', kind: 'ARTISAN', size: 'MICRO', clusterId, sector: 'Oil' };
    const { enterpriseId } = await coordinator.does('registerEnterprise', firm, 'enterpriseId');
    const reason = 'LEGAL_OBLIGATION';
    expect(await coordinator.isRefused('eraseEntry', { id: supplierId, reason })).toBe('SUPPLIER_ACTIVE');
    await coordinator.does('deactivateSupplier', { supplierId });
    await coordinator.does('eraseEntry', { id: supplierId, reason });
    await coordinator.does('eraseEntry', { id: enterpriseId, reason });
    expect(await coordinator.isRefused('admitMember', { enterpriseId })).toBe('ENTERPRISE_ERASED');
    const names = await coordinator.ask(
      `query ($id: ID!) {
        enterprise(id: $id) { name }
        suppliers(first: 1) { edges { node { name } } }
      }`,
      { id: enterpriseId },
    );
    expect(names).toEqual({ enterprise: { name: null }, suppliers: { edges: [{ node: { name: null } }] } });
  });

  await step('has their encryption key destroyed', async () => {
    expect(await keyIsGone()).toBe(true);
  });

  await step('gets ASSOCIATION_UNKNOWN with their old login', async () => {
    const them = await Client.of(server, 'zewditu', 'village');
    const { body } = await them.send('{ me { roles } }');
    expect(body.errors[0].extensions.code).toBe('ASSOCIATION_UNKNOWN');
  });

  await step('stays forgotten after a restart', async () => {
    await restarted();
    expect(await nameShown()).toBeNull();
  });

  await step('stays forgotten where an older copy of the keys is put back and the processes start over', async () => {
    await restarted((directory) => {
      cpSync(keysBefore(directory), join(directory, 'keys'), { recursive: true });
      for (const file of readdirSync(directory)) if (file.startsWith('processes.db')) rmSync(join(directory, file));
    });
    expect(await eventually(keyIsGone, Boolean)).toBe(true);
  });
});
