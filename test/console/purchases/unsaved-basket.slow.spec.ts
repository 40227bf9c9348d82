import type { Page as BrowserPage } from 'playwright-core';
import { eventually } from '../../support/harness/client';
import { linksFor } from '../../support/harness/sign-in';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { agreed, millPrices, opened } from '../../support/scenes/mill';
import { found } from '../../support/scenes/village';
import { flawsOf, hasBrowser, withScript } from '../browser/browser';
import { send, signIn } from '../driver';
import { button, link, quantity, text } from '../kinds/order-round.steps';

const spices = Array.from({ length: 40 }, (_, number) => `X${number}\tSpice ${number}\tpiece\t1\t2.00\t0%\t`);

test('An unsaved basket survives leaving the page, and is shown to nobody else', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2);
  const { coordinator } = village.by;
  const owner = village.members[0]!;
  const rival = village.members[1]!;
  const roundId = await opened(village, (await agreed(village, [millPrices, ...spices].join('\n'))).agreementId, 1);
  const [phone, officer] = await signIn(server, village, [owner.by, coordinator]);
  const round = `${server.url}/village/rounds/${roundId}`;
  const comeBack = async () => {
    await link(phone, 'Home').click();
    await phone.goto(round);
  };
  const handOver = async (person: typeof owner) => {
    await send(phone, 'Sign out');
    await phone.goto((await linksFor(server, village, [person.by]))[0]!);
    await button(phone, 'Sign in').click();
    await phone.goto(round);
  };

  await step('survives paging, searching and another page, and says that it is not saved', async () => {
    await phone.goto(round);
    expect(await text(phone)).not.toContain('Not saved yet');
    await quantity(phone, 'Salt').fill('7');
    await button(phone, 'Next articles').click();
    await button(phone, 'More of Spice 39').click();
    await phone.getByLabel('Find an article').fill('flour');
    await button(phone, 'Search').click();
    await comeBack();
    expect(await quantity(phone, 'Salt').inputValue()).toBe('7');
    expect(await quantity(phone, 'Spice 39').inputValue()).toBe('1');
    expect(await text(phone)).toContain('Not saved yet');
    expect(await flawsOf(phone)).toEqual([]);
  });

  await step('reaches neither an officer nor the next person on the same phone', async () => {
    await officer.goto(`${round}/members/${owner.enterpriseId}`);
    expect(await quantity(officer, 'Salt').inputValue()).toBe('');
    await handOver(rival);
    expect(await quantity(phone, 'Salt').inputValue()).toBe('');
    expect(await text(phone)).not.toContain('Not saved yet');
    await handOver(owner);
    expect(await quantity(phone, 'Salt').inputValue()).toBe('7');
  });

  await step('is gone once it is saved, even if what is saved is the earlier basket', async () => {
    await send(phone, 'Save basket');
    await link(phone, 'Change basket').click();
    await button(phone, 'More of Salt').click();
    await quantity(phone, 'Salt').fill('7');
    await send(phone, 'Save basket');
    await comeBack();
    expect(await text(phone)).toMatch(/Salt[^]*7 pieces/);
    expect(await text(phone)).not.toContain('Not saved yet');
  });

  await step('keeps what was saved elsewhere in between, and can be discarded', async () => {
    await link(phone, 'Change basket').click();
    await button(phone, 'More of Salt').click();
    const lines = Object.entries({ S1: '7', F1: '4' }).map(([article, quantity]) => ({ article, quantity }));
    await owner.by.does('setBasket', { roundId, enterpriseId: owner.enterpriseId, lines });
    await comeBack();
    expect(await quantity(phone, 'Salt').inputValue()).toBe('8');
    expect(await quantity(phone, 'White flour').inputValue()).toBe('4');
    await button(phone, 'Discard changes').click();
    expect(await quantity(phone, 'Salt').inputValue()).toBe('7');
    await comeBack();
    expect(await text(phone)).not.toContain('Not saved yet');
  });

  await step('has what was typed just before the person left, in a browser with scripts', async () => {
    if (!hasBrowser('leaving a basket while typing')) return;
    await phone.goto(`${round}/basket`);
    const browser = (await withScript(phone)) as BrowserPage;
    await quantity(browser, 'Salt').fill('12');
    await browser.goto(`${server.url}/village`);
    await eventually(
      () => phone.goto(`${round}/basket`).then(() => quantity(phone, 'Salt').inputValue()),
      (typed) => typed === '12',
      20_000,
    );
  });

  await step('has what was typed before a place was chosen, in a browser with scripts', async () => {
    if (!hasBrowser('choosing a place while typing')) return;
    await coordinator.does('setRoundPlaces', { roundId, places: [{ name: 'Hall' }, { name: 'School' }] });
    await phone.goto(`${round}/basket`);
    const browser = (await withScript(phone)) as BrowserPage;
    await quantity(browser, 'Salt').fill('13');
    await button(browser, 'Collect at: Hall').click();
    await browser.getByText('You collect at: Hall').waitFor();
    expect(await quantity(browser, 'Salt').inputValue()).toBe('13');
  });

  await step('is said not to count once the round has closed', async () => {
    await phone.goto(`${round}/basket`);
    await button(phone, 'More of Salt').click();
    await coordinator.does('changeRoundDeadline', { roundId });
    await phone.goto(round);
    expect(await text(phone)).toContain('Your last changes to this basket were not saved');
  });
});
