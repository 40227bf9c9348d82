import { CommandExecutor } from '@jointly/event-store';
import { newPage, type Page } from '../../console/driver';
import { moveClock } from '../../support/harness/client';
import { expectSoundLog, jointly } from '../../support/harness/command-line';
import { freePort } from '../../support/harness/free-port';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { Receivers } from '../../api/messages/receivers';

const founding = {
  name: 'Health',
  timeZone: 'Africa/Addis_Ababa',
  currency: 'ETB',
  locale: 'en',
  'coordinator.name': 'Almaz Tekle',
  'coordinator.phone': '091 122 3344',
  'treasurer.name': 'Chaltu Bedada',
  'treasurer.email': 'Chaltu@example.org',
};

const textOf = (page: Page): Promise<string> => page.getByRole('main').innerText();

async function submit(page: Page, fields: Record<string, string>): Promise<void> {
  for (const [name, value] of Object.entries(fields)) {
    const field = page.locator(`[name="${name}"]`);
    await (['timeZone', 'currency', 'locale'].includes(name) ? field.selectOption(value) : field.fill(value));
  }
  await page.getByRole('button', { name: 'Create the association' }).click();
}

/** The next association is created, but its form gets an error. */
function loseAnswerOfCreation(): void {
  const execute = Reflect.get(CommandExecutor.prototype, 'execute');
  const spy = jest.spyOn(CommandExecutor.prototype, 'execute');
  afterTest(() => spy.mockRestore());
  spy.mockImplementation(async function (this: CommandExecutor, request) {
    const outcome = await execute.call(this, request);
    if (request.type !== 'CreateAssociation') return outcome;
    spy.mockRestore();
    throw new Error('The answer was lost.');
  });
}

