import { eventually, moveClock } from '../../support/harness/client';
import { jointly } from '../../support/harness/command-line';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { flawsOf, withScript } from '../browser/browser';
import { choose, confirmColumns, enter, newPage, paper, type Page } from '../driver';

/** Sixty oil pressers as their secretary keeps them: a title above, two without a phone that can be read, and one twice. */
const presser = (number: number): string => {
  const phone = { 7: 'later', 9: '2.51911E+11' }[number] ?? `0911 00 ${String(1_000 + number).replace(/..$/, ' $&')}`;
  return [number, `Press ${number} of Adama`, `Owner ${number}`, phone, number % 2 ? 'Adama' : ''].join(';');
};
const list = [
  'Members of the oil pressers, updated 12/01/2026;;;;',
  ';;;;',
  'No;Name of enterprise;Owner;Mobile;Village',
  ...Array.from({ length: 57 }, (_, index) => presser(index + 1)),
  '58;Ba’Hailu Oil;Fırat Ndiaye;0922 000 001 / 0922 000 002;Ambo',
  '59;Al-Hassan Press;Żaneta Łoś;922000003;Ambo',
  '60;ዓለም ዘይት;ኃይሉ በቀለ;+251 922 000 004;አምቦ',
  '61;PRESS 1 of Adama;Owner 1;0911 001 001;Adama',
].join('\r\n');
const file = (text: string) => ({ name: 'members.csv', mimeType: 'text/csv', buffer: Buffer.from(text) });

