import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { found } from '../../support/scenes/village';
import { choose, menuEntries, paper, send, signIn } from '../driver';

test('A coordinator moves a promise to deliver to a joint sale from the wrong member to the right one, and a treasurer approves', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 3);
  const { by, members, clusterId } = village;
  const people = [by.coordinator, by.treasurer, members[0]?.by ?? by.treasurer] as const;
  const [coordinator, treasurer, member] = await signIn(server, village, people);
  const terms = { target: { value: '120', unit: 'chair' }, grades: ['plain'], priceAlone: 'Two shops' };
  const item = { name: 'Chairs', unit: 'chair', unitDecimals: 0 };
  const { saleId } = await by.coordinator.does('openJointSale', { clusterId, title: 'Chairs', item, terms }, 'saleId');
  const sale = `${server.url}/village/sales/${saleId}`;
  await member.goto(sale);
  await send(member, 'Promise this for Presser 0', { 'Quantity (chair)': '70' });

  await coordinator.goto(sale);
  const wrongRow = coordinator.getByRole('row', { name: 'Presser 0' });
  await choose(coordinator, 'Wrong member?', wrongRow);
  await coordinator.getByLabel('Right member').selectOption({ label: 'Presser 2' });
  await coordinator.locator('[name=evidence]').setInputFiles(paper);
  await send(coordinator, 'Move to this member');
  await treasurer.goto(sale);
  expect(await treasurer.getByRole('main').innerText()).toMatch(/by mistake for\s+Presser 0[^]*plain\s+70 chairs/);
  await send(treasurer, 'Approve');

  await coordinator.goto(sale);
  expect(await coordinator.getByRole('row', { name: 'Presser 2' }).innerText()).toContain('70');
  expect(await menuEntries(wrongRow)).not.toContain('Wrong member?');
}, 120_000);
