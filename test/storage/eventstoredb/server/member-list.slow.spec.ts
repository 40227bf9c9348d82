import { randomBytes } from 'node:crypto';
import { CommandExecutor } from '@jointly/event-store';
import { eventually } from '../../../support/harness/client';
import { SpawnedServer } from '../../../support/harness/spawned-server';
import { evidence, found, giveRole } from '../../../support/scenes/village';
import { phoneOf } from '../../../api/messages/crowd';
import { startStandIn, type StandIn } from '../stand-in/stand-in';

let standIn: StandIn;
let server: SpawnedServer;

beforeAll(async () => {
  standIn = await startStandIn();
  const masterKey = randomBytes(32).toString('base64');
  server = await SpawnedServer.here(undefined, { JOINTLY_EVENT_STORE_URL: standIn.url, JOINTLY_MASTER_KEY: masterKey });
});
afterEach(() => {
  jest.restoreAllMocks();
  releaseCopy();
});
afterAll(async () => {
  await server.discard();
  standIn.stop();
});

function releaseCopy(): void {
  standIn.faults.silence = false;
  standIn.log.changes.emit('appended');
}

const mills = (count: number) =>
  Array.from({ length: count }, (_, n) => ({ name: `Mill ${n}`, person: `Owner ${n}`, phones: [phoneOf(n)] }));

/** Does this before the member with this name is registered. */
function beforeRegistering(name: string, work: () => unknown): void {
  const { execute } = CommandExecutor.prototype;
  jest.spyOn(CommandExecutor.prototype, 'execute').mockImplementation(async function (this: CommandExecutor, request) {
    if (request.type === 'RegisterEnterprise' && request.data['name'] === name) await work();
    return execute.call(this, request);
  });
}

const progress = '{ memberImport { status done } }';
const count = '{ enterprises(first: 1) { totalCount } }';

it('A member import reports that it is done only when the list of members shows all imported rows', async () => {
  const { coordinator } = (await found(server, 'village', 0)).by;
  beforeRegistering('Mill 2', () => (standIn.faults.silence = true));
  await coordinator.does('registerEnterprises', { members: mills(3), evidence });
  // A page does not know how far an import in the background has written.
  const onPage = async (query: string) => (await coordinator.send(query)).body.data;
  expect(await onPage(progress)).toEqual({ memberImport: { status: 'RUNNING', done: 3 } });

  releaseCopy();
  await eventually(
    () => onPage(progress),
    ({ memberImport }) => memberImport.status === 'DONE',
  );
  expect(await onPage(count)).toEqual({ enterprises: { totalCount: 3 } });
});

it('Two coordinators who import the same contact persons at the same time enter each of them once', async () => {
  const town = await found(server, 'town', 0);
  const coordinators = [town.by.coordinator, await giveRole(server, town, 'second', { role: 'COORDINATOR' })];
  const members = mills(3);
  await town.by.coordinator.does('registerEnterprises', { members: members.map(({ name }) => ({ name })), evidence });
  await Promise.all(coordinators.map((coordinator) => coordinator.does('registerEnterprises', { members, evidence })));
  expect((await town.by.treasurer.ask('{ proposals { id } }')).proposals).toHaveLength(3);
});

it('A member import stops when its coordinator loses the role, and another coordinator can complete it', async () => {
  const city = await found(server, 'city', 0);
  const { coordinator, treasurer } = city.by;
  const second = await giveRole(server, city, 'third', { role: 'COORDINATOR' });
  const { me } = await second.ask('{ me { person { id } } }');
  const list = { members: mills(120), evidence };
  beforeRegistering('Mill 99', () =>
    coordinator.doesApproved('revokeRole', { personId: me.person.id, role: 'COORDINATOR' }),
  );
  const { userErrors } = await second.say('registerEnterprises', list);
  expect(userErrors.length).toBeGreaterThan(20);
  expect((await coordinator.ask(count)).enterprises.totalCount).toBeLessThan(100);

  jest.restoreAllMocks();
  await coordinator.does('registerEnterprises', list);
  expect((await coordinator.ask(count)).enterprises.totalCount).toBe(120);
  expect((await treasurer.ask('{ proposals { id } }')).proposals).toHaveLength(120);
});
