import { SpawnedServer } from '../../support/harness/spawned-server';
import { agreed, millPrices, opened } from '../../support/scenes/mill';
import { found } from '../../support/scenes/village';
import { choose, paper, send, signIn } from '../driver';

let server: SpawnedServer;
afterAll(() => server?.discard());

test('A coordinator removes a member’s basket from a round after the order is placed, and a treasurer approves', async () => {
  server = await SpawnedServer.here();
  const village = await found(server, 'mill', 2);
  const { agreementId } = await agreed(village, millPrices);
  const round = `${server.url}/mill/rounds/${await opened(village, agreementId, 1)}`;
  const { by, members } = village;
  const people = [by.coordinator, by.treasurer, members[0]?.by ?? by.treasurer] as const;
  const [coordinator, treasurer, member] = await signIn(server, village, people);
  async function openBasket() {
    await coordinator.goto(`${round}/baskets`);
    await coordinator.getByRole('link', { name: 'Presser 0' }).first().click();
  }
  async function sendPaper(button: string, card: RegExp) {
    await coordinator.locator('[name=evidence]').last().setInputFiles(paper);
    await send(coordinator, button);
    await treasurer.goto(round);
    expect(await treasurer.locator('.approval').innerText()).toMatch(card);
    await send(treasurer, 'Approve');
  }

  await member.goto(round);
  await send(member, 'Not ordering this time');
  await openBasket();
  await coordinator.getByLabel('White flour', { exact: true }).fill('4');
  await sendPaper('Save basket', /The member\s+orders/);
  await coordinator.goto(round);
  await send(coordinator, 'Close ordering now');
  await send(coordinator, 'Place order for 470.00 ETB');

  await openBasket();
  await choose(coordinator, 'This member never ordered');
  await sendPaper(
    'Take the basket out',
    /never ordered[^]*owes nothing[^]*leftovers[^]*Freight\s+No other basket is left/,
  );
  await coordinator.goto(`${round}/baskets`);
  expect(await coordinator.getByRole('row', { name: 'Presser 0' }).innerText()).toContain('Not ordering');
}, 120_000);
