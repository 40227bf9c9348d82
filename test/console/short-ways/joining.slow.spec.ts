import { range } from 'es-toolkit';
import type { Page as Phone } from 'playwright-core';
import { expectSoundLog, jointly } from '../../support/harness/command-line';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { browser, describeInBrowser, flawsOf, isOnOnePage } from '../browser/browser';
import { newPhone } from '../browser/chromium';
import { Effort } from '../browser/effort';
import { layoutFaultsOf } from '../browser/faults';
import { newPage, type Page } from '../driver';

const press = (phone: Page, name: string | RegExp) => phone.getByRole('button', { name }).click();
const follow = (phone: Page, name: string | RegExp) => phone.getByRole('link', { name }).first().click();
const sees = (phone: Page, text: string | RegExp) => phone.getByRole('main').filter({ hasText: text }).waitFor();

/** Ann and Bea create the association on an empty server without mail, and sign in. */
async function openCafes(names: readonly string[]) {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const openPhone = async (options = {}) => newPhone(await browser(), { serviceWorkers: 'block', ...options });
  const ann = await openPhone();
  const bea = await openPhone();
  await ann.goto((await jointly(server.directory, ['setup'])).out.trim());
  await ann.getByLabel('Name of the association').fill('Cafes');
  await ann.getByLabel('Country and time zone').selectOption('Europe/Dublin');
  await ann.getByLabel('Currency').selectOption('EUR');
  await ann.getByLabel('Full name').first().fill('Ann Hill');
  await ann.getByLabel('Full name').last().fill('Bea Low');
  await press(ann, 'Create the association');
  await bea.goto(await ann.getByLabel('Send this link to Bea').inputValue());
  await press(bea, 'Sign in');
  await press(ann, 'I am Ann');
  if (names.length > 0) {
    await follow(ann, 'Add your members');
    await ann.getByLabel('Names, one on each line').fill(names.join('\n'));
    await press(ann, 'Add members');
    await ann.locator('#done').waitFor();
  }
  const effort = new Effort();
  for (const [name, phone] of Object.entries({ Ann: ann, Bea: bea })) effort.watchWithoutScript(name, phone);
  return { server, ann, bea, effort, openPhone, home: `${server.url}/cafes` };
}

/** Makes the link from the first steps on Home, and returns it from the one message for the chat. */
async function invite(ann: Phone, home: string): Promise<string> {
  await ann.goto(home);
  await follow(ann, 'Invite your members with one link');
  await press(ann, 'Make the link');
  return /http\S+/.exec(await ann.getByLabel('For the group').inputValue())![0];
}

/** Fills in the form behind the link, in any language, and returns the number. */
async function ask(phone: Page, name: string, firm: string): Promise<string> {
  await phone.locator('[name=name]:not([type=hidden])').fill(name);
  await phone.locator('[name=firm]:not([type=hidden])').fill(firm);
  await phone.locator('.form button').click();
  return phone.locator('.figure b').innerText();
}

async function passAllOn(ann: Phone, home: string): Promise<void> {
  await ann.goto(home);
  await follow(ann, /people ask to join/);
  expect([...(await layoutFaultsOf(ann, 360)), ...(await flawsOf(ann))]).toEqual([]);
  await ann.getByLabel('All of them').check();
  await press(ann, 'Send to a second officer');
  await sees(ann, 'Sent. Another officer');
}

async function typeNumbers(bea: Phone, home: string, numbers: ReadonlyMap<string, string>): Promise<void> {
  await bea.goto(home);
  await follow(bea, `Let ${numbers.size} people in`);
  expect([...(await layoutFaultsOf(bea, 360)), ...(await flawsOf(bea))]).toEqual([]);
  for (const [name, number] of numbers) await bea.getByLabel(`Number from ${name}`, { exact: true }).fill(number);
  await press(bea, 'Let them in');
  await sees(bea, /typed is in.*Nobody is waiting to join/);
}

