import { caughtUp } from '../../support/harness/caught-up';
import { proposals, verdict } from '../../support/harness/client';
import { signedIn } from '../../support/harness/sign-in';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found } from '../../support/scenes/village';
import { choose, paper, send, signIn, type Page } from '../driver';
import { fill, press, rowOf } from './record-form';

/** The first two actions are older than twelve months. */
const sheet = `Date;Kind;What;Supplier;Unit;Price;Price alone;Presser 0;Presser 1;Presser 2
14.01.2025;Purchase;Seed;Seed Union;kg;8.00;10.00;100;50;50
20.01.2025;Sale;Oil;Town shop;kg;12.00;10.00;10;20;30
15.06.2025;Campaign;Food fair;Town hall;stand;100.00;250.00;1;1;
30.09.2025;Machine;Press;Presser 0;h;5.00;8.00;;10;20`;

test('Two officers who own firms get last year’s results without a third person', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 3, ['coordinator', 'treasurer']);
  for (const [index, officer] of (['coordinator', 'treasurer'] as const).entries()) {
    const { by, enterpriseId } = village.members[index]!;
    const { me } = await village.by[officer].ask('{ me { person { id } } }');
    const login = { subject: `${officer}@village` };
    await by.does('appointDelegate', { enterpriseId, personId: me.person.id, login, scopes: ['COMMIT'] });
  }
  const [coordinator, treasurer] = await signIn(server, village, [village.by.coordinator, village.by.treasurer]);
  const home = `${server.url}/village`;
  const readShown = async (page: Page) => (await page.getByRole('main').innerText()).replaceAll(/\s+/g, ' ');
  async function read(page: Page, address: string): Promise<string> {
    await caughtUp(server);
    await page.goto(address);
    return readShown(page);
  }

  await step('the coordinator alone sees the provisional figure', async () => {
    await coordinator.goto(`${home}/recorded/import`);
    const file = { name: 'actions.csv', mimeType: 'text/csv', buffer: Buffer.from(sheet) };
    await coordinator.getByLabel('Your spreadsheet').setInputFiles(file);
    await press(coordinator, 'Preview');
    expect(await readShown(coordinator)).toContain('No third person is needed');
    await press(coordinator, 'Send 4 actions for approval');
    for (const path of ['', '/results', '/recorded'])
      expect(await read(coordinator, home + path)).toMatch(
        /910.00.* saved by 3 members, once treasurer approves.*4 past actions in 2025/,
      );
    expect(await read(treasurer, home)).toContain('once you approve');
    const results = await read(coordinator, `${home}/results`);
    expect(results).toMatch(/Saved once approved.*Seed.*400\.00.*Food fair.*Oil.*Press.*Total.*910\.00/);
    expect(results).not.toMatch(/ 0\.00|took part|No savings/);
    const open = await signedIn(server, village.by.coordinator);
    for (const search of ['download=csv', 'members.download=csv'])
      expect((await open(`/village/results?${search}`)).headers.get('content-type')).toContain('text/csv');
  });

  await step('one approval leads to the same figure', async () => {
    await read(treasurer, `${home}/tasks`);
    await send(treasurer, 'Approve selected');
    expect(treasurer.url()).toContain('/results?from=2025-01-01&until=2025-12-31');
    expect(await readShown(treasurer)).toContain('910.00');
    expect(await read(coordinator, home)).not.toContain('provisional');
    expect(await readShown(coordinator)).toMatch(/910\.00.*First steps.*Your tasks/);
    expect(await read(coordinator, `${home}/results/details`)).toMatch(
      /prices behind its estimate.*Seed.*400\.00.*Oil.*120\.00/,
    );
  });

  async function fillSale(title: string, day: string): Promise<void> {
    expect(await read(coordinator, `${home}/recorded/new?kind=SALE`)).toContain('may need a third person');
    await fill(coordinator, { 'What did you sell': title, 'Sold on': day, 'The buyer paid': '200', Traders: '9' });
    for (const name of ['Presser 0', 'Presser 1']) await fill(rowOf(coordinator, name), { Quantity: '10' });
    await coordinator.getByLabel('Settled outside').check();
    await coordinator.getByRole('button', { name: /^Calculate/ }).click();
    expect(await readShown(coordinator)).toContain('With documents or bills, a third person must approve too');
  }

  await step('the form’s sale needs no third person without papers', async () => {
    await fillSale('Cake', '2025-11-03');
    await press(coordinator, 'Send for approval');
    expect(await read(treasurer, `${home}/tasks`)).not.toContain('third person');
    await treasurer.getByRole('button', { name: /^Approve/ }).click();
    await treasurer.getByRole('link', { name: /Cake/ }).click();
    await treasurer.getByRole('link', { name: 'See the year’s results' }).click();
    expect(await readShown(treasurer)).toContain('930.00');
    expect(await read(coordinator, home)).not.toContain('provisional');
  });

  await step('with a paper, pages name each next person', async () => {
    await fillSale('Soap', '2025-12-03');
    await coordinator.getByLabel('Invoice or receipt').setInputFiles(paper);
    await press(coordinator, 'Send for approval');
    expect(await read(treasurer, coordinator.url())).toContain('a third person must approve too');
    expect(await readShown(treasurer)).toMatch(/since a document with the comparison price .* is missing/);
    await choose(coordinator, 'Withdraw your request');
    expect(await readShown(coordinator)).not.toContain('The member ');
    await read(coordinator, `${home}/tasks`);
    await coordinator.locator('tbody').getByRole('link', { name: 'Record a past action' }).waitFor();
    expect(await read(coordinator, home)).toContain('once treasurer and a third person approve');
    await treasurer.getByRole('button', { name: /^Approve/ }).click();
    expect(await read(coordinator, home)).toContain('once Delegate of Presser 2 approves');
    expect(await readShown(coordinator)).toMatch(/wait for Delegate of Presser 2 to approve.*has to sign in first/);
  });

  await step('“Uphold” says that it will need the third person again', async () => {
    const [recordId] = /recorded_\w+/.exec(treasurer.url())!;
    const third = village.members[2]!.by;
    await third.does('decide', verdict(await third.ask(`{ ${proposals} }`)));
    const { by, enterpriseId } = village.members[0]!;
    await by.does('objectToRecordedAction', { recordId, enterpriseId, reason: 'We sold more.' });
    await read(coordinator, `${home}/recorded/${recordId}`);
    await coordinator.getByRole('link', { name: 'Uphold the record' }).click();
    expect(await readShown(coordinator)).toContain('A third person must approve too');
  });
});