test('A volunteer creates the first association in a browser, and other groups follow', async () => {
  const receivers = await Receivers.start();
  const port = String(await freePort());
  const publicUrl = `http://localhost:${port}`;
  const settings = { ...receivers.settings, JOINTLY_PORT: port, JOINTLY_PUBLIC_URL: publicUrl };
  const server = await SpawnedServer.here(undefined, settings);
  afterTest(() => server.discard().then(() => receivers.stop()));
  const newLink = async (...options: string[]) => (await jointly(server.directory, ['setup', ...options])).out.trim();
  const page = newPage();
  let link = '';

  await step('The first page names the command', async () => {
    await page.goto(publicUrl);
    expect(await textOf(page)).toContain('jointly setup');
  });

  await step('A link ends after a day, and when a newer one is printed', async () => {
    const expired = await newLink();
    await moveClock(server, '2026-01-06T08:00:00Z');
    expect((await fetch(expired)).status).toBe(410);
    const replaced = await newLink();
    link = await newLink();
    await page.goto(replaced);
    expect(await textOf(page)).toContain('This link does not work');
  });

  await step('The link has the public address, survives a preview, and is sent as no referrer', async () => {
    expect(link).toMatch(`${publicUrl}/enter/setup/`);
    const preview = await fetch(link);
    expect([preview.status, preview.headers.get('referrer-policy')]).toEqual([200, 'strict-origin']);
  });

  await step('A form from another address leads to the public one', async () => {
    await page.goto(link.replace(publicUrl, server.url));
    const headers = { origin: server.url, accept: 'text/html' };
    const answer = await fetch(page.url(), { method: 'POST', headers, body: new URLSearchParams(founding) });
    expect([answer.status, await answer.text()]).toEqual([403, expect.stringContaining(`href="${link}"`)]);
  });

  await step('A mistake keeps the link and what was typed', async () => {
    await page.goto(link);
    await submit(page, { ...founding, 'treasurer.name': 'almaz teklé' });
    expect(await page.getByRole('alert').innerText()).toContain('Treasurer: Name another person');
    await submit(page, { ...founding, 'coordinator.email': 'chaltu@example.org', 'treasurer.phone': '+251911223344' });
    expect((await page.getByRole('alert').innerText()).match(/The coordinator has this contact too/g)).toHaveLength(1);
    expect(await page.locator('[name^="treasurer."][aria-invalid]').count()).toBe(2);
    await submit(page, {
      'coordinator.email': '',
      'coordinator.phone': '12',
      'treasurer.email': 'chaltu',
      'treasurer.phone': '',
    });
    expect(await page.getByRole('alert').innerText()).toMatch(
      /Coordinator: This is not a phone.*Treasurer: Enter one/s,
    );
    expect(await page.getByLabel('Currency').inputValue()).toBe('ETB');
    expect(await page.getByLabel('Name of the association').inputValue()).toBe('Health');
  });

  await step('Two forms at once make one association, and only its browser sees the links again', async () => {
    const other = newPage();
    await other.goto(link);
    await Promise.all([submit(page, founding), submit(other, { ...founding, name: 'Health ' })]);
    await Promise.all([page.goto(link), other.goto(link)]);
    const headings = await Promise.all([page, other].map((browserPage) => browserPage.locator('h1').innerText()));
    expect([...headings].sort()).toEqual(['Health is ready', 'This server is set up already']);
    expect((await jointly(server.directory, ['sign-in'])).out.trim().split('\n')).toHaveLength(3);
    const winner = headings[0] === 'Health is ready' ? page : other;
    link = (await winner.getByLabel('Send this link to Chaltu Bedada').inputValue()).trim();
    await winner.getByRole('button', { name: 'I am Almaz Tekle' }).click();
    expect(winner.url()).toBe(`${publicUrl}/health_1`);
    expect(await textOf(winner)).not.toContain('runs the server');
    await winner.goto(`${publicUrl}/health_1/people/me`);
    expect(await winner.getByRole('textbox', { name: 'Phone' }).inputValue()).toBe('+251911223344');
    await winner.goto(`${publicUrl}/health_1/people/settings`);
    expect(await winner.getByLabel('Members may suggest joint actions').inputValue()).toBe('true');
  });

  await step('The treasurer signs in with her own link, and has her e-mail address', async () => {
    const treasurer = newPage();
    await treasurer.goto(link);
    await treasurer.getByRole('button', { name: 'Sign in' }).click();
    await treasurer.goto(`${publicUrl}/health_1/people/me`);
    expect(await treasurer.getByRole('textbox', { name: 'E-mail' }).inputValue()).toBe('chaltu@example.org');
  });

  await step('The command and the first page offer no second setup', async () => {
    const { code, err } = await jointly(server.directory, ['setup']);
    expect([code, err]).toEqual([1, expect.stringMatching(/has an association already.*setup --another/)]);
    expect(await (await fetch(publicUrl)).text()).toContain('Your code');
    await expectSoundLog(server, 'health_1');
  });

  await step('Two groups with the same name send their forms at once, and each keeps its own links', async () => {
    const groups = [page, newPage()];
    const links = [await newLink('--another'), await newLink('--another')];
    await moveClock(server, '2026-01-12T08:00:00Z');
    await Promise.all(groups.map((group, index) => group.goto(links[index]!)));
    await Promise.all(groups.map((group) => submit(group, founding)));
    const homes = [];
    for (const [index, group] of groups.entries()) {
      await group.goto(links[index]!);
      await group.getByRole('button', { name: 'I am Almaz Tekle' }).click();
      homes.push(new URL(group.url()).pathname);
    }
    expect([...new Set(homes)]).toEqual(groups.map(() => expect.stringMatching(/^\/health_[\da-f]{6}$/)));
    link = links[0]!;
  });

  await step(
    'After a lost answer, the same form completes its association, and a changed one creates no second',
    async () => {
      const answersByName = { Health: 'I am Almaz Tekle', Weavers: 'If your association was created already' };
      for (const [name, answer] of Object.entries(answersByName)) {
        const further = await newLink('--another');
        await page.goto(further);
        loseAnswerOfCreation();
        await submit(page, founding);
        await page.goto(further);
        await submit(page, { ...founding, name });
        expect(await textOf(page)).toContain(answer);
      }
    },
  );

  await step('A used, a withdrawn and a wrong link get the same page, which names no command', async () => {
    const withdrawn = await newLink('--another');
    const withdraw = async () => (await jointly(server.directory, ['setup', '--withdraw', withdrawn])).code;
    expect([await withdraw(), await withdraw()]).toEqual([0, 1]);
    const stranger = newPage();
    for (const ended of [link, withdrawn, withdrawn.slice(0, -3)]) {
      await stranger.goto(ended);
      expect(await textOf(stranger)).toContain('Ask whoever sent it');
      expect(await textOf(stranger)).not.toMatch(/jointly s|Health/);
    }
  });
});
