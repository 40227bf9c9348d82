import { caughtUp } from '../../support/harness/caught-up';
import { moveClock } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { foundOnSharedServer } from '../../support/scenes/shared-server';
import { birr, found } from '../../support/scenes/village';
import { hourly, local, personOf, press, slot } from '../../support/scenes/workshop';
import { choose, send, signIn } from '../driver';

const officers = ['coordinator', 'treasurer'] as const;

async function foundOnOwnServer() {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  return { server, village: await found(server, 'village', 2, officers) };
}

async function start({ movesClock = false } = {}) {
  const { server, village } = await (movesClock ? foundOnOwnServer() : foundOnSharedServer(2, officers));
  const { coordinator } = village.by;
  const [page] = await signIn(server, village, [coordinator]);
  const open = async (path: string) => {
    await caughtUp(server);
    return page.goto(`${server.url}/${village.association}${path}`);
  };
  const valueOf = (name: string) => page.locator(`main [name="${name}"]`).inputValue();
  return { server, village, coordinator, page, open, valueOf, read: () => page.locator('main').innerText() };
}

async function startWithPress({ movesClock = false } = {}) {
  const scene = await start({ movesClock });
  const { village, coordinator } = scene;
  const { assetId } = await coordinator.does('registerAsset', press(village, await personOf(coordinator)), 'assetId');
  await coordinator.does('recordAcquisition', { assetId, price: birr('10'), salvage: birr('0'), lifeYears: 10 });
  await coordinator.does('setTariff', { assetId, ...hourly, member: birr('50') });
  await coordinator.does('commissionAsset', { assetId });
  return { ...scene, assetId };
}

const ownProposals = '{ proposals(mine: true, statuses: [OPEN]) { id person { id } } }';

test('A price that is entered again opens as a new price, and bills nothing again', async () => {
  const { coordinator, assetId, page, open, valueOf } = await startWithPress();
  await coordinator.does('setTariff', { assetId, ...hourly, member: birr('5'), startsAt: local(20, '00:00') });
  const { proposals } = await coordinator.ask(ownProposals);
  await open(`/equipment/${assetId}/settings?again=${proposals[0].id}`);
  expect(Number(await valueOf('member.amount'))).toBe(5);
  expect(await page.locator('[name="corrects"]').count()).toBe(0);
});

test('A role that is entered again keeps its person and its limit', async () => {
  const { coordinator, village, assetId, open, valueOf } = await startWithPress();
  const personId = await personOf(village.members[0]!.by);
  await coordinator.does('grantRole', { personId, role: 'COORDINATOR', actionIds: [assetId] });
  const { proposals } = await coordinator.ask(ownProposals);
  await open(`/people?again=${proposals[0].id}`);
  expect(await Promise.all(['personId', 'role', 'actionIds.0'].map(valueOf))).toEqual([
    personId,
    'COORDINATOR',
    assetId,
  ]);
});

test('The task for a hand-over opens the form of its own booking', async () => {
  const { server, village, assetId, page, open, valueOf } = await startWithPress({ movesClock: true });
  const bookingIds = [];
  for (const [index, { by, enterpriseId }] of village.members.entries()) {
    const booking = { assetId, enterpriseId, ...slot(5, `${12 + index}:00`, `${13 + index}:00`) };
    bookingIds.push((await by.does('requestBooking', booking, 'bookingId')).bookingId);
  }
  await moveClock(server, local(5, '12:05'));
  await open('/tasks');
  await page.getByRole('link', { name: 'Hand over equipment' }).click();
  expect(await page.locator('h1').innerText()).toContain('Presser 0');
  expect(await valueOf('bookingId')).toBe(bookingIds[0]);
  await send(page, 'Record hand-over');
});

test('A new name that waits is shown to the coordinator', async () => {
  const { coordinator, village, open, read } = await start();
  const id = await personOf(village.members[0]!.by);
  await coordinator.does('correctEntry', { id, name: 'Almaz Bekele' });
  await open(`/members/${village.members[0]!.enterpriseId}`);
  expect(await read()).toContain('The new name “Almaz Bekele” is waiting');
});

test('A firm’s form says which part was saved if the other is refused', async () => {
  const { village, page, open } = await start();
  await open(`/members/${village.members[0]!.enterpriseId}`);
  await choose(page, 'Edit details');
  await page.locator('[name="size"]').selectOption('MEDIUM');
  await page.locator('[name="name"]').fill('\u200b');
  await expect(send(page, 'Save')).rejects.toThrow('The size, kind and cluster were saved');
});

test('An association’s link with a full stop is not found, and leads on', async () => {
  const { village, page, open } = await start();
  expect((await open('.'))?.status()).toBe(404);
  expect(await page.locator(`main a[href="/${village.association}"]`).count()).toBe(1);
});

test('An officer’s new name is hidden from members while it waits', async () => {
  const { coordinator, village } = await start();
  await coordinator.does('correctEntry', { id: await personOf(village.by.treasurer), name: 'Almaz Bekele' });
  const names = '{ association { roles { person { newName } } } }';
  expect(JSON.stringify(await coordinator.ask(names))).toContain('Almaz Bekele');
  expect(JSON.stringify(await village.members[0]!.by.ask(names))).not.toContain('Almaz Bekele');
});
