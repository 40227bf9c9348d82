import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { range } from 'es-toolkit';
import { moveClock } from '../../support/harness/client';
import { expectSoundLog } from '../../support/harness/command-line';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { Applicant, approve, openLink, passOn } from '../../support/scenes/joining';
import { found } from '../../support/scenes/village';
import { choose, enter, newPage, openTask, send, signIn, type Page } from '../driver';

const textOf = (page: Page) => page.getByRole('main').innerText();
const press = (page: Page, name: string) => page.getByRole('button', { name }).first().click();

async function openVillage() {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2, ['coordinator', 'treasurer']);
  const { coordinator, treasurer } = village.by;
  const [almaz, second, owner] = await signIn(server, village, [coordinator, treasurer, village.members[0]!.by]);
  const link = server.url + (await openLink(coordinator));
  return { server, village, almaz, second, owner, link, home: `${server.url}/village` };
}

async function ask(link: string, name: string, firm: string, page = newPage()) {
  await page.goto(link);
  await send(page, 'Ask to join', { 'Your name': name, 'Your firm': firm });
  return { page, number: await page.locator('.figure b').innerText() };
}

async function pass(almaz: Page, home: string, name: string): Promise<void> {
  await almaz.goto(`${home}/members/requests`);
  await almaz.getByLabel(`I know ${name}`).check();
  await send(almaz, 'Send to a second officer');
}

