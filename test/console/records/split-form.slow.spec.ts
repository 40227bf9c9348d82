import { range } from 'es-toolkit';
import { caughtUp } from '../../support/harness/caught-up';
import { proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { appoint, found } from '../../support/scenes/village';
import { choose, send, signIn, type Page } from '../driver';
import { fill, press, receipt, rowOf } from './record-form';

test('A member of a large group splits an expense without scripts, and mends its mistakes', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 3, ['coordinator', 'treasurer']);
  const { by, members } = village;
  const [payer, sharer, treasurer] = await signIn(server, village, [members[0]!.by, members[1]!.by, by.treasurer]);
  const home = `${server.url}/village`;
  let address = '';
  const read = async (page: Page, url?: string) => {
    if (url) await page.goto(url);
    return page.getByRole('main').innerText();
  };
  const tick = (name: string) => payer.getByRole('checkbox', { name, exact: true });
  const search = async (names: string) => {
    await fill(payer, { 'Find members': names });
    await payer.getByLabel('Find members').press('Enter');
  };
  const refusal = async () => {
    await press(payer, 'Split it');
    return (await payer.getByRole('alert').allTextContents()).join();
  };

  await step('Home offers it only under the rule, and for a firm that the person may commit', async () => {
    expect(await read(payer, home)).not.toContain('I paid, split it');
    expect(await read(payer, `${home}/splits/new`)).not.toContain('Who shares it?');
    await by.treasurer.does(
      'decide',
      verdict(await by.coordinator.does('changeRules', { membersMayStart: true }, proposals)),
    );
    await by.coordinator.does('registerEnterprises', {
      members: range(20).map((index) => ({ name: `Mill ${index}` })),
    });
    await appoint(village, members[0]!, { enterpriseId: members[2]!.enterpriseId, scopes: ['BOOK'] });
    expect(await read(payer, `${home}?for=${members[2]!.enterpriseId}`)).not.toContain('I paid, split it');
    await payer.goto(`${home}?for=${members[0]!.enterpriseId}`);
    await payer.getByRole('link', { name: 'I paid, split it' }).click();
  });

  await step('searches and refusals keep the texts, the ticks and the receipt', async () => {
    expect(await read(payer)).toMatch(/You can split up to 1,000[^]*first 8 matches/);
    await fill(payer, { 'What did you buy': 'Boxes <b>', 'I paid': 'ETB 100', 'Pay me at': 'Telebirr 0911' });
    await payer.getByLabel('Receipt (optional)').setInputFiles(receipt);
    expect(await refusal()).toContain('Tick at least one other member');
    await search('presser 1, Nobody');
    expect(await read(payer)).toContain('No member matches “Nobody”');
    await tick('Presser 1').check();
    expect(await refusal()).toContain('Press “Search”');
    await search('mill 1');
    await payer.getByText('Unequal shares').click();
    await fill(rowOf(payer, 'Mill 12'), { Amount: '0' });
    expect(await refusal()).toContain('not ticked');
    await tick('Mill 12').check();
    expect(await refusal()).toContain('Mill 12');
    expect(await rowOf(payer, 'Mill 12').innerText()).toContain('above zero');
    await fill(rowOf(payer, 'Mill 12'), { Amount: '10' });
    await fill(rowOf(payer, 'Presser 1'), { Shares: '2' });
    await fill(payer, { 'Tax included': '100' });
    expect(await refusal()).toContain('The tax has to be less');
    await fill(payer, { 'Tax included': '13' });
    await press(payer, 'Calculate');
    expect(await read(payer)).toMatch(/You get back 70\.00/);
    expect(await refusal()).toBe('');
    expect(await read(payer)).toMatch(/Boxes <b>[^]*30\.00[^]*60\.00[^]*10\.00[^]*Invoice or receipt/);
  });

  await step('the author finds it again, takes it back, and sends it anew', async () => {
    await payer.goto(`${home}/recorded?for=${members[0]!.enterpriseId}`);
    await payer.getByRole('link', { name: 'Boxes' }).click();
    expect(await payer.locator('a[href*="corrects="]').count()).toBe(1);
    await send(payer, 'Withdraw');
    expect(await read(treasurer, payer.url().split('?')[0])).toContain('Boxes');
    expect(await treasurer.locator('a[href*="corrects="]').count()).toBe(0);
    await choose(payer, /^Enter/);
    await send(payer, 'Send for approval');
    address = payer.url();
    expect(await read(sharer, home)).not.toContain('Boxes');
  });

  await step('the officer sees what takes effect', async () => {
    const card = await read(treasurer, address.split('?')[0]);
    for (const text of [
      'Did Presser 0 pay for “Boxes <b>”',
      'Telebirr 0911',
      'Mill 12',
      'Nobody is billed',
      'Invoice or receipt',
    ])
      expect(card).toContain(text);
    await treasurer.getByRole('button', { name: /^Approve/ }).click();
  });

  await step('a tap does not confirm a share that was raised meanwhile', async () => {
    expect(await read(sharer, home)).toMatch(/you owe Presser 0 60\.00/);
    await payer.goto(address);
    await choose(payer, 'Correct');
    await send(payer, 'Send for approval', { 'I paid': '130', 'Pay me at': 'Telebirr 0922' });
    const card = await read(treasurer, `${home}/tasks`);
    for (const text of ['0911', '0922', 'This changes where the others pay']) expect(card).toContain(text);
    await treasurer.getByRole('button', { name: /^Approve/ }).click();
    await sharer.getByRole('button', { name: /^Confirm/ }).click();
    expect(await read(sharer)).toMatch(/you owe Presser 0 80\.00/);
  });

  await step('a member objects from Home, and the payer and the officers read why', async () => {
    await send(sharer, 'Object', { 'What is wrong?': 'I took none' });
    expect(await read(sharer, address)).toContain('does not count unless you confirm');
    expect(await read(sharer)).not.toMatch(/Mill 12|130\.00/);
    expect(await read(payer, address)).toContain('I took none');
    expect(await read(treasurer, address.split('?')[0])).toContain('I took none');
    expect(await treasurer.locator('[name=upholds]').count()).toBe(0);
    await choose(treasurer, 'Correct');
    expect(await read(treasurer)).toContain('I took none');
    expect(await treasurer.locator('[name=upholds]').count()).toBe(0);
  });

  await step('the next split begins with the same partners and account', async () => {
    await choose(payer, 'Do this again');
    expect(await tick('Mill 12').isChecked()).toBe(true);
    await payer.goto(`${home}/splits/new?for=${members[0]!.enterpriseId}`);
    expect(await tick('Mill 12').isChecked()).toBe(false);
    expect(await payer.getByLabel('Pay me at').inputValue()).toBe('Telebirr 0922');
  });

  await step('after the officers’ correction, the author is offered none', async () => {
    await send(treasurer, 'Send for approval');
    const waiting = await by.coordinator.ask('{ proposals(first: 1) { id } }');
    await by.coordinator.does('decide', verdict(waiting));
    expect(await read(payer, address)).toContain('Boxes <b>');
    expect(await payer.locator('a[href*="corrects="]').count()).toBe(0);
  });

  await step('the form is not shown while the rules let no member start', async () => {
    await by.coordinator.doesApproved('changeRules', { membersMayStart: false });
    await caughtUp(server);
    expect(await read(payer, `${home}/splits/new`)).toContain('Members can’t split receipts here yet.');
  });
});
