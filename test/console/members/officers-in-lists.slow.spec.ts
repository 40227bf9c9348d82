import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { evidence, found, giveRole } from '../../support/scenes/village';
import { confirmColumns, editRow, paper, signIn, updatePreview } from '../driver';

test('Importing a member list that names existing officers makes them the contact persons of their firms', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 0, ['coordinator', 'treasurer']);
  const { by } = village;
  await giveRole(server, village, 'hawi', { role: 'INSPECTOR' }, { name: 'Hawi Tola', email: 'hawi@example.org' });
  await giveRole(server, village, 'sara', { role: 'VERIFIER' }, { name: 'Sara Alemu' });
  const [page, approver] = await signIn(server, village, [by.coordinator, by.treasurer]);

  const update = () => updatePreview(page);
  async function paste(...rows: string[]): Promise<void> {
    await page.goto(`${server.url}/village/members/import`);
    await page.getByLabel('paste them here').fill(['Business name;Contact person;E-mail', ...rows].join('\n'));
    await page.getByRole('button', { name: 'Preview' }).click();
    await confirmColumns(page);
  }
  async function enter(): Promise<void> {
    await page.getByLabel('Signed list').setInputFiles(paper);
    await page.getByRole('button', { name: /^Import \d/ }).click();
  }
  async function correct(cell: string, text: string): Promise<void> {
    await editRow(page, Number(cell.slice(1)));
    await page.getByLabel(`Cell ${cell}`).fill(text);
    await update();
  }
  async function approveAll(): Promise<string> {
    await approver.goto(`${server.url}/village/tasks`);
    const shown = await approver.locator('main').innerText();
    const { proposals } = await by.treasurer.ask('{ proposals { id } }');
    const decisions = proposals.map(({ id }: { id: string }) => ({ proposalId: id, verdict: 'FOR' }));
    await by.treasurer.does('decide', { decisions });
    return shown;
  }
  /** Who acts for each member, and whether that person is an officer. */
  async function delegates(): Promise<string[]> {
    const { enterprises, association } = await by.coordinator.ask(
      '{ association { roles { person { id } } } enterprises(first: 20) { nodes { name mandates { person { id name email } } } } }',
    );
    type Holder = { person: { id: string; name: string; email: string | null } };
    const officers = association.roles.map(({ person }: Holder) => person.id);
    const write = ({ person }: Holder) => `${person.name} ${person.email} ${officers.includes(person.id)}`;
    return enterprises.nodes
      .map(({ name, mandates }: { name: string; mandates: Holder[] }) => `${name}: ${mandates.map(write).join()}`)
      .sort();
  }

  const rows = [
    'Ambo Mill;Tola, Hawi;office@example.org',
    'Bako Oil;Sara Alemu;sara@example.org',
    'Dano Soap;Sara Alemu;sara@example.org',
    'Gedo Honey;H. Tola;hawi@example.org',
  ];

  await step('gives the mandates to the officers, who keep their e-mail address or get the listed one', async () => {
    await paste(...rows);
    expect(await page.locator('#rows-TAKEN').getByText('only if you answer yes').count()).toBe(3);
    await page.getByRole('link', { name: '3 open questions' }).waitFor();
    expect(await page.getByRole('button', { name: /^Import \d/ }).count()).toBe(0);
    for (const answer of await page.getByLabel('Yes, this is').all()) await answer.check();
    await update();
    await page.locator('#rows-TAKEN').getByText('This officer keeps the e-mail address hawi@example.org.').waitFor();
    expect(await page.locator('#rows-TAKEN').getByText('is an officer, and will act for this member').count()).toBe(4);
    await page.getByRole('link', { name: '4 rows to check' }).waitFor();
    await enter();
    await approveAll();
    expect(await delegates()).toEqual([
      'Ambo Mill: Hawi Tola hawi@example.org true',
      'Bako Oil: Sara Alemu sara@example.org true',
      'Dano Soap: Sara Alemu sara@example.org true',
      'Gedo Honey: Hawi Tola hawi@example.org true',
    ]);
  });

  await step('changes nothing when the list comes again', async () => {
    await paste(...rows);
    await page.getByText('0 new, 0 changed, 4 unchanged.').waitFor();
  });

  await step('enters a namesake as another person, and shows the approver what the corrected row said', async () => {
    await paste('Holeta Dairy;Hawi Tola;typo@example.org');
    await page.getByLabel('No, add another person').check();
    await correct('C2', 'other@example.org');
    await enter();
    expect(await approveAll()).toMatch(/The list says\W+Holeta Dairy · Hawi Tola · typo@example.org/);
    expect(await delegates()).toContain('Holeta Dairy: Hawi Tola other@example.org false');
  });

  await step('shows it also where the corrected row changes a contact', async () => {
    await paste('Holeta Dairy;Hawi Tola;other@example.org');
    await correct('C2', 'third@example.org');
    await enter();
    expect(await approveAll()).toMatch(/The list says\W+Holeta Dairy · Hawi Tola · other@example.org/);
  });

  await step('makes an officer act for a member that is in the register, also through the API', async () => {
    await by.coordinator.does('registerEnterprises', { members: [{ name: 'Jimma Coffee' }], evidence });
    await by.coordinator.does('registerEnterprises', {
      members: [{ name: 'Jimma Coffee', person: 'hawi tola', email: 'hawi@example.org' }],
      evidence,
    });
    expect(await delegates()).toContain('Jimma Coffee: Hawi Tola hawi@example.org true');
  });

  await step('shows the approver of an opening list its corrected rows too', async () => {
    await page.goto(`${server.url}/village/money/opening`);
    await page.locator('[name="opening.day"]').fill('2025-12-31');
    await page.getByLabel('paste them here').fill('Name;Amount\nAmbo Mill;900.00\nBako Oil;20.00');
    await page.getByRole('button', { name: 'Preview' }).click();
    await confirmColumns(page);
    await correct('B2', '90.00');
    await page.getByRole('button', { name: 'Send for approval' }).click();
    await approver.goto(page.url());
    expect(await approver.locator('main').innerText()).toMatch(/Ambo Mill · 900.00[^]*Ambo Mill · 90.00/);
  });
});
