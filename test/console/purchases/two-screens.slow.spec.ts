import { SpawnedServer } from '../../support/harness/spawned-server';
import { agreed, millPrices, opened } from '../../support/scenes/mill';
import { found, kg, opening, type Village } from '../../support/scenes/village';
import { withScript } from '../browser/browser';
import { newPage, send, signIn, type Page } from '../driver';
import type { HttpPage } from '../driver/http-page';
import { alert, button, quantity, row, text } from '../kinds/order-round.steps';

const spices = Array.from({ length: 40 }, (_, number) => `X${number}\tSpice ${number}\tpiece\t1\t2.00\t0%\t`);

let server: SpawnedServer;
let village: Village;
let agreementId: string;
let phone: Page;
let officer: Page;
const laptop = newPage();
let roundNumber = 0;

beforeAll(async () => {
  server = await SpawnedServer.here();
  village = await found(server, 'village', 3);
  ({ agreementId } = await agreed(village, [millPrices, ...spices].join('\n')));
  [phone, officer] = await signIn(server, village, [village.members[0]!.by, village.by.coordinator]);
  for (const { key, value, path } of (phone as HttpPage).cookies.getCookiesSync(phone.url(), { allPaths: true }))
    (laptop as HttpPage).cookies.setCookieSync(`${key}=${value}; Path=${path}`, phone.url());
});
afterAll(() => server?.discard());

async function openOnBoth(address: string): Promise<void> {
  await phone.goto(address);
  await laptop.goto(address);
}

/** Opens a new round, and the member's basket on both screens. */
async function openBasket(saved: Record<string, string> = {}) {
  const { by, enterpriseId } = village.members[0]!;
  const roundId = await opened(village, agreementId, ++roundNumber);
  const saveElsewhere = (quantities: Record<string, string>) => {
    const lines = Object.entries(quantities).map(([article, value]) => ({ article, quantity: value }));
    return by.does('setBasket', { roundId, enterpriseId, lines });
  };
  if (Object.keys(saved).length > 0) await saveElsewhere(saved);
  const round = `${server.url}/village/rounds/${roundId}`;
  await openOnBoth(`${round}/basket`);
  const readSaved = async (...articles: string[]) => {
    await phone.goto(`${round}/basket`);
    expect(await text(phone)).not.toContain('Not saved yet');
    return Promise.all(articles.map((article) => quantity(phone, article).inputValue()));
  };
  return { round, saveElsewhere, readSaved };
}

async function save(page: Page, quantities: Record<string, string>): Promise<void> {
  for (const [article, value] of Object.entries(quantities)) await quantity(page, article).fill(value);
  await button(page, 'Save basket').click();
}

