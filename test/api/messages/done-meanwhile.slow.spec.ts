import { toDo } from '../../../apps/api/src/features/joint-actions/to-do.queries';
import { caughtUp } from '../../support/harness/caught-up';
import { proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { evidence, found, kg, opening, type Village } from '../../support/scenes/village';
import { inviteAll, phoneOf } from './crowd';
import { isReachedBy, Receivers } from './receivers';

let receivers: Receivers;
let server: SpawnedServer;
let village: Village;

beforeEach(async () => {
  receivers = await Receivers.start();
  server = await SpawnedServer.here(undefined, receivers.settings);
  village = await found(server, 'village', 2);
  await isReachedBy(village, village.members[0]!.personId, { phone: phoneOf(0) });
});

afterEach(async () => {
  jest.restoreAllMocks();
  await server.discard();
  await receivers.stop();
});

/** Each function gives the member a task, and returns the step that ends it. */
const tasks = {
  async decide() {
    const { coordinator, treasurer } = village.by;
    const appointment = {
      enterpriseId: village.members[0]!.enterpriseId,
      personId: village.members[1]!.personId,
      scopes: ['COMMIT'],
      evidence,
    };
    const proposed = await coordinator.does('appointDelegate', appointment, proposals);
    return () => treasurer.does('decide', verdict(proposed, 'FOR', undefined, village.members[1]!.login));
  },
  async registerDemand() {
    const { purchaseId } = await inviteAll(village);
    const { enterpriseId, by } = village.members[0]!;
    return () => by.does('registerDemand', { purchaseId, enterpriseId, quantity: kg(100), termsVersion: 1 });
  },
};

test.each(Object.entries(tasks))(
  'No message names the task %s if it ends right after it is found',
  async (name, begin) => {
    let hasEnded = false;
    const findTasks = toDo.answer.bind(toDo);
    const beginning = begin();
    jest.spyOn(toDo, 'answer').mockImplementation(async (...args) => {
      const openTasks = await findTasks(...args);
      if (!hasEnded && openTasks.some(({ command }) => command === name)) {
        const end = await beginning;
        await end();
        await caughtUp(server);
        hasEnded = true;
      }
      return openTasks;
    });
    await beginning;
    await receivers.until(() => hasEnded, 'search for tasks');

    const sacks = { ...opening(village, { demandClosesAt: '2026-01-06T00:00:00Z' }), title: 'Sacks' };
    const { purchaseId } = await village.by.coordinator.does('openBulkPurchase', sacks, 'purchaseId');
    await village.by.coordinator.does('inviteEnterprises', {
      purchaseId,
      enterpriseIds: [village.members[0]!.enterpriseId],
    });
    await receivers.have(1);
    expect(receivers.posts.map(({ text }) => text)).toEqual([expect.stringContaining('Sacks')]);
  },
);