test('Two people import their list of members on an association’s first day, and a member signs in', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const founding = ['--name', 'Oil Pressers of Adama', '--currency', 'ETB', '--time-zone', 'Africa/Addis_Ababa'];
  const people = [
    '--coordinator',
    'Almaz',
    '--subject',
    'almaz',
    '--treasurer',
    'Bekele',
    '--treasurer-subject',
    'bekele',
  ];
  const { err } = await jointly(server.directory, ['association', 'create', 'adama', ...founding, ...people], {
    JOINTLY_URL: server.url,
  });
  const links = err.match(/http\S+\/enter\/\w+/g)!;
  const [coordinator, treasurer] = (await Promise.all(links.map(enter))) as [Page, Page];

  const press = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).first().click();

  /** The two links that the officers' buttons would send to a person. */
  const halvesFor = (person: string, to?: string): Promise<string[]> =>
    Promise.all(
      [coordinator, treasurer].map(async (page) => {
        await page.goto(`${server.url}/adama/people/codes`);
        const row = page.getByRole('row').filter({ hasText: person }).first();
        const message = new URL((await row.getByRole('link', { name: 'WhatsApp' }).getAttribute('href'))!);
        if (to) expect(message.pathname).toBe(to);
        return /http\S+/.exec(message.searchParams.get('text')!)![0];
      }),
    );

  await step('begins with the import: unreadable cells are named, and one button enters the rest', async () => {
    await coordinator.getByRole('heading', { name: 'First steps' }).waitFor();
    expect(await flawsOf(coordinator)).toEqual([]);
    await coordinator.getByRole('link', { name: 'Add your members' }).click();
    await coordinator.getByRole('link', { name: 'Import a spreadsheet instead' }).click();
    await coordinator.getByLabel('Your list').setInputFiles(file(list));
    await press(coordinator, 'Preview');
    await confirmColumns(coordinator);
    await coordinator.getByRole('heading', { name: '60 members found' }).waitFor();
    const shown = await coordinator.getByText(/^Edit row/).allInnerTexts();
    expect([...shown.slice(0, 2), shown.at(-1)]).toEqual(['Edit row 10', 'Edit row 12', 'Edit row 64']);
    expect(await flawsOf(coordinator)).toEqual([]);
    await coordinator.getByLabel('What do your members do?').fill('Press oil');
    await coordinator.getByLabel('Signed list').setInputFiles(paper);
    await press(coordinator, 'Import 60 members');
    await coordinator.getByText('60 members added, 0 updated from your list.').waitFor();
    await press(coordinator, 'Request codes');
    await coordinator.getByText('60 codes are waiting for approval.').waitFor();
  });

  await step('goes on with the treasurer, who approves the members and their sign-in codes at once', async () => {
    await treasurer.reload();
    await treasurer.getByRole('link', { name: 'Approve sign-in codes for 60 people' }).click();
    await treasurer.getByRole('button', { name: 'Approve codes' }).waitFor();
    await treasurer.goto(`${server.url}/adama`);
    await treasurer.getByRole('link', { name: 'Approve changes for 60 people' }).click();
    await treasurer.getByRole('heading', { name: 'Approve 60 contact persons' }).waitFor();
    const row = treasurer.getByRole('row').filter({ hasText: 'Al-Hassan Press' }).first();
    expect(await row.innerText()).toMatch(/Żaneta Łoś[^]*\+251922000003/);
    expect(await flawsOf(treasurer)).toEqual([]);
    await press(treasurer, 'Approve selected');
    await treasurer.getByText('Approve 60 contact persons').waitFor({ state: 'detached' });
    await press(treasurer, 'Approve codes');
    await treasurer.getByRole('heading', { name: 'Send your half of each code' }).waitFor();
    await treasurer.goto(`${server.url}/adama`);
    await treasurer.getByRole('link', { name: 'Send your half of each code' }).click();
    await treasurer.getByRole('link', { name: 'WhatsApp' }).first().waitFor();
    expect(await flawsOf(treasurer)).toEqual([]);
    await press(treasurer, 'Mark codes as sent');
    await treasurer.getByText('You marked your halves as sent').waitFor();
    await treasurer.goto(`${server.url}/adama/tasks`);
    expect(await treasurer.getByRole('link', { name: 'Send your half of each code' }).count()).toBe(0);
  });

  await step('ends with a member who taps two links and is signed in, and types nothing', async () => {
    const halves = await halvesFor('Żaneta Łoś', '/251922000003');
    await coordinator.getByText('Al-Hassan Press, Member number M-59').first().waitFor();
    const member = newPage();
    for (const link of halves) await member.goto(link);
    expect(await member.getByRole('textbox').count()).toBe(0);
    await press(member, 'Sign in');
    await member.getByRole('heading', { name: 'Al-Hassan Press' }).waitFor();
    await coordinator.goto(`${server.url}/adama/people/codes`);
    await coordinator.getByText('1 of 60 people have signed in.').waitFor();
    const links = coordinator.getByRole('row').filter({ hasText: 'Żaneta Łoś' }).getByRole('link');
    expect(await links.count()).toBe(0);
  });

  await step('finds members whatever the case, accents, apostrophes and hyphens, and sorts them by name', async () => {
    for (const [search, name] of [
      ['al hassan', 'Al-Hassan Press'],
      ['bahailu', 'Ba’Hailu Oil'],
      ['አለም', 'ዓለም ዘይት'],
    ] as const) {
      await coordinator.goto(`${server.url}/adama/members?q=${search}`);
      expect(await coordinator.getByRole('row').getByRole('link', { name }).count()).toBe(1);
    }
    await coordinator.goto(`${server.url}/adama/members`);
    // Amharic sorts its own letters before Latin ones.
    const names = await coordinator.locator('tbody th a').allInnerTexts();
    expect([names.length, ...names.slice(0, 3)]).toEqual([50, 'ዓለም ዘይት', 'Al-Hassan Press', 'Ba’Hailu Oil']);
    expect(await flawsOf(coordinator)).toEqual([]);
  });

  await step('imports the list again with changes and new rows, and enters nobody twice', async () => {
    await coordinator.goto(`${server.url}/adama/members/import`);
    const changed = list.replace('922000003', '922000033');
    await coordinator.getByLabel('Your list').setInputFiles(file(`${changed}\r\n62;New Press;Sara;0933 000 001;Ambo`));
    await press(coordinator, 'Preview');
    await coordinator.getByLabel('Signed list').setInputFiles(paper);
    await press(coordinator, 'Import 2 members');
    await coordinator.getByText('1 member added, 1 updated from your list.').waitFor();
    await coordinator.goto(`${server.url}/adama/members`);
    await coordinator.getByText('61 members', { exact: true }).waitFor();
  });

  await step('sends codes to a changed number once a second person has confirmed it', async () => {
    const phone = async () => {
      await coordinator.goto(`${server.url}/adama/members?q=Al-Hassan`);
      return coordinator.getByRole('row').locator('[href^=tel]').innerText();
    };
    expect(await phone()).toBe('+251922000003');
    await coordinator.getByRole('link', { name: 'Al-Hassan Press' }).click();
    await coordinator.getByText('+251922000033 is waiting for approval.').waitFor();
    await treasurer.goto(`${server.url}/adama/tasks`);
    await treasurer.getByRole('heading', { name: 'Change the contact details of' }).waitFor();
    await treasurer.locator('article', { hasText: '+251922000033' }).getByRole('button', { name: 'Approve' }).click();
    await treasurer.getByRole('heading', { name: 'Change the contact details of' }).waitFor({ state: 'detached' });
    expect(await phone()).toBe('+251922000033');
  });

  await step('keeps what was typed if the server refuses a form', async () => {
    await coordinator.goto(`${server.url}/adama/members/new`);
    const page = await withScript(coordinator);
    await page.getByLabel('Name').first().fill('Late Press');
    await page.getByLabel('Contact person').fill('Sara');
    // Only the script can keep what was typed: the server refuses this form before it has read it.
    if (page !== coordinator) {
      const buffer = Buffer.alloc(10.5 * 1_048_576, '%PDF-1.7 ');
      await page.getByLabel('Signed document').setInputFiles({ ...paper, buffer });
      await press(page, 'Save');
      await page.getByRole('alert').getByText('10 MB').waitFor();
      expect(await page.getByLabel('Name').first().inputValue()).toBe('Late Press');
    }
    await page.getByLabel('Signed document').setInputFiles(paper);
    await press(page, 'Save');
    await page.getByText('62 members', { exact: true }).waitFor();
  });

  await step('makes an officer the contact person of a member, without a second sign-in', async () => {
    await coordinator.goto(`${server.url}/adama/members?q=Late`);
    await coordinator.getByRole('link', { name: 'Late Press' }).click();
    await choose(coordinator, 'Add an officer as contact person');
    await coordinator.getByLabel('Officer').selectOption({ label: 'Almaz' });
    await coordinator.getByLabel('Signed document').last().setInputFiles(paper);
    await coordinator.getByRole('button', { name: 'Save' }).last().click();
    await coordinator
      .locator('section', { has: coordinator.getByRole('heading', { name: 'Almaz' }) })
      .getByText('waiting for approval')
      .waitFor();
    await treasurer.goto(`${server.url}/adama/tasks`);
    const mandate = treasurer
      .locator('section, article', { hasText: /Almaz/ })
      .filter({ hasText: /Member:? Late Press/ });
    await mandate
      .getByRole('button', { name: /^Approve/ })
      .first()
      .click();
    await mandate.waitFor({ state: 'detached' });
    await coordinator.goto(`${server.url}/adama`);
    await coordinator.getByRole('heading', { name: 'Oil Pressers of Adama' }).waitFor();
    await coordinator.getByRole('link', { name: 'Late Press' }).click();
    await coordinator.getByRole('heading', { name: 'Late Press' }).waitFor();
  });

  await step('appoints a delegate as an officer, who is found by their own name', async () => {
    await coordinator.goto(`${server.url}/adama/people`);
    await coordinator.getByText('Add an officer').click();
    await coordinator.getByLabel('Search for a member or a person').fill('zaneta los');
    await coordinator.getByRole('button', { name: 'Search' }).click();
    await coordinator
      .locator('select[name=personId], .only:has(+ [name=personId])')
      .first()
      .selectOption({ label: 'Żaneta Łoś, Al-Hassan Press' });
    await coordinator.getByLabel('Role').first().selectOption({ label: 'verifier' });
    await press(coordinator, 'Assign role');
    await coordinator.getByRole('row').filter({ hasText: 'Żaneta Łoś' }).getByText('verifier').waitFor();
  });

  await step('hands an office over to a successor, who gets a sign-in code from two officers', async () => {
    await coordinator.goto(`${server.url}/adama/people?q=sara`);
    await coordinator
      .locator('select[name=personId], .only:has(+ [name=personId])')
      .first()
      .selectOption({ label: 'Sara, Late Press' });
    await coordinator.getByLabel('Role').first().selectOption({ label: 'treasurer' });
    await coordinator.getByLabel('Takes over from').first().selectOption({ label: 'Bekele' });
    await press(coordinator, 'Assign role');
    await coordinator
      .getByRole('row')
      .filter({ hasText: /treasurer\s*waiting for approval/ })
      .waitFor();
    await treasurer.goto(`${server.url}/adama/tasks`);
    const roles = treasurer.locator('section', { hasText: 'Approve 2 new roles' });
    await roles.getByText('In place of: Bekele').waitFor();
    await roles.getByText('First ask for a code for Sara').waitFor();
    await roles.getByRole('button', { name: 'Request codes' }).click();
    await treasurer.getByText('1 code is waiting for approval.').waitFor();
    await coordinator.goto(`${server.url}/adama/tasks`);
    await press(coordinator, 'Approve codes');
    await coordinator.getByRole('link', { name: 'WhatsApp' }).first().waitFor();
    const halves = await halvesFor('Sara');
    await treasurer.goto(`${server.url}/adama/tasks`);
    await roles.getByRole('button', { name: 'Approve selected' }).click();
    await treasurer.getByText('You have no role in this association at present.').waitFor();
    await coordinator.goto(`${server.url}/adama/people`);
    const officers = coordinator.getByRole('row').filter({ hasText: 'treasurer' });
    expect(await officers.getByText('Sara').count()).toBe(1);
    expect(await officers.getByText('Bekele').count()).toBe(0);
    expect(await coordinator.getByRole('row').filter({ hasText: 'waiting for approval' }).count()).toBe(0);
    const successor = newPage();
    for (const link of halves) await successor.goto(link);
    await press(successor, 'Sign in');
    await successor.getByRole('link', { name: 'Money' }).first().waitFor();
  });

  await step('leads to a task on the home page to renew sign-in codes that expired unused', async () => {
    await moveClock(server, '2026-01-11T08:00:00Z');
    const renew = coordinator.getByRole('link', { name: /Make new codes for \d+ people who could not sign in yet/ });
    await eventually(
      () => coordinator.goto(`${server.url}/adama`).then(() => renew.count()),
      (count) => count > 0,
    );
    await renew.click();
    await coordinator.getByText(/The codes of \d+ people expired on .*, before they signed in\./).waitFor();
  });
});