describe('The pages for people who ask to join', () => {
  it('let everybody mend a mistake', async () => {
    const { server, almaz, second, link, home } = await openVillage();
    const { page: dan } = await ask(`${link}.`, 'Dan Red', 'Damson');

    await step('Dan corrects his name, and is told of a wrong phone number', async () => {
      await press(dan, 'Change or withdraw my request');
      expect(await dan.getByLabel('Your firm').inputValue()).toBe('Damson');
      await dan.getByLabel('Your name').fill('Dan Reed');
      await dan.getByText('Phone or e-mail').click();
      await dan.getByLabel('Phone').fill('0911');
      await press(dan, 'Ask to join');
      expect(await textOf(dan)).toContain('not a phone number that can be dialled');
      await send(dan, 'Ask to join', { Phone: '0911 22 33 44' });
    });
    const number = await dan.locator('.figure b').innerText();

    await step('Almaz chooses the wrong member, and takes that back', async () => {
      await openTask(almaz, '1 person asks to join');
      await press(almaz, 'Send to a second officer');
      expect(await textOf(almaz)).toContain('Nothing is selected');
      await almaz.getByLabel('I know Dan Reed').check();
      await almaz.getByLabel('Acts for').selectOption({ label: 'Presser 1' });
      await send(almaz, 'Send to a second officer');
      await choose(almaz, 'Take back');
      await send(almaz, 'Take back');
      await pass(almaz, home, 'Dan Reed');
    });

    await step('the second officer sees what takes effect and never the number, and mistypes it once', async () => {
      await openTask(second, 'Let 1 person in');
      expect(await textOf(second)).toMatch(/Damson becomes a member.*codes will go to \+251911223344/s);
      expect((await textOf(second)).split(/\D+/)).not.toContain(number);
      await press(second, 'Let them in');
      expect(await textOf(second)).toContain('No number is filled in');
      await second.getByLabel('Number from Dan Reed').fill('0000');
      await press(second, 'Let them in');
      expect(await textOf(second)).toMatch(/Dan Reed: This number is wrong.*Tries left: 4/);
      await send(second, 'Let them in', { 'Number from Dan Reed': ` ${number.slice(0, 2)} ${number.slice(2)}` });
    });

    await step('the link signs Dan in, and later leads him to his firm', async () => {
      await dan.goto(link);
      expect(dan.url()).toBe(home);
      await dan.goto(link);
      await dan.getByRole('link', { name: 'Continue as Dan Reed' }).waitFor();
      await second.goto(`${home}/audit/review`);
      expect(await second.locator('#joined').textContent()).toMatch(/Dan Reed.*Damson.*Almaz.*treasurer/s);
    });
    await expectSoundLog(server, 'village');
  });

  it('show two requests for one firm side by side, and ask its delegate', async () => {
    const { almaz, second, owner, link, home } = await openVillage();
    const son = await ask(link, 'Son', 'Presser 0');
    await ask(link, 'Eve', 'Elm');
    const rival = await ask(link, 'Rival', 'presser-0');
    await almaz.goto(`${home}/members/requests`);
    expect(await almaz.locator('main legend').allTextContents()).toEqual([
      'Eve · Elm',
      'Son · Presser 0',
      'Rival · presser-0',
    ]);
    expect(await textOf(almaz)).toMatch(/Rival has also asked for this firm.*have a day to refuse/s);
    for (const name of ['Son', 'Rival']) await pass(almaz, home, name);
    await openTask(owner, 'Somebody asks to act for Presser 0');
    expect(await textOf(owner)).toContain('Unless you refuse, an officer can let this person in after');
    await owner.locator('section', { hasText: 'May Rival act' }).getByRole('button', { name: 'Refuse' }).click();
    await send(owner, 'Agree');
    await rival.page.reload();
    expect(await textOf(rival.page)).toContain(rival.number);
    await second.goto(`${home}/members/requests`);
    await send(second, 'Let them in', { 'Number from Son': son.number });
    await almaz.goto(`${home}/members/requests`);
    await almaz.getByLabel('I know Rival').check();
    await press(almaz, 'Send to a second officer');
    expect(await textOf(almaz)).toContain('tick that you overrule the refusal');
    await almaz.getByLabel('Overrule this refusal').check();
    await send(almaz, 'Send to a second officer');
    await second.goto(`${home}/members/requests`);
    expect(await textOf(second)).toContain('you and Almaz overrule that');
    await choose(second, 'Reject…');
    await send(second, 'Reject…');
    await rival.page.reload();
    expect(await textOf(rival.page)).toMatch(/not accepted.*Talk to an officer/s);
    await press(rival.page, 'Ask again');
    await rival.page.getByLabel('Your name').waitFor();
  });

  it('say what to do if the list is full, or the link or the request is over', async () => {
    const { server, almaz, link, home } = await openVillage();
    const { page: dan } = await ask(link, 'Dan', 'Damson');
    await Promise.all(range(199).map((index) => Applicant.asks(server, link, `Stranger ${index}`, 'Presser 0')));
    const late = newPage();
    await late.goto(link);
    expect(await textOf(late)).toMatch(/Too many people are waiting.*Tell an officer/s);
    await pass(almaz, home, 'Dan');
    await almaz.getByRole('link', { name: 'Dismiss requests' }).click();
    await almaz.getByLabel('All of them').check();
    await send(almaz, 'Dismiss requests');
    await late.reload();
    await late.getByLabel('Your name').waitFor();
    for (const entry of ['Replace the link', 'End the link']) {
      await almaz.goto(`${home}/members/invite`);
      await choose(almaz, entry);
      await send(almaz, entry);
    }
    for (const address of [link, link.replace(/\/\w+$/, ''), `${server.url}/enter/join/`]) {
      expect((await late.goto(address))?.status()).toBe(410);
      expect(await textOf(late)).toMatch(/^(?!.*Village).*This link no longer works.*ask the person who sent it/s);
    }
    await moveClock(server, '2026-01-20T08:00:00Z');
    await dan.reload();
    expect(await textOf(dan)).toMatch(/run out.*ask again/s);
  });

  it('survive a form that is sent twice, a lost answer and a lost file', async () => {
    const { server, almaz, second, link, home } = await openVillage();
    const dan = await ask(link, 'Dan', 'Damson');
    await ask(link, 'Eve', 'Elm');
    for (const name of ['Dan', 'Eve']) await pass(almaz, home, name);
    await second.goto(`${home}/members/requests`);
    await second.getByLabel('Number from Dan').fill(dan.number);
    await second.getByLabel('Number from Eve').fill('0000');
    const sent = jest.spyOn(globalThis, 'fetch');
    await press(second, 'Let them in');
    expect(await textOf(second)).toMatch(/Tries left: 4.*1 other person is in/s);
    const secondAnswer = await (await fetch(...sent.mock.calls[0]!)).text();
    expect(secondAnswer).toMatch(/^(?!.*idempotencyKey was).*Tries left: 4.*1 other person is in/s);
    // The server signs Dan in, but its answer never arrives.
    sent.mockImplementationOnce(async (...request) => {
      sent.mockRestore();
      expect((await fetch(...request)).status).toBe(303);
      throw new Error('No connection');
    });
    await expect(dan.page.goto(link)).rejects.toThrow('No connection');
    await dan.page.goto(link);
    expect(dan.page.url()).toBe(home);
    rmSync(join(server.directory, 'sign-in', 'requests'), { recursive: true });
    await openTask(second, 'Let 1 person in');
    await send(second, 'Reject…');
    expect(await textOf(second)).toContain('Nobody is waiting to join');
  });

  it('replace another person’s session only by a button', async () => {
    const { server, village, owner, link, home } = await openVillage();
    await owner.goto(link);
    await owner.getByRole('link', { name: 'Ask to act for a firm' }).click();
    await send(owner, 'Ask to join', { 'Your name': 'Neighbour', 'Your firm': 'Nettle' });
    const neighbour = new Applicant(server, link, 'Neighbour');
    await passOn(village.by.coordinator, neighbour);
    await approve(village.by.treasurer, neighbour, await owner.locator('.figure b').innerText());
    await owner.goto(link);
    expect(await textOf(owner)).toContain('Delegate of Presser 0 is signed in in this browser');
    await press(owner, 'Sign in in place of');
    expect([owner.url(), await textOf(owner)]).toEqual([home, expect.stringContaining('Nettle')]);
  });
});

