import { caughtUp } from '../../support/harness/caught-up';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found } from '../../support/scenes/village';
import { choose, send, signIn, type Page } from '../driver';

const readShown = async (page: Page) => (await page.getByRole('main').innerText()).replaceAll(/\s+/g, ' ');
const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

test('A member asks who else needs sugar, and another answers on Home', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2, ['coordinator', 'treasurer']);
  const { by, members } = village;
  const [author, other, coordinator] = await signIn(server, village, [members[0]!.by, members[1]!.by, by.coordinator]);
  const home = `${server.url}/village`;
  const question = 'Presser 0 asks: who else needs <b>sugar</b>?';
  async function read(page: Page, address = home): Promise<string> {
    await caughtUp(server);
    await page.goto(address);
    return readShown(page);
  }

  await step('the form needs the rule', async () => {
    expect(await read(author, `${home}/suggestions/new`)).toContain('A coordinator can turn this on');
    await by.coordinator.doesApproved('changeRules', { membersMayStart: true });
    await read(author, `${home}/suggestions/new`);
  });

  await step('a refused form marks the field, and keeps what was typed', async () => {
    const fields = ['What?', 'My quantity', 'Unit'].map((label) => author.getByLabel(label));
    for (const [wrongField, ...typed] of [
      ['quantity.value', 'sugar', '', 'kg'],
      ['quantity.value', 'sugar', '', ''],
      ['quantity.unit', 'sugar', '50', ''],
      ['text', 'shop.example', '1 250.5', 'kg'],
    ]) {
      for (const [index, field] of fields.entries()) await field.fill(typed[index]!);
      await press(author, 'Ask');
      expect(await author.locator('[aria-invalid]').getAttribute('name')).toBe(wrongField);
      expect(await Promise.all(fields.map((field) => field.inputValue()))).toEqual(typed);
    }
    await send(author, 'Ask', { 'What?': '<b>sugar</b>' });
    expect(await readShown(author)).toContain('You: 1,250.5 kg');
    const text = `${question}\nAnswer here. It does not bind you.\n${author.url().split('?')[0]}`;
    expect(await author.getByLabel('For the group').inputValue()).toBe(text);
  });

  await step('the other member answers, changes and withdraws on Home', async () => {
    expect(await read(other)).toContain(question);
    await other.getByLabel('I need (kg)').fill('some');
    await press(other, 'Me too');
    expect(await other.getByLabel('I need (kg)').inputValue()).toBe('some');
    await send(other, 'Me too', { 'I need (kg)': '30' });
    expect(await readShown(other)).toMatch(/2 members are interested.*This is no order.*You: 30 kg/);
    await choose(other, 'Withdraw my answer');
    await send(other, 'Withdraw my answer');
    expect(await readShown(other)).toContain('1 member is interested');
    await send(other, 'Me too', { 'I need (kg)': '3' });
    await choose(other, 'Change my answer');
    await other.getByLabel('I need (kg)').fill('more');
    await press(other, 'Change my answer');
    expect(await other.getByLabel('I need (kg)').inputValue()).toBe('more');
    await send(other, 'Change my answer', { 'I need (kg)': '40 kg' });
    expect(await readShown(other)).toContain('You: 40 kg');
  });

  await step('an officer sees the quantities, and sends a notice', async () => {
    await read(coordinator);
    await coordinator.getByRole('link', { name: question }).click();
    expect(await readShown(coordinator)).toMatch(/1,290.5 kg in total.*Presser 1.*40 kg/);
    await press(coordinator, 'Send a notice');
    await press(coordinator, 'Preview');
    expect(await readShown(coordinator)).toContain(`${question} Answer on your Home page.`);
  });

  await step('Home shows the newest three, and a fair needs no quantity', async () => {
    for (const [page, kind, fields] of [
      [other, 'MACHINE', { 'What?': 'a press' }],
      [author, 'SALE', { 'What?': 'oil', 'My quantity': '9', Unit: 'l' }],
      [author, 'FAIR', { 'What?': 'the spring fair' }],
    ] as const) {
      await read(page, `${home}/suggestions/new`);
      await page.getByLabel('Who else wants to').selectOption(kind);
      await send(page, 'Ask', fields);
    }
    expect(await read(other)).toMatch(/go to the spring fair\?.*sell oil\?.*share a press\?/);
    expect(await readShown(other)).not.toContain('sugar');
    await send(other, 'Me too');
    await other.getByRole('link', { name: 'See all 4 suggestions' }).click();
    expect(await readShown(other)).toMatch(/spring fair\? ?You are interested.*sugar/);
  });

  await step('the author closes one, which hides it', async () => {
    const linkInChat = author.url().split('?')[0];
    await choose(author, 'Close the suggestion');
    await send(author, 'Close the suggestion');
    expect(await read(other)).not.toContain('spring fair');
    expect(await read(other, linkInChat)).toContain('This suggestion was closed');
  });
});