describeInBrowser('Members get in by one link, on a server without mail', () => {
  it('Six cafés take three officers’ forms, one message and no paper, and a further device takes one form', async () => {
    const listed = ['Ann’s Bakery', 'Bea’s Café', 'Cedar, Ltd', 'Damson Patisserie', 'Élan Crêpes'];
    const { server, ann, bea, effort, openPhone, home } = await openCafes(listed);
    const link = await invite(ann, home);
    const numbers = new Map<string, string>();
    const members = [
      { name: 'Cy Park', typed: 'cedar ltd', firm: 'Cedar, Ltd', locale: 'en' },
      { name: 'Dan Reed', typed: 'Damson', firm: 'Damson Patisserie', locale: 'en' },
      { name: 'Éva Roux', typed: 'Elan crepes', firm: 'Élan Crêpes', locale: 'fr' },
      { name: 'Fina Sol', typed: 'Fonda Sol', firm: 'Fonda Sol', locale: 'es' },
    ];
    const phones = await Promise.all(members.map(({ locale }) => openPhone({ locale, javaScriptEnabled: false })));

    await step('four members ask without scripts, one of them for a firm that is not on the list', async () => {
      for (const [index, { name, typed, locale }] of members.entries()) {
        const phone = effort.watchWithoutScript('members', phones[index]!);
        await phone.goto(link);
        expect(await phone.locator('html').getAttribute('lang')).toBe(locale);
        expect(await phone.content()).not.toMatch(/Ann|Bea|Cedar|Damson/);
        numbers.set(name, await ask(phone, name, typed));
      }
    });

    await step('both officers ask for their own firms, in tabs of their browsers', async () => {
      for (const [officer, name, firm] of [
        [ann, 'Ann Hill', 'Anns bakery'],
        [bea, 'Bea Low', 'Bea’s Café'],
      ] as const) {
        const tab = effort.watchWithoutScript('members', await officer.context().newPage());
        await tab.goto(link);
        numbers.set(name, await ask(tab, name, firm));
        expect([...(await layoutFaultsOf(tab, 360)), ...(await flawsOf(tab))]).toEqual([]);
      }
    });

    await step('Ann passes all on, Bea types their numbers, and the pages continue by themselves', async () => {
      await passAllOn(ann, home);
      await typeNumbers(bea, home, numbers);
      for (const [index, { firm }] of members.entries()) {
        await phones[index]!.waitForURL(home);
        expect(await phones[index]!.content()).toContain(firm);
      }
      expect(effort.count().forms).toBe(3);
      await ann.goto(`${home}/members`);
      await sees(ann, /6 members.*Bakery.*Ann Hill.*Café.*Bea Low.*Cy Park.*Dan Reed.*Éva Roux.*Fina Sol/);
      await expectSoundLog(server, 'cafes');
    });

    await step('Dan adds a tablet alone', async () => {
      const dan = phones[1]!;
      const tablet = await openPhone({ javaScriptEnabled: false });
      const alone = new Effort();
      await alone.watchWithoutScript('Dan', dan).goto(`${home}/devices`);
      await press(dan, 'Add a device');
      await tablet.goto(`${server.url}/enter`);
      await tablet.getByLabel('Your code').fill(await dan.locator('.figure b').innerText());
      await press(tablet, 'Sign in');
      expect(await tablet.content()).toContain('Damson Patisserie');
      expect([alone.count().forms, effort.count().forms]).toEqual([1, 3]);
    });
  });

  it('Sixty members at a meeting take the same three forms and a poster', async () => {
    const { ann, bea, effort, home } = await openCafes([]);
    await invite(ann, home);
    await follow(ann, 'Poster');
    await isOnOnePage(ann);
    const link = await ann.locator('.poster small').innerText();
    const phones = new Map(range(60).map((index) => [`Member ${index}`, newPage()]));
    const numbers = new Map<string, string>();
    for (const [name, phone] of phones) {
      await phone.goto(link);
      numbers.set(name, await ask(phone, name, `Stall of ${name}`));
    }
    await passAllOn(ann, home);
    await typeNumbers(bea, home, numbers);
    for (const [name, phone] of phones) {
      await phone.goto(link);
      expect([phone.url(), (await phone.content()).includes(`Stall of ${name}`)]).toEqual([home, true]);
    }
    expect(effort.count()).toEqual({ forms: 3, handOvers: 1 });
  });
});