describe('A basket that is open on two screens', () => {
  it('keeps what each screen added, changed and removed', async () => {
    const { readSaved } = await openBasket({ X0: '1', X1: '1', X2: '1' });
    await save(phone, { 'White flour': '4', 'Spice 0': '', 'Spice 1': '3' });
    await save(laptop, { Salt: '2', 'Spice 2': '' });
    expect(await text(laptop)).toContain('The changes from another screen were kept too.');
    expect(await readSaved('White flour', 'Salt', 'Spice 0', 'Spice 1', 'Spice 2')).toEqual(['4', '2', '', '3', '']);
  });

  it('keeps the lines that paging and searching have taken out of view', async () => {
    const { saveElsewhere, readSaved } = await openBasket();
    await saveElsewhere({ F1: '4' });
    await button(laptop, 'Next articles').click();
    await button(laptop, 'More of Spice 39').click();
    await send(laptop, 'Search', { 'Find an article': 'salt' });
    await saveElsewhere({ F1: '8', X5: '5' });
    await save(laptop, { Salt: '2' });
    expect(await readSaved('White flour', 'Salt', 'Spice 5', 'Spice 39')).toEqual(['8', '2', '5', '1']);
  });

  it('asks once if both changed the same article, also after the unsaved basket was left and paged', async () => {
    const { round, saveElsewhere, readSaved } = await openBasket({ S1: '1' });
    await button(laptop, 'More of Salt').click();
    await saveElsewhere({ S1: '5', F1: '4' });
    await laptop.goto(round);
    await button(laptop, 'Next articles').click();
    await save(laptop, {});
    expect(await alert(laptop)).toMatch(/Salt: somebody else changed this to “5”.*you entered “2”/);
    await send(laptop, 'Save basket');
    expect(await readSaved('Salt', 'White flour')).toEqual(['2', '4']);
  });

  it('keeps the unsaved changes of one screen while the other saves', async () => {
    const { round, readSaved } = await openBasket();
    await button(laptop, 'More of Salt').click();
    await button(phone, 'More of Spice 0').click();
    await save(phone, { 'Spice 0': '', 'White flour': '4' });
    await laptop.goto(round);
    await save(laptop, {});
    expect(await readSaved('Salt', 'White flour', 'Spice 0')).toEqual(['1', '4', '']);
  });

  it('is not emptied by a button on a screen that has not seen it', async () => {
    const { readSaved } = await openBasket();
    await save(phone, { Salt: '2' });
    await expect(send(laptop, 'Not ordering this time')).rejects.toThrow('changed on another screen');
    expect(await readSaved('Salt')).toEqual(['2']);
  });

  it('is merged in a browser with scripts', async () => {
    const { readSaved } = await openBasket();
    const browser = await withScript(laptop);
    await save(phone, { 'White flour': '4' });
    await button(browser, 'More of Salt').click();
    await browser.getByText('Not saved yet').waitFor();
    await save(browser, {});
    await browser.getByText('Your basket is saved').waitFor();
    expect(await readSaved('White flour', 'Salt')).toEqual(['4', '1']);
  });

  it('is not replaced by the sheet of a meeting, whose other rows stay with their members', async () => {
    const { round, saveElsewhere } = await openBasket();
    await officer.goto(`${round}/meeting?columns=S1`);
    await saveElsewhere({ F1: '4' });
    const sending = send(officer, 'Save baskets', { 'Presser 0: Salt': '1', 'Presser 1: Salt': '2' });
    await expect(sending).rejects.toThrow('Presser 0: Somebody else removed or completed a row');
    expect(await quantity(officer, 'Presser 1: Salt').inputValue()).toBe('2');
    await send(officer, 'Save baskets');
    await officer.goto(`${round}/no-answer`);
    expect(await row(officer, 'Presser 1')).toContain('Waiting for approval');
    expect(await row(officer, 'Presser 2')).not.toContain('Waiting for approval');
  });
});

it('A request in a purchase keeps the highest price from another screen, and asks about two quantities', async () => {
  const { by, enterpriseId } = village.members[0]!;
  const { purchaseId } = await village.by.coordinator.does('openBulkPurchase', opening(village), 'purchaseId');
  await village.by.coordinator.does('inviteEnterprises', { purchaseId, enterpriseIds: [enterpriseId] });
  await by.does('registerDemand', { purchaseId, enterpriseId, termsVersion: 1, quantity: kg(200) });
  await openOnBoth(`${server.url}/village/purchases/${purchaseId}`);
  const saveWishes = async (page: Page, fields: Record<string, string>) => {
    await page.getByText('More options').click();
    for (const [label, value] of Object.entries(fields)) await page.getByLabel(label).fill(value);
    await button(page, 'Save request').click();
  };
  await saveWishes(phone, { 'Highest price': '65' });
  await quantity(laptop, 'Quantity (kg)').fill('300');
  await button(laptop, 'Show price').click();
  await button(laptop, /^Request this quantity/).click();
  expect(await laptop.getByLabel('Highest price').inputValue()).toMatch(/^65/);

  await phone.getByRole('link', { name: '20 kg more' }).click();
  await button(phone, /^Request this quantity/).click();
  expect(await alert(phone)).toMatch(/changed this to “300”.*you entered “220”/);
});
