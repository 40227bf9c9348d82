import { SpawnedServer } from '../../support/harness/spawned-server';
import { agreed, millPrices, opened } from '../../support/scenes/mill';
import { found } from '../../support/scenes/village';
import { paper, send, signIn } from '../driver';
import { chooseInRow, correct } from './correcting';

let server: SpawnedServer;
afterAll(() => server?.discard());

test('A coordinator corrects a member’s basket after the order is placed, and a treasurer is shown the effects of the correction', async () => {
  server = await SpawnedServer.here();
  const village = await found(server, 'mill', 2);
  const { agreementId } = await agreed(village, millPrices);
  const round = `${server.url}/mill/rounds/${await opened(village, agreementId, 1)}`;
  const { by, members } = village;
  const people = [by.coordinator, by.treasurer, members[0]?.by ?? by.treasurer] as const;
  const [coordinator, treasurer, member] = await signIn(server, village, people);
  await member.goto(round);
  await member.getByLabel('White flour', { exact: true }).fill('8');
  await send(member, 'Save basket');
  await coordinator.goto(round);
  await send(coordinator, 'Close ordering now');
  await coordinator.getByRole('button', { name: /^Place order/ }).click();

  await coordinator.goto(`${round}/baskets`);
  await chooseInRow(coordinator, 'Presser 0', 'Correct the basket');
  const wanted = coordinator.getByLabel('Wanted: White flour');
  expect(await wanted.inputValue()).toBe('8');
  await coordinator.locator('[name=evidence]').first().setInputFiles(paper);
  expect(await correct(coordinator, { 'Wanted: White flour': '4' }, 'Save the corrected basket')).toContain('4 bag');

  await treasurer.goto(round);
  const card = await treasurer.getByRole('main').innerText();
  expect(card).toMatch(/Whole order, with tax[^]*470.00 ETB[^]*Leftovers/i);
  await send(treasurer, 'Approve');
  await coordinator.goto(`${round}/order`);
  expect(await coordinator.getByRole('main').innerText()).toContain('470.00');
}, 120_000);
