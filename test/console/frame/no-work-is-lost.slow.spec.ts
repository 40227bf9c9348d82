import { SpawnedServer } from '../../support/harness/spawned-server';
import { agreed, millPrices, opened } from '../../support/scenes/mill';
import { found, type Village } from '../../support/scenes/village';
import { paper, send, signIn, type Page } from '../driver';
import { submission } from '../driver/form';
import type { HttpPage } from '../driver/http-page';

let server: SpawnedServer;
let village: Village;
let coordinator: Page;
let inspector: Page;
let treasurer: Page;
let agreementId: string;

beforeAll(async () => {
  server = await SpawnedServer.here();
  village = await found(server, 'mill', 2);
  ({ agreementId } = await agreed(village, millPrices));
  const { by } = village;
  [coordinator, inspector, treasurer] = await signIn(server, village, [by.coordinator, by.inspector, by.treasurer]);
}, 120_000);
afterAll(() => server?.discard());

const flour = 'Received: White flour';
const salt = 'Received: Salt';

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();
const readAlert = (page: Page) => page.getByRole('alert').innerText();

/** A round in which 8 bags of flour and 10 pieces of salt are ordered. Two officers have its page open. */
async function orderedRound(number: number): Promise<string> {
  const { by, members } = village;
  const roundId = await opened(village, agreementId, number);
  const lines = [
    { article: 'F1', quantity: '8' },
    { article: 'S1', quantity: '10' },
  ];
  await members[0]?.by.does('setBasket', { roundId, enterpriseId: members[0].enterpriseId, lines });
  await by.coordinator.does('changeRoundDeadline', { roundId });
  await by.coordinator.does('placeRoundOrder', { roundId });
  const round = `${server.url}/mill/rounds/${roundId}`;
  await inspector.goto(round);
  await coordinator.goto(round);
  return round;
}

async function readReceipt(round: string): Promise<string[]> {
  await inspector.goto(`${round}/receipt`);
  return Promise.all([flour, salt].map((label) => inspector.getByLabel(label).inputValue()));
}

describe('A delivery form that two officers fill in at the same time', () => {
  it('saves the changes of both if they edited different lines', async () => {
    const round = await orderedRound(1);
    await send(inspector, 'Confirm delivery', { [flour]: '6' });
    await send(coordinator, 'Confirm delivery', { [salt]: '9' });
    expect(await readReceipt(round)).toEqual(['6', '9']);
  });

  it('warns the second officer once if both changed the same line, and keeps the attached file', async () => {
    const round = await orderedRound(2);
    await send(inspector, 'Confirm delivery', { [flour]: '6', [salt]: '9' });
    await coordinator.getByLabel(flour).fill('7');
    await coordinator.locator('input[type=file]').setInputFiles(paper);
    await press(coordinator, 'Confirm delivery');
    expect(await readAlert(coordinator)).toMatch(/White flour: somebody else changed this to “6”.*you entered “7”/);
    expect(await coordinator.getByLabel('Keep the attachment: paper.pdf').count()).toBe(1);
    await send(coordinator, 'Save correction');
    expect(await readReceipt(round)).toEqual(['7', '9']);
  });
});

it('A refused form keeps its attachment, and saves it when it is sent again', async () => {
  const round = await orderedRound(3);
  await send(inspector, 'Confirm delivery');
  await treasurer.goto(round);
  await treasurer.getByLabel('Invoice number').fill('A-3');
  await treasurer.getByLabel('Total with tax').fill('nine hundred');
  await treasurer.locator('input[type=file]').setInputFiles(paper);
  await press(treasurer, 'Record invoice');
  expect(await readAlert(treasurer)).toContain('can’t be read as a number');
  expect(await treasurer.locator('input[type=file][required]').count()).toBe(0);
  // The API takes no invoice without its paper.
  await send(treasurer, 'Record invoice', { 'Total with tax': '960' });
  await treasurer.goto(`${round}/billing`);
  expect(await treasurer.getByRole('main').innerText()).toContain('A-3');
});

describe('A form for a new campaign that is sent again after going back in the browser', () => {
  it('asks before it opens a second campaign, also if its title was retyped', async () => {
    const start = async (title: string) => {
      await coordinator.goto(`${server.url}/mill/campaigns/new?way=pledges`);
      await coordinator.getByLabel('Name').fill(title);
      await coordinator.getByLabel('Goal').fill('Meet buyers');
      await press(coordinator, 'Continue to budget');
    };
    await start('Sprnig fair');
    await start('Spring fair');
    expect(await readAlert(coordinator)).toContain('“Sprnig fair” exists already');
    await coordinator.getByLabel('Yes, this is another one').check();
    await send(coordinator, 'Continue to budget');
  });
});

it('A cash form that the browser sends several times is saved once, and each answer says that it is saved', async () => {
  const page = treasurer as HttpPage;
  const fillIn = async () => {
    await page.goto(`${server.url}/mill/money/cash`);
    await page.locator('[name="payments.0.party.id"]').selectOption({ label: 'Presser 1' });
    await page.getByLabel('Amount').fill('50');
    await page.locator('main button.primary').click();
  };
  await fillIn();
  await page.locator('[name=agreed]').check();
  const [form] = page.root.querySelectorAll('main form[method=post]');
  const { url, body } = submission(form!, undefined, page.url());
  const answers = [...(await Promise.all([page.fetch(url, body), page.fetch(url, body)])), await page.fetch(url, body)];
  expect(answers.map(({ status }) => status)).toEqual([200, 200, 200]);
  expect(new Set(answers.map((answer) => answer.url)).size).toBe(1);
  await fillIn();
  expect(await readAlert(page)).toMatch(/recorded already.*Nothing new is saved yet/);
  expect(await readAlert(page)).not.toContain('Nothing is saved yet');
});
