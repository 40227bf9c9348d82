import { caughtUp } from '../../support/harness/caught-up';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, found } from '../../support/scenes/village';
import { choose, send, signIn } from '../driver';

test('Officers save each thing with one form, and are told what is missing', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2, ['coordinator', 'treasurer']);
  const { by, members } = village;
  const { enterpriseId, personId } = members[0]!;
  const [page, treasurer] = await signIn(server, village, [by.coordinator, by.treasurer]);
  const open = async (path: string, on = page) => {
    await caughtUp(server);
    await on.goto(`${server.url}/village/${path}`);
  };
  /** Approves all that waits, and returns the number of requests. */
  const approveAll = async () => {
    await caughtUp(server);
    const waiting: { id: string }[] = (await by.treasurer.ask('{ proposals { id } }')).proposals;
    for (const { id } of waiting)
      await by.treasurer.does('decide', { decisions: [{ proposalId: id, verdict: 'FOR' }] });
    await caughtUp(server);
    return waiting.length;
  };
  const loadPerson = async () =>
    (await by.coordinator.ask(`{ person(id: "${personId}") { name phone email yearOfBirth } }`)).person;
  const editContact = async () => {
    await open(`members/${enterpriseId}`);
    await choose(page, 'Edit contact');
  };
  const sara = { name: 'Sara', phone: '+251911000007', email: 'sara@example.org', yearOfBirth: '1980' };

  await step('A contact keeps what was typed beside a refused number, and each change is approved', async () => {
    await editContact();
    expect(await page.getByRole('main').getByRole('button').allInnerTexts()).toEqual(['Save']);
    const typed = { Name: sara.name, Phone: '12', 'E-mail': sara.email, 'Year of birth': '1980' };
    await expect(send(page, 'Save', typed)).rejects.toThrow();
    expect(await page.locator('.field .error').innerText()).toContain('This is not a phone number');
    await send(page, 'Save', { Phone: sara.phone });
    expect([await approveAll(), await loadPerson()]).toEqual([3, sara]);
  });

  await step('Unchanged fields need no approval, and an emptied address is removed', async () => {
    await editContact();
    await send(page, 'Save');
    await editContact();
    await by.coordinator.does('correctEntry', { id: personId, yearOfBirth: '1981' });
    await send(page, 'Save', { 'E-mail': '' });
    expect([await approveAll(), await loadPerson()]).toEqual([0, { ...sara, email: null, yearOfBirth: '1981' }]);
  });

  await step('A firm’s village and size are saved once, also after its number was refused', async () => {
    await open(`members/${enterpriseId}?edit=1`);
    await page.getByLabel('Size').selectOption('MEDIUM');
    await expect(send(page, 'Save', { Village: 'Mojo', Registration: 'ET-Presser 1' })).rejects.toThrow();
    await send(page, 'Save', { Registration: '' });
    expect([page.url(), await approveAll()]).toEqual([`${server.url}/village/members/${enterpriseId}`, 1]);
    const { enterprise } = await by.coordinator.ask(`{ enterprise(id: "${enterpriseId}") { village size } }`);
    expect(enterprise).toEqual({ village: 'Mojo', size: 'MEDIUM' });
  });

  await step('A person saves their own number and address together', async () => {
    await open('people/me');
    await send(page, 'Save', { Phone: '+251911000008', 'E-mail': 'almaz@example.org' });
    expect(await approveAll()).toBe(2);
    await open('people/me');
    await send(page, 'Save', { Phone: '+251911000009' });
    expect(await approveAll()).toBe(1);
  });

  await step('A form with nobody ticked says so', async () => {
    const { networkId } = await by.coordinator.does('formNetwork', { name: 'North' }, 'networkId');
    const buttons = { 'people/codes': 'Request codes', [`members/${networkId}`]: 'Add selected members' };
    for (const [path, button] of Object.entries(buttons)) {
      await open(path);
      await expect(send(page, button)).rejects.toThrow('Nothing is selected. Tick at least one');
    }
  });

  await step('A list’s preview has one button, and Enter only updates it', async () => {
    await open('members/import');
    await page.locator('textarea').fill('Name\tPhone\nMill\t0911000011\nPress\t12');
    await page.getByRole('button', { name: 'Preview' }).click();
    expect(await page.locator('main button:not([aria-hidden])').allTextContents()).toEqual(['Confirm the columns']);
    expect(await page.locator('main form button').first().getAttribute('value')).toBe('{}');
  });

  await step('A transfer to the tax office lowers what is owed, for its approver and in a correction', async () => {
    await by.coordinator.does('enterTransfer', { from: 'LOAN', to: 'TAX', amount: birr(50), reason: 'Sales tax' });
    await open('money/confirm', treasurer);
    expect(await treasurer.getByRole('table').innerText()).toContain('−50.00 owed to the tax office');
    await approveAll();
    await open('money/payments');
    await choose(page, 'Correct');
    await page.getByLabel('Amount').fill('70');
    await page.locator('button[name=ask]').click();
    expect(await page.getByRole('main').innerText()).toMatch(/owed to the tax office\s+20\.00 ETB less/);
  });
});
