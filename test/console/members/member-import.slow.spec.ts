import * as fc from 'fast-check';
import { eventually } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { evidence, found } from '../../support/scenes/village';
import { flawsOf } from '../browser/browser';
import { chooseMeaning, confirmColumns, editRow, paper, signIn, unfoldPreview, updatePreview } from '../driver';
import { submission } from '../driver/form';
import type { HttpPage } from '../driver/http-page';

test('A coordinator imports a list of members', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2);
  let [page] = await signIn(server, village, [village.by.coordinator]);

  async function upload(content: string | Buffer): Promise<void> {
    await page.goto(`${server.url}/village/members/import?language=en`);
    await page
      .getByLabel('Your list')
      .setInputFiles({ name: 'list', mimeType: 'text/csv', buffer: Buffer.from(content) });
    await page.getByRole('button', { name: 'Preview' }).click();
    await confirmColumns(page);
  }
  const update = () => updatePreview(page);
  async function enter(button: string): Promise<void> {
    await page.getByLabel('Signed list').setInputFiles(paper);
    await page.getByRole('button', { name: button }).click();
  }

  await step('assigns meanings to unknown columns, and corrects a cell in the preview', async () => {
    await upload('Kundi;Tels.;Mahali\nAmbo Mill;0911223344;Ambo\nSara Alemu;0922;Ambo');
    await page.getByText('The column “Business name” was not found.').waitFor();
    await page.getByLabel('Business name').selectOption('A: Kundi (Ambo Mill)');
    await chooseMeaning(page, 'B', 'Phone');
    await chooseMeaning(page, 'C', 'Village or town');
    await confirmColumns(page);
    await editRow(page, 3);
    await page.getByLabel('Cell B3').fill('0922334455');
    await enter('Import 2 members');
    await page.getByText('Nothing is imported yet.').waitFor();
    await page.locator('#rows-TAKEN').getByText('Ambo, +251922334455').waitFor();
    expect(await flawsOf(page)).toEqual([]);
    await enter('Import 2 members');
    await page.getByText('2 members added').waitFor();
  });

  await step('reuses the columns for the next list, sees the changes, and decides on a namesake', async () => {
    // Another browser gets the choices too.
    [page] = await signIn(server, village, [village.by.coordinator]);
    await upload('Kundi;Tels.;Mahali\nAmbo Mill;0911223344;Guder\nSara Alemu;0933445566;Holeta\nPresser 0;;');
    await page.getByText('As last time').waitFor();
    await page.getByText('0 new, 1 changed, 1 unchanged.').waitFor();
    expect(await page.locator('del, ins').allInnerTexts()).toEqual(['Ambo', 'Guder']);
    expect(await flawsOf(page)).toEqual([]);
    await page.getByLabel('No, add a new member').check();
    await update();
    await enter('Import 2 members');
    await page.getByText('1 member added, 1 updated').waitFor();
  });

  await step('asks about a relative with the same name and phone', async () => {
    await upload('Name;Phone;Village;Born\nAlmaz Bekele;0977000001;Ambo;1960');
    await enter('Import 1 member');
    for (const relative of ['Holeta;1985', 'Ambo;1985']) {
      await upload(`Name;Phone;Village;Born\nAlmaz Bekele;0977000001;${relative}`);
      await page.getByText('Is this the same member?').waitFor();
      await page.getByText('0 new, 0 changed, 0 unchanged.').waitFor();
    }
  });

  await step('sends a long list twice, which is imported once and approved in parts', async () => {
    const town = await found(server, 'town', 0, ['coordinator', 'treasurer']);
    const [coordinator, treasurer] = await signIn(server, town, [town.by.coordinator, town.by.treasurer]);
    const progress = `${server.url}/town/members/import/progress?rows=230`;
    await coordinator.goto(progress);
    await coordinator.getByText('There is no progress to show.').waitFor();

    const rows = Array.from({ length: 230 }, (_, n) => `Mill ${n};Owner ${n}`);
    await coordinator.goto(`${server.url}/town/members/import`);
    await coordinator.getByLabel('paste them here').fill(['Business name;Contact person', ...rows].join('\n'));
    await coordinator.getByRole('button', { name: 'Preview' }).click();
    await confirmColumns(coordinator);
    await unfoldPreview(coordinator);
    await coordinator.getByRole('button', { name: 'Next' }).click();
    await coordinator.getByText('51–100 of 230').waitFor();
    await coordinator.getByLabel('Signed list').setInputFiles(paper);
    const { root } = coordinator as HttpPage;
    const [form] = root.querySelectorAll('form:has([value=registerEnterprises])');
    const { url, body } = submission(form!, undefined, coordinator.url());
    const answers = await Promise.all([1, 2].map(() => (coordinator as HttpPage).fetch(url, body)));
    expect(answers.map((answer) => answer.url)).toEqual([progress, progress]);
    for (const answer of answers) expect(await answer.text()).toMatch(/>\d+ of 230 members imported/);

    const added = coordinator.getByText('230 members added');
    await eventually(() => coordinator.goto(progress).then(() => added.count()), Boolean);
    const { enterprises, memberImport } = await town.by.treasurer.ask(
      '{ enterprises(first: 1) { totalCount } memberImport { done } }',
    );
    expect([enterprises.totalCount, memberImport]).toEqual([230, null]);
    expect((await town.by.coordinator.ask('{ proposals { id } }')).proposals).toEqual([]);

    await treasurer.goto(`${server.url}/town/tasks`);
    await treasurer.getByText('0 of 230 decided').waitFor();
    await treasurer.getByText('30 more follow after these.').waitFor();
    const approve = treasurer.locator('button').filter({ hasText: 'Approve selected' });
    await approve.click();
    await treasurer.reload();
    await treasurer.getByText('200 of 230 decided').waitFor();
    await approve.click();
    expect((await town.by.treasurer.ask('{ proposals { id } }')).proposals).toEqual([]);
  });

  await step('imports the downloaded list again without a change, in any language and format', async () => {
    const words = fc.constantFrom(
      'Total',
      'Name',
      'Café',
      '=Sum',
      '007',
      'Mill, Ltd',
      '"Old"',
      'ኃይሉ',
      'نور',
      'A;B',
      '-',
    );
    const name = fc.array(words, { minLength: 1, maxLength: 2 }).map((parts) => `${parts.join(' ')} Works`);
    const member = fc.record(
      { name, village: name, person: name, hasPhones: fc.boolean() },
      { requiredKeys: ['name'] },
    );
    const members = (await fc.sample(member, { seed: 56, numRuns: 30 })).map(({ hasPhones, ...one }, n) => ({
      ...one,
      ...(n % 2 === 0 ? { registrationNumber: `00${n}` } : { isNew: true }),
      ...(hasPhones && { phones: [`09440000${n + 10}`, `09550000${n + 10}`] }),
    }));
    const second = { id: village.members[0]!.enterpriseId, name: 'Presser 0', person: 'Hawi', phones: ['0966000000'] };
    await village.by.coordinator.does('registerEnterprises', { members: [...members, second], evidence });
    for (const language of ['en', 'fr', 'es'])
      for (const format of ['csv', 'xlsx']) {
        await page.goto(`${server.url}/village/members?language=${language}`);
        const file = await (page as HttpPage).fetch(new URL(`${server.url}/village/members?download=${format}`));
        await upload(Buffer.from(await file.arrayBuffer()));
        const summary = await page.getByText(/ new, .* unchanged/).innerText();
        expect([language, format, summary]).toEqual([
          language,
          format,
          expect.stringMatching(/^0 new, 0 changed, \d\d unchanged/),
        ]);
        expect(await page.getByText('Is this the same member?').count()).toBe(0);
      }
  });
});
