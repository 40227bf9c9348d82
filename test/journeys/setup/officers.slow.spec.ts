import { choose, confirmColumns, newPage, paper, send, updatePreview, type Page } from '../../console/driver';
import { Client, moveClock, proposals, verdict } from '../../support/harness/client';
import { expectSoundLog, jointly as run } from '../../support/harness/command-line';
import { freePort } from '../../support/harness/free-port';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { Receivers } from '../../api/messages/receivers';

const textOf = (page: Page): Promise<string> => page.getByRole('main').innerText();

async function enter(link: string): Promise<Page> {
  const page = newPage();
  await page.goto(link.trim());
  await page.getByRole('button', { name: 'Sign in' }).click();
  return page;
}

test('Officers are given e-mail addresses, and one who lost her phone signs in on a new one and signs the lost one out', async () => {
  const receivers = await Receivers.start();
  const port = String(await freePort());
  const publicUrl = `http://localhost:${port}`;
  const withoutGateway = Object.entries(receivers.settings).filter(([name]) => !name.includes('HOOK'));
  const settings = { ...Object.fromEntries(withoutGateway), JOINTLY_PORT: port, JOINTLY_PUBLIC_URL: publicUrl };
  const server = await SpawnedServer.here(undefined, settings);
  afterTest(() => server.discard().then(() => receivers.stop()));
  const jointly = (...args: string[]) => run(server.directory, args);
  const home = `${publicUrl}/reop`;

  const created = await jointly(
    ...['association', 'create', 'reop', '--name', 'Oil', '--currency', 'ETB', '--time-zone', 'Africa/Addis_Ababa'],
    ...['--coordinator', 'Almaz Tekle', '--subject', 'almaz', '--treasurer', 'Chaltu Bedada'],
    ...['--treasurer-subject', 'chaltu'],
  );
  const almaz = await Client.of(server, 'almaz', 'reop');
  const chaltu = await Client.of(server, 'chaltu', 'reop');
  const coordinator = await enter(new RegExp(`${publicUrl}/enter/\\w+`).exec(created.err)?.[0] ?? '');

  async function approveAll(): Promise<void> {
    await chaltu.does('decide', verdict(await chaltu.ask('{ proposals { id } }')));
  }

  await step('The command and the home page say who gets no messages', async () => {
    expect(created.err).toContain('Chaltu Bedada gets no messages');
    expect(await textOf(coordinator)).toContain('Add an e-mail address for Chaltu Bedada');
  });

  await step('The list gives the coordinator her address, and makes a second entry for the treasurer', async () => {
    const list = 'Name,Contact person,E-mail\nMill,Almaz Tekle,almaz@example.org\nPress,Mrs C. B.,chaltu@example.org';
    await coordinator.goto(`${home}/members/import`);
    const file = { name: 'list.csv', mimeType: 'text/csv', buffer: Buffer.from(list) };
    await coordinator.locator('input[type=file]').first().setInputFiles(file);
    await coordinator.getByRole('button', { name: 'Preview' }).click();
    await confirmColumns(coordinator);
    await coordinator.getByLabel('Yes, this is Almaz Tekle').check();
    await updatePreview(coordinator);
    await coordinator.locator('[name=sector]').fill('Edible oil');
    await send(coordinator, 'Import 2 members');
    await approveAll();
    expect((await almaz.ask('{ me { person { email } } }')).me.person.email).toBe('almaz@example.org');
  });

  await step('First steps say who can ask for a code by mail', async () => {
    await coordinator.goto(home);
    await coordinator.getByRole('link', { name: 'Invite your members with one link' }).click();
    await coordinator.getByRole('link', { name: 'See who still has to sign in' }).click();
    expect(await textOf(coordinator)).toMatch(/open this page and ask for a code[^]*Press[^]*Can ask for a code/);
    expect(await coordinator.locator('tbody a').allInnerTexts()).toEqual(['Press']);
  });

  await step('The treasurer gets the address of that entry, also after it was removed', async () => {
    await coordinator.goto(`${home}/members`);
    await coordinator.getByRole('link', { name: 'Press' }).first().click();
    await choose(coordinator, 'Remove contact person');
    await coordinator.locator('form:has([value=endMandate]) button').click();
    const form = coordinator.locator('form:has([value=appointDelegate])');
    await choose(coordinator, 'Add an officer as contact person');
    await form.locator('select').selectOption({ label: 'Chaltu Bedada' });
    await form.locator('[type=file]').setInputFiles(paper);
    await form.getByRole('button', { name: 'Save' }).click();
    await send(coordinator, 'Use chaltu@example.org for Chaltu Bedada');
    await approveAll();
    expect((await chaltu.ask('{ me { person { email } } }')).me.person.email).toBe('chaltu@example.org');
    await coordinator.goto(home);
    expect(await textOf(coordinator)).not.toContain('gets no messages');
  });

  let handle = '';

  await step('The list of officers has one who was added later, once her role is approved', async () => {
    const person = { name: 'Hawi Bekele', email: 'hawi@example.org' };
    const granted = await almaz.does('grantRole', { person, role: 'INSPECTOR' }, proposals);
    expect((await jointly('sign-in')).out).not.toContain('Hawi');
    await chaltu.does('decide', verdict(granted));
    [, handle = ''] =
      /^reop +Hawi Bekele +inspector +jointly sign-in (\S+)$/m.exec((await jointly('sign-in')).out) ?? [];
    expect(handle).toMatch(/^reop\/\w{8}$/);
  });

  await step('She signs in on a new phone, and signs the lost one out', async () => {
    const lostPhone = await enter((await jointly('sign-in', 'Hawi Bekele')).out);
    const { out, err } = await jointly('sign-in', handle);
    expect(err).toContain('"Your devices"');
    const newPhone = await enter(out);
    await newPhone.getByRole('link', { name: 'made a link that signs Hawi Bekele in' }).click();
    await newPhone.getByRole('main').getByRole('link', { name: 'Your devices' }).click();
    await choose(newPhone, 'Sign this device out');
    await newPhone.getByRole('main').getByRole('button', { name: 'Sign this device out' }).click();
    expect([(await lostPhone.goto(home))?.status(), (await newPhone.goto(home))?.status()]).toEqual([401, 200]);
  });

  await step('All officers are told by mail and on a page, and the log has it', async () => {
    await moveClock(server, '2026-01-05T12:00:00Z');
    for (const name of ['almaz', 'chaltu', 'hawi'])
      await receivers.told(`${name}@example.org`, 'made a link that signs Hawi Bekele in');
    await coordinator.goto(home);
    expect(await textOf(coordinator)).toContain('made a link that signs Hawi Bekele in');
    await coordinator.goto(`${home}/audit/history`);
    expect((await textOf(coordinator)).match(/made a link that signs Hawi Bekele in\./g)).toHaveLength(2);
    await expectSoundLog(server, 'reop');
  });

  await step('A link by a subject is recorded too, and its output is only the link', async () => {
    const { out, err } = await jointly('sign-in', 'chaltu');
    expect([out, err]).toEqual([expect.stringMatching(`^${publicUrl}/enter/\\w{10}\n$`), '']);
    const { printedSignInLinks } = await almaz.ask('{ printedSignInLinks { person { name } } }');
    expect(printedSignInLinks).toEqual([{ person: { name: 'Chaltu Bedada' } }, { person: { name: 'Hawi Bekele' } }]);
  });

  await step('A token for a name or a handle comes with a warning, and one for a subject with none', async () => {
    const token = { code: 0, out: expect.stringMatching(/^ey\S+\n$/) };
    for (const name of ['Hawi', handle])
      expect(await jointly('token', name)).toMatchObject({ ...token, err: expect.stringContaining('has no rights') });
    expect(await jointly('token', 'chaltu')).toMatchObject({ ...token, err: '' });
  });

  await step('No token of the API makes a link or lists the officers', async () => {
    for (const token of ['', await server.token('operator'), await server.token('almaz')])
      for (const path of ['sign-in-links', 'officers', 'setup-link', 'withdraw', 'subject']) {
        const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
        const request = { method: 'POST', headers, body: JSON.stringify({ who: handle }) };
        expect((await fetch(`${server.url}/command-line/${path}`, request)).status).toBe(401);
      }
  });
});
