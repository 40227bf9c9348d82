import type { Page as Phone } from 'playwright-core';
import { moveClock } from '../../support/harness/client';
import { jointly } from '../../support/harness/command-line';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { browser, describeInBrowser, flawsOf } from '../browser/browser';
import { Effort } from '../browser/effort';
import { newPhone } from '../browser/chromium';

const names = '1. Ann’s Bakery\n2. Bea’s Café\n\n3. Cedar, Ltd\n4. Damson\n5. Elm\n6. Fir\n7. damson\n';
const lastYear = [
  'Date;Kind;Title;Supplier;Quantity (kg);Amount;Shop price;Ann’s Bakery;Bea’s Café;Cedar, Ltd;Damson;Elm;Fir',
  '2025-03-14;Purchase;Flour;North Mill;600;480.00;1.10;100;100;100;100;100;100',
  '2025-06-20;Purchase;Sugar;North Mill;500;4000.00;10.00;300;200;;;;',
  '2025-11-14;Purchase;Butter;Hill Dairy;365;1825.00;7.00;;65;100;100;50;50',
].join('\n');

const press = (phone: Phone, name: string | RegExp) => phone.getByRole('button', { name }).click();
const follow = (phone: Phone, name: string) => phone.getByRole('link', { name }).click();
const sees = (phone: Phone, text: string | RegExp) => phone.getByRole('main').filter({ hasText: text }).waitFor();

describeInBrowser('Two officers and six firms begin on an empty server', () => {
  it('Five forms give provisional results, and two more with one hand-over make them count', async () => {
    const server = await SpawnedServer.here();
    afterTest(() => server.discard());
    const effort = new Effort();
    const openPhone = async (person: string) =>
      effort.watch(person, await newPhone(await browser(), { serviceWorkers: 'block' }));
    const ann = await openPhone('Ann');
    const home = `${server.url}/bakers`;

    await step('Ann creates the association, and pastes the names', async () => {
      await ann.goto((await jointly(server.directory, ['setup'])).out.trim());
      await ann.getByLabel('Name of the association').fill('Bakers');
      await ann.getByLabel('Country and time zone').selectOption('Europe/Dublin');
      await ann.getByLabel('Currency').selectOption('EUR');
      await ann.getByLabel('Full name').first().fill('Ann');
      await ann.getByLabel('Full name').last().fill('Bea');
      await press(ann, 'Create the association');
      const link = ann.getByLabel('Send this link to Bea');
      expect(await link.evaluate((field) => field.scrollHeight - field.clientHeight)).toBe(0);
      await press(ann, 'I am Ann');
      await follow(ann, 'Add your members');
      await ann.getByLabel('Names, one on each line').fill(names);
      await press(ann, 'Add members');
      await sees(ann, /6 members added.*If officers are members.*Invite Bea to sign in/);
    });

    await step('she imports last year, and sees its figures alone', async () => {
      await follow(ann, 'Or import it from a spreadsheet');
      await ann.getByLabel('paste them here').fill(lastYear);
      await press(ann, 'Preview');
      await press(ann, /3 actions/);
      await ann.locator('#done').waitFor();
      for (const address of [`${home}/results`, home]) {
        await ann.goto(address);
        await sees(ann, /1,910\.00.* by 6 members, once Bea approves/);
      }
      expect(effort.count()).toEqual({ forms: 5, handOvers: 0 });
    });

    await step('ten days later, Bea’s link leads to all that waits', async () => {
      await moveClock(server, '2026-01-15T08:00:00Z');
      await follow(ann, 'Past actions wait for Bea to approve them');
      await sees(ann, /Cedar, Ltd.*Needs a contact person/);
      expect(await flawsOf(ann)).toEqual([]);
      const [, ...command] = (await ann.locator('code').innerText()).split(' ');
      expect((await jointly(server.directory, command)).out).toContain('/enter/');
      const bea = await openPhone('Bea');
      await bea.goto(await ann.getByLabel('Send this link to Bea').inputValue());
      await press(bea, 'Sign in');
      await press(bea, /^Approve/);
      await bea.locator('#done').waitFor();
      await ann.goto(home);
      await sees(ann, /Estimated saving.*1,910\.00/);
      expect(await ann.getByRole('main').innerText()).not.toMatch(/once Bea|wait for Bea|Invite Bea/);
      expect(effort.count()).toEqual({ forms: 7, handOvers: 1 });
    });

    await step('names that are typed again change nothing, and a heading is asked about', async () => {
      await ann.goto(`${home}/members/names`);
      await ann.getByLabel('Names, one on each line').fill('Members:\nELM\nfir');
      await press(ann, 'Add members');
      await sees(ann, 'Check lines like these: Members:');
      await ann.getByLabel('Names, one on each line').fill('ELM\nfir');
      await press(ann, 'Add members');
      await sees(ann, '0 members added, 0 updated');
    });

    await step('a name that only resembles a member’s is not taken for it', async () => {
      for (const name of ['राम', 'रीमा']) {
        await ann.goto(`${home}/members/names`);
        await ann.getByLabel('Names, one on each line').fill(name);
        await press(ann, 'Add members');
        if (name === 'राम') await sees(ann, '1 member added');
      }
      await ann.getByLabel('Add them as new members').check();
      await press(ann, 'Add members');
      await sees(ann, '1 member added, 0 updated');
    });

    await step('signing out leaves no secret in the browser', async () => {
      await ann.goto(`${home}/people/codes`);
      await follow(ann, 'See who still has to sign in');
      await sees(ann, 'Needs a contact person');
      await ann.locator('form[action$="/leave"] button').first().dispatchEvent('click');
      await ann.waitForURL('**/enter');
      expect((await ann.context().cookies()).filter(({ name }) => /treasurer|setup|session/.test(name))).toEqual([]);
      expect((await ann.goto(home))?.status()).toBe(401);
    });
  });
});
