import { caughtUp } from '../../support/harness/caught-up';
import { proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found } from '../../support/scenes/village';
import { signIn } from '../driver';
import type { HttpPage } from '../driver/http-page';
import { fill, press, rowOf } from './record-form';

test('A member splits a ride and the ride back, and officers see the right figures', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 3, ['coordinator', 'treasurer']);
  const { by, members } = village;
  const [payer, officer] = await signIn(server, village, [members[0]!.by, by.treasurer]);
  const home = `${server.url}/village`;
  const read = (page = payer) => page.getByRole('main').innerText();
  const readId = () => /recorded_purchase_\w+/.exec(payer.url())?.[0] ?? '';
  await by.treasurer.does(
    'decide',
    verdict(await by.coordinator.does('changeRules', { membersMayStart: true }, proposals)),
  );

  async function sendRide(paid = '120', title = 'Taxi') {
    await payer.goto(`${home}/splits/new`);
    await fill(payer, { 'What did you buy': title, 'I paid': paid, 'Pay me at': '0911' });
    for (const name of ['Presser 1', 'Presser 2']) await payer.getByRole('checkbox', { name, exact: true }).check();
    await payer.getByText('Unequal shares').click();
    await fill(payer, { 'Tax included': '20' });
    for (const name of ['Presser 1', 'Presser 2']) await fill(rowOf(payer, name), { Amount: '40' });
    await press(payer, 'Split it');
  }
  await sendRide();
  const recordId = readId();

  await step('the author sees its account, and the approver no needless figures', async () => {
    expect(await read()).toContain('The others repay you at: 0911');
    await caughtUp(server);
    await officer.goto(`${home}/recorded/${recordId}`);
    expect(await read(officer)).not.toMatch(/Quantity|price alone/);
    await officer.getByRole('button', { name: /^Approve/ }).click();
    await members[1]!.by.does('confirmRecordedAction', { recordId, enterpriseId: members[1]!.enterpriseId });
  });

  await step('a repeat is refused, or saved on request', async () => {
    await sendRide('120.00');
    expect(await read()).toContain('entered already');
    await sendRide('120', 'TAXI');
    expect(await read()).toContain('entered already');
    await sendRide();
    await payer.getByLabel('Yes, save a second one').check();
    await press(payer, 'Split it');
    expect(['', recordId]).not.toContain(readId());
    await caughtUp(server);
    await officer.goto(`${home}/recorded/${readId()}`);
    expect(await read(officer)).toMatch(/counted twice[^]*Taxi\s+\([^)]*20\d\d\)/);
  });

  await step('the preview of a correction keeps each share', async () => {
    await officer.goto(`${home}/recorded/new?corrects=${recordId}`);
    await press(officer, 'Calculate');
    expect(await read(officer)).toMatch(/33\.34\D+6\.66/);
  });

  await step('the download says what counts and what is open', async () => {
    const file = await (await (officer as HttpPage).fetch(new URL(`${home}/recorded?download=csv`))).text();
    const [, ...rows] = file.trim().split('\n');
    expect(rows.map((row) => row.includes(',yes,'))).toEqual([false, false, false, true, true, false]);
    expect(rows[4]).toMatch(/Split expense,Taxi,.*Members repay the payer,Presser 1,.*,yes,,0.00,0.00,0.00,40.00,/);
  });
});