describe('Adding a device', () => {
  async function addDevice(page: Page, home: string): Promise<Page> {
    await page.goto(`${home}/devices`);
    await press(page, 'Add a device');
    const code = (await page.locator('.figure b').innerText()).replace(' ', '');
    return enter(new URL(`/enter/${code}`, home).href);
  }

  it('is told to the person’s other devices, and to the other officers if the person is one', async () => {
    const { almaz, second, owner, home } = await openVillage();
    const readHomes = (...pages: Page[]) =>
      Promise.all(
        pages.map(
          async (page) =>
            /(A device was added|\w+ added a device)/.exec(await page.goto(home).then(() => textOf(page)))?.[0],
        ),
      );
    const tablet = await addDevice(owner, home);
    expect(await readHomes(owner, tablet, almaz)).toEqual(['A device was added', undefined, undefined]);
    const laptop = await addDevice(tablet, home);
    await addDevice(almaz, home);
    expect(await readHomes(owner, laptop, second)).toEqual([
      'A device was added',
      'A device was added',
      'Almaz added a device',
    ]);
  });

  it('gives no session that outlives a sign-out from elsewhere', async () => {
    const { server, owner, home } = await openVillage();
    const borrowed = await addDevice(owner, home);
    const ofThief = await addDevice(borrowed, home);
    await owner.goto(`${home}/devices`);
    const forms = await Promise.all(
      (await owner.locator('main .more a').all()).map((entry) => entry.getAttribute('href')),
    );
    await owner.goto(new URL(forms.at(-1)!, owner.url()).href);
    expect(await textOf(owner)).toContain('were added from it, and are signed out too');
    await owner.getByRole('main').getByRole('button', { name: 'Sign this device out' }).click();
    const statuses = await Promise.all(
      [owner, borrowed, ofThief].map(async (page) => (await page.goto(home))?.status()),
    );
    expect(statuses).toEqual([200, 401, 401]);
    await expectSoundLog(server, 'village');
  });
});
