import type { Page as Phone } from 'playwright-core';
import { caughtUp } from '../../support/harness/caught-up';
import { proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { evidence, found } from '../../support/scenes/village';
import { describeInBrowser, flawsOf, openPhoneLike } from '../browser/browser';
import { Effort } from '../browser/effort';
import { choose, signIn, type Page } from '../driver';
import type { HttpPage } from '../driver/http-page';
import { fill, rowOf } from '../records/record-form';

const people = ['coordinator', 'treasurer', 'payer', 'Presser 3', 'Presser 4'] as const;
const sharers = ['Presser 3', 'Presser 4'] as const;

describeInBrowser('One of six firms paid for three, and both officers own a firm', () => {
  let server: SpawnedServer;
  let signedIn: Page[];
  let effort: Effort;

  beforeAll(async () => {
    server = await SpawnedServer.here();
    const village = await found(server, 'village', 6, ['coordinator', 'treasurer']);
    const { coordinator, treasurer } = village.by;
    signedIn = await signIn(server, village, [
      coordinator,
      treasurer,
      ...village.members.slice(2, 5).map(({ by }) => by),
    ]);
    await treasurer.does(
      'decide',
      verdict(await coordinator.does('changeRules', { membersMayStart: true }, proposals)),
    );
    for (const [index, officer] of [coordinator, treasurer].entries()) {
      const personId = (await officer.ask('{ me { person { id } } }')).me.person.id;
      const mandate = { enterpriseId: village.members[index]!.enterpriseId, personId, scopes: ['COMMIT'], evidence };
      await treasurer.does('decide', verdict(await coordinator.does('appointDelegate', mandate, proposals)));
    }
  });
  afterAll(() => server.discard());
  beforeEach(() => void (effort = new Effort()));

  /** Opens a page on a phone without scripts. */
  async function open(person: (typeof people)[number], path = ''): Promise<Phone> {
    const phone = await openPhoneLike(signedIn[people.indexOf(person)] as HttpPage, { javaScriptEnabled: false });
    effort.watchWithoutScript(person.startsWith('Presser') ? 'members' : person, phone);
    await caughtUp(server);
    await phone.goto(`${server.url}/village${path}`);
    return phone;
  }

  /** Returns the text of the next page. */
  async function submit(phone: Phone, button: string | RegExp): Promise<string> {
    expect(await phone.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
    await phone.getByRole('button', { name: button }).click();
    await phone.locator('#done, #why').waitFor();
    expect(await phone.locator('#why').allInnerTexts()).toEqual([]);
    return phone.getByRole('main').innerText();
  }

  it('An officer records it in two forms, and the payer is owed 60', async () => {
    const coordinator = await open('coordinator', '/recorded/new');
    const till = { 'What did you buy': 'Tape', Supplier: 'Market', 'Bought on': '2025-12-14', 'Cost of goods': '90' };
    await fill(coordinator, { ...till, 'Paid by': 'Presser 5' });
    for (const name of ['Presser 0', 'Presser 1', 'Presser 5']) await fill(rowOf(coordinator, name), { Quantity: '1' });
    await coordinator.getByLabel('Members repay the payer').check();
    await submit(coordinator, 'Send for approval');
    const treasurer = await open('treasurer', coordinator.url().split('/village')[1]);
    expect(await submit(treasurer, /^Approve/)).toMatch(/Presser 5 is owed 60\.00/);
    expect(effort.count()).toEqual({ forms: 2, handOvers: 1 });
  });

  it.each([
    { title: 'Boxes', shopPrice: '', officers: ['treasurer'] as const, count: 3 },
    { title: 'Jars', shopPrice: '150', officers: ['treasurer', 'coordinator'] as const, count: 4 },
  ])(
    'A split with the shop price "$shopPrice" is repaid after $count forms',
    async ({ title, shopPrice, officers, count }) => {
      const payer = await open('payer');
      await payer.getByRole('link', { name: 'I paid, split it' }).click();
      await fill(payer, { 'What did you buy': title, 'I paid': '120' });
      for (const name of sharers) await payer.getByRole('checkbox', { name }).check();
      if (shopPrice) {
        await payer.getByText('Unequal shares').click();
        await fill(payer, { 'Shop price': shopPrice, 'Pay me at': 'Telebirr 0911 22' });
      }
      expect(await submit(payer, 'Split it')).toContain('Waiting for approval');
      for (const officer of officers) await submit(await open(officer, '/tasks'), /^Approve/);
      for (const name of sharers)
        expect(await submit(await open(name), /^Confirm 40\.00/)).toMatch(/You owe Presser 2 40\.00/);
      await caughtUp(server);
      await payer.reload();
      for (const name of sharers) await payer.getByLabel(`${name} paid me`).check();
      expect(await submit(payer, 'Mark as repaid')).toContain('owed nothing more');
      expect(effort.count()).toEqual({ forms: count, handOvers: count });
    },
  );

  it('With scripts, an officer’s own split shows the shares as members are ticked', async () => {
    const phone = await openPhoneLike(signedIn[0] as HttpPage);
    await phone.goto(`${server.url}/village`);
    await choose(phone, 'I paid, split it');
    await fill(phone, { 'I paid': '120' });
    await phone.getByRole('checkbox', { name: 'Presser 3' }).check();
    await phone.getByText(/You get back 60\.00/).waitFor();
    await phone.getByRole('checkbox', { name: 'Presser 4' }).check();
    await phone.getByText(/You get back 80\.00/).waitFor();
    await phone.getByText('Unequal shares').click();
    expect(await phone.getByRole('main').innerText()).not.toContain('third person');
    expect(await flawsOf(phone)).toEqual([]);
  });
});
