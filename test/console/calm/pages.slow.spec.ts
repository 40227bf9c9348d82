// The pages of a group that is three months old. Words and controls are counted before anything is unfolded.
import type { Page } from 'playwright-core';
import { caughtUp } from '../../support/harness/caught-up';
import type { Client } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { Cafes } from '../../support/scenes/cafes';
import { describeInBrowser, flawsOf, openPhoneLike } from '../browser/browser';
import { measurePage } from '../browser/measures';
import { signIn } from '../driver';
import type { HttpPage } from '../driver/http-page';

const phone = { width: 360, height: 640 };
const laptop = { width: 1280, height: 800 };
const heightOfTabBar = 64;

const textOf = (page: Page) => page.getByRole('main').innerText();

async function findLowerEdge(page: Page, button: string | RegExp): Promise<number> {
  const { y, height } = (await page.getByRole('main').getByRole('button', { name: button }).boundingBox())!;
  return y + height;
}

describeInBrowser('Six cafés in April', () => {
  let cafes: Cafes;
  const signedIn = new Map<string, HttpPage>();

  beforeAll(async () => {
    cafes = await Cafes.found(await SpawnedServer.here());
    await cafes.playThreeMonths();
    const { by, members } = cafes.village;
    const people: Record<string, Client> = { member: members[5]!.by, ...by };
    const pages = await signIn(cafes.server, cafes.village, Object.values(people));
    Object.keys(people).forEach((who, index) => signedIn.set(who, pages[index] as HttpPage));
  }, 240_000);
  afterAll(() => cafes.server.discard());

  async function open(who: string, path: string, viewport: typeof phone): Promise<Page> {
    const page = await openPhoneLike(signedIn.get(who)!, { viewport });
    await caughtUp(cafes.server);
    await page.goto(`${cafes.server.url}/village${path}`);
    return page;
  }

  it('shows a member what is to do and what is coming in 1,300 px, with the first button on the first screen', async () => {
    const home = await open('member', '', phone);
    expect(await measurePage(home)).toMatchObject({ width: phone.width });
    expect((await measurePage(home)).height).toBeLessThanOrEqual(1_300);
    expect(await findLowerEdge(home, /^Order 50/)).toBeLessThan(phone.height - heightOfTabBar);
    const text = await textOf(home);
    expect(text).toMatch(
      /Coming up[^]*Collect your order: Beans[^]*Roaster\s+14 Apr, 10:00[^]*Spring fair\s+Saturday 25/,
    );
    expect(text).not.toMatch(/Sugar|Cocoa|past actions/);
    expect(await flawsOf(home)).toEqual([]);
  });

  it('shows a member its money in 1,400 px', async () => {
    const money = await open('member', '/money', phone);
    expect((await measurePage(money)).height).toBeLessThanOrEqual(1_400);
    expect(await textOf(money)).toMatch(/You owe\s+179\.76[^]*DE89/);
  });

  it('lists in a member’s menu only the kinds that the group uses', async () => {
    const menu = await (await open('member', '', laptop)).getByRole('navigation').first().innerText();
    expect(menu).toMatch(/Purchases[^]*Equipment[^]*Campaigns/);
    expect(menu).not.toMatch(/Sales|Order rounds|Consortia/);
  });

  it('offers a calendar whose address Google Calendar accepts', async () => {
    const page = await open('member', '', phone);
    await page.getByRole('link', { name: 'Add to calendar' }).click();
    const feed = new URL((await page.getByRole('link', { name: 'Open in my calendar' }).getAttribute('href'))!);
    expect(`https://jointly.cooperative-of-six-cafes.example.org${feed.pathname}`.length).toBeLessThanOrEqual(256);
    expect(await (await fetch(`${cafes.server.url}${feed.pathname}`)).text()).toContain('DTSTART:20260414T080000Z');
  });

  it.each(['coordinator', 'treasurer'])('keeps the Home of the %s to 170 words and 22 controls', async (who) => {
    const home = await open(who, '', laptop);
    const { words, controls } = await measurePage(home);
    expect(words).toBeLessThanOrEqual(170);
    expect(controls).toBeLessThanOrEqual(22);
    expect(await textOf(home)).not.toContain('Record payments');
    await home.getByRole('link', { name: /^3 members owe 404\.46/ }).click();
    expect(await textOf(home)).toMatch(/Bank payments[^]*Presser 4[^]*Copy a reminder/);
    expect(await flawsOf(home)).toEqual([]);
  });

  it('asks for a new purchase in 110 words and 9 fields, and says what members will read', async () => {
    const form = await open('coordinator', '/purchases/new', laptop);
    await form.getByLabel('Product').fill('Sugar');
    await form.getByLabel('Price per unit').fill('1.05');
    await form.getByLabel('Shop price,').fill('1.29');
    await form.getByText(/1\.13 EUR per kg[^]*18%/).waitFor();
    const { words, fields } = await measurePage(form);
    expect(words).toBeLessThanOrEqual(110);
    expect(fields).toBeLessThanOrEqual(9);
    expect(await findLowerEdge(form, 'Send for approval')).toBeLessThanOrEqual(laptop.height);
  });

  it.each([
    ['coordinator', '/purchases/new', 'Price per unit'],
    ['member', '/splits/new', 'I paid'],
  ])('keeps the figures that the %s reads on %s legible while they are calculated again', async (who, path, label) => {
    const form = await open(who, path, phone);
    for (const member of await form.getByRole('checkbox', { name: 'Presser 3' }).all()) await member.check();
    await form.getByLabel(label).fill('12');
    await form.locator(':is(.shares, .live):not([aria-busy]) output:not(:empty)').first().waitFor();
    // The next answer never comes, so the form stays busy.
    await form.route(`**${path}*`, () => {});
    await form.getByLabel(label).fill('13');
    await form.locator('[aria-busy] output:not(:empty)').first().waitFor();
    expect(await flawsOf(form)).toEqual([]);
  });

  it.each([
    ['/sales/new', 'Create sale'],
    ['/campaigns/new', 'Send for approval'],
    ['/equipment/new', 'Add equipment'],
    ['/rounds/import', 'Preview'],
  ])('fits the form %s on a laptop’s screen, and within a phone’s width', async (path, button) => {
    const form = await open('coordinator', path, laptop);
    expect(await findLowerEdge(form, button)).toBeLessThanOrEqual(laptop.height);
    await form.setViewportSize(phone);
    expect(await measurePage(form)).toMatchObject({ width: phone.width });
    expect(await flawsOf(form)).toEqual([]);
  });
});
